import type { KubernetesObject, Pod, Stored } from '../../objects.ts'
import { formatAge } from '../../apiserver/tables/duration.ts'
import { writeContainers, writeTopologySpread, writeVolumes } from './containers.ts'
import { DescribeWriter, formatPairs, formatRfc1123Time, formatTolerations, NONE, writeAnnotations } from './writer.ts'

/** `ReplicaSet/web-5cc9cc9585` */
export function formatController({ metadata }: KubernetesObject): string | undefined {
  const owner = metadata.ownerReferences?.find(({ controller }) => controller)
  return owner && `${owner.kind}/${owner.name}`
}

/** Models describePod */
export function describePod(pod: Stored<Pod>, now: number): DescribeWriter {
  const { metadata, spec, status } = pod
  const writer = new DescribeWriter()
  const writeIfSet = (name: string, value: unknown) => value && writer.writeLine(`${name}:\t${value}`)
  writer.writeLine(`Name:\t${metadata.name}`).writeLine(`Namespace:\t${metadata.namespace}`)
  if (spec.priority !== undefined) writer.writeLine(`Priority:\t${spec.priority}`)
  writeIfSet('Priority Class Name', spec.priorityClassName)
  writeIfSet('Runtime Class Name', spec.runtimeClassName)
  writeIfSet('Service Account', spec.serviceAccountName)
  writer.writeLine(`Node:\t${spec.nodeName ? `${spec.nodeName}/${status.hostIP ?? ''}` : NONE}`)
  writeIfSet('Start Time', status.startTime && formatRfc1123Time(status.startTime))
  writer.writeList('Labels', formatPairs(metadata.labels))
  writeAnnotations(writer, metadata.annotations)
  if (metadata.deletionTimestamp && status.phase !== 'Failed' && status.phase !== 'Succeeded') {
    writer
      .writeLine(`Status:\tTerminating (lasts ${formatAge(metadata.deletionTimestamp, now)})`)
      .writeLine(`Termination Grace Period:\t${metadata.deletionGracePeriodSeconds}s`)
  } else {
    writer.writeLine(`Status:\t${status.phase}`)
  }
  writeIfSet('Reason', status.reason)
  writeIfSet('Message', status.message)
  writeIfSet('SeccompProfile', spec.securityContext?.seccompProfile?.type)
  writer.writeLine(`IP:\t${status.podIP ?? ''}`)
  if (status.podIPs?.length) writer.writeLine('IPs:')
  else writer.writeLine(`IPs:\t${NONE}`)
  status.podIPs?.forEach(({ ip }) => writer.writeLine(`IP:\t${ip}`, 1))
  writeIfSet('Controlled By', formatController(pod))
  writeIfSet('NominatedNodeName', status.nominatedNodeName)
  if (spec.initContainers?.length)
    writeContainers(writer, 'Init Containers', spec.initContainers, { statuses: status.initContainerStatuses, pod })
  writeContainers(writer, 'Containers', spec.containers, { statuses: status.containerStatuses, pod })
  if (spec.readinessGates?.length) writer.writeLine('Readiness Gates:').writeLine('Type\tStatus', 1)
  for (const { conditionType } of spec.readinessGates ?? []) {
    writer.writeLine(
      `${conditionType} \t${status.conditions?.find(({ type }) => type === conditionType)?.status ?? NONE} `,
      1,
    )
  }
  if (status.conditions?.length) writer.writeLine('Conditions:').writeLine('Type\tStatus', 1)
  status.conditions?.forEach(({ type, status }) => writer.writeLine(`${type} \t${status} `, 1))
  writeVolumes(writer, spec.volumes)
  writer
    .writeLine(`QoS Class:\t${status.qosClass}`)
    .writeList('Node-Selectors', formatPairs(spec.nodeSelector))
    .writeList('Tolerations', formatTolerations(spec.tolerations))
  writeTopologySpread(writer, spec.topologySpreadConstraints)
  return writer
}
