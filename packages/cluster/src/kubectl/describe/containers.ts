/** Containers, volumes and the template of a pod, as `describe` prints them. */
import type {
  Container,
  ContainerPort,
  ContainerState,
  ContainerStatus,
  Pod,
  PodTemplateSpec,
  Probe,
  ResourceFieldSelector,
  ResourceList,
  TopologySpreadConstraint,
  Volume,
  VolumeProjection,
} from '../../objects.ts'
import type { DescribeWriter } from './writer.ts'
import { countUnits } from '../../quantity.ts'
import { formatPairs, formatRfc1123Time, formatTolerations, getSortedKeys, NONE, writeAnnotations } from './writer.ts'

function formatProbe(probe: Probe): string {
  const {
    initialDelaySeconds = 0,
    timeoutSeconds = 0,
    periodSeconds = 0,
    successThreshold = 0,
    failureThreshold = 0,
    exec,
    httpGet,
    tcpSocket,
    grpc,
  } = probe
  const times =
    `delay=${initialDelaySeconds}s timeout=${timeoutSeconds}s ` +
    `period=${periodSeconds}s #success=${successThreshold} #failure=${failureThreshold}`
  if (exec) return `exec [${exec.command.join(' ')}] ${times}`
  if (httpGet)
    return `http-get ${httpGet.scheme!.toLowerCase()}://${httpGet.host ?? ''}:${httpGet.port}${httpGet.path ?? ''} ${times}`
  if (tcpSocket) return `tcp-socket ${tcpSocket.host ?? ''}:${tcpSocket.port} ${times}`
  return grpc ? `grpc <pod>:${grpc.port} ${grpc.service ?? ''} ${times}` : `unknown ${times}`
}

function writePorts(
  writer: DescribeWriter,
  title: string,
  list: ContainerPort[] = [],
  field: 'containerPort' | 'hostPort',
): void {
  const text = list.map(port => `${port[field] ?? 0}/${port.protocol}${port.name ? ` (${port.name})` : ''}`).join(', ')
  writer.writeLine(`${title}${text.includes(',') ? 's' : ''}:\t${text || NONE}`, 2)
}

function writeState(
  writer: DescribeWriter,
  title: string,
  { running, waiting, terminated }: ContainerState = {},
): void {
  const [word, details] = running
    ? ['Running', running]
    : terminated
      ? ['Terminated', terminated]
      : ['Waiting', waiting ?? {}]
  writer.writeLine(`${title}:\t${word}`, 2)
  const writeIfSet = (name: string, value: unknown) => value && writer.writeLine(`${name}:\t${value}`, 3)
  writeIfSet('Reason', details.reason)
  if (terminated) {
    writeIfSet('Message', terminated.message)
    writer.writeLine(`Exit Code:\t${terminated.exitCode ?? 0}`, 3)
    writeIfSet('Signal', terminated.signal)
    writer
      .writeLine(`Started:\t${formatRfc1123Time(terminated.startedAt)}`, 3)
      .writeLine(`Finished:\t${formatRfc1123Time(terminated.finishedAt)}`, 3)
  } else if (running) {
    writer.writeLine(`Started:\t${formatRfc1123Time(running.startedAt)}`, 3)
  }
}

function writeResources(writer: DescribeWriter, title: string, list: ResourceList | undefined): void {
  if (getSortedKeys(list).length) writer.writeLine(`${title}:`, 2)
  getSortedKeys(list).forEach(name => writer.writeLine(`${name}:\t${list![name]}`, 3))
}

/** Resolves the pod field that a variable references. */
function getFieldValue(pod: Pod | undefined, path: string): string {
  const [, key] = /^metadata\.(?:labels|annotations)\['(.*)'\]$/.exec(path) ?? []
  const value = path
    .replace(/\['.*'\]$/, '')
    .split('.')
    .reduce<any>((object, part) => object?.[part], pod)
  return String((key === undefined ? value : value?.[key]) ?? '')
}

function getResourceValue({ resources }: Container, { resource, divisor }: ResourceFieldSelector): string {
  const [kind, name = ''] = resource.split('.')
  const amount = (kind === 'limits' ? resources?.limits : resources?.requests)?.[name]
  const value = countUnits(amount ?? 0, divisor)

  return value === '0' && /^limits\.(?:cpu|memory)$/.test(resource) ? 'node allocatable' : value
}

function writeEnvironment(writer: DescribeWriter, container: Container, pod?: Pod): void {
  const { env = [], envFrom = [] } = container
  if (envFrom.length) writer.writeLine('Environment Variables from:', 2)
  for (const { configMapRef, secretRef, prefix } of envFrom) {
    const from = configMapRef ?? secretRef
    if (!from) continue
    writer.writeLine(
      `${from.name}\t${configMapRef ? 'ConfigMap' : 'Secret'}` +
        `${prefix ? ` with prefix '${prefix}'` : ''}\tOptional: ${from.optional ?? false}`,
      3,
    )
  }
  writer.writeLine(`Environment:${env.length ? '' : `\t${NONE}`}`, 2)
  for (const { name, value = '', valueFrom } of env) {
    const { fieldRef, resourceFieldRef, secretKeyRef, configMapKeyRef } = valueFrom ?? {}
    if (!valueFrom) {
      value.split('\n').forEach((line, index) => writer.writeLine(`${index ? '' : `${name}:`}\t${line}`, 3))
    } else if (fieldRef) {
      writer.writeLine(
        `${name}:\t${getFieldValue(pod, fieldRef.fieldPath)} (${fieldRef.apiVersion}:${fieldRef.fieldPath})`,
        3,
      )
    } else if (resourceFieldRef) {
      writer.writeLine(`${name}:\t${getResourceValue(container, resourceFieldRef)} (${resourceFieldRef.resource})`, 3)
    } else if (secretKeyRef) {
      writer.writeLine(
        `${name}:\t<set to the key '${secretKeyRef.key}' in secret '${secretKeyRef.name}'>\tOptional: ` +
          `${secretKeyRef.optional ?? false}`,
        3,
      )
    } else if (configMapKeyRef) {
      writer.writeLine(
        `${name}:\t<set to the key '${configMapKeyRef.key}' of config map '${configMapKeyRef.name}'>\tOptional: ` +
          `${configMapKeyRef.optional ?? false}`,
        3,
      )
    }
  }
}

function writeMounts(writer: DescribeWriter, { volumeMounts = [] }: Container): void {
  writer.writeLine(`Mounts:${volumeMounts.length ? '' : `\t${NONE}`}`, 2)
  const byPath = [...volumeMounts].sort((a, b) => (a.mountPath < b.mountPath ? -1 : 1))
  for (const { mountPath, name, readOnly, subPath } of byPath) {
    writer.writeLine(
      `${mountPath} from ${name} ` +
        `(${[readOnly ? 'ro' : 'rw', ...(subPath ? [`path=${JSON.stringify(subPath)}`] : [])].join(',')})`,
      3,
    )
  }
}

/** A template has no `statuses`. `indent` indents the title, and the container names by one space. */
export function writeContainers(
  writer: DescribeWriter,
  title: string,
  list: Container[],
  { statuses = [], indent = '', pod }: { statuses?: ContainerStatus[]; indent?: string; pod?: Pod } = {},
): void {
  writer.writeLine(`${indent}${title}:${list.length ? '' : ` ${NONE}`}`)
  for (const container of list) {
    const status = statuses.find(({ name }) => name === container.name)
    writer.writeLine(`${indent && ' '}${container.name}:`, 1)
    if (status) writer.writeLine(`Container ID:\t${status.containerID ?? ''}`, 2)
    writer.writeLine(`Image:\t${container.image}`, 2)
    if (status) writer.writeLine(`Image ID:\t${status.imageID ?? ''}`, 2)
    writePorts(writer, 'Port', container.ports, 'containerPort')
    writePorts(writer, 'Host Port', container.ports, 'hostPort')
    for (const [name, words] of [
      ['Command', container.command],
      ['Args', container.args],
    ] as const) {
      if (words?.length) writer.writeLine(`${name}:`, 2)
      words?.flatMap(word => word.split('\n')).forEach(word => writer.writeLine(word, 3))
    }
    if (status) {
      writeState(writer, 'State', status.state)
      if (status.lastState?.terminated) writeState(writer, 'Last State', status.lastState)
      writer
        .writeLine(`Ready:\t${status.ready ? 'True' : 'False'}`, 2)
        .writeLine(`Restart Count:\t${status.restartCount ?? 0}`, 2)
    }
    writeResources(writer, 'Limits', container.resources?.limits)
    writeResources(writer, 'Requests', container.resources?.requests)
    for (const [name, probe] of [
      ['Liveness', container.livenessProbe],
      ['Readiness', container.readinessProbe],
      ['Startup', container.startupProbe],
    ] as const) {
      if (probe) writer.writeLine(`${name}:\t${formatProbe(probe)}`, 2)
    }
    writeEnvironment(writer, container, pod)
    writeMounts(writer, container)
  }
}

type VolumeDetail = [name: string, value: unknown]

function listProjectionDetails({
  secret,
  downwardAPI,
  configMap,
  serviceAccountToken,
}: VolumeProjection): VolumeDetail[] {
  if (secret)
    return [
      ['SecretName', secret.name],
      ['Optional', secret.optional ?? false],
    ]
  if (downwardAPI) return [['DownwardAPI', true]]
  return configMap
    ? [
        ['ConfigMapName', configMap.name],
        ['Optional', configMap.optional ?? false],
      ]
    : [['TokenExpirationSeconds', serviceAccountToken?.expirationSeconds]]
}

/** Returns the description and details of a volume's type, or undefined for other types. */
function describeVolume(volume: Volume): [type: string, ...details: VolumeDetail[]] | undefined {
  const { hostPath, emptyDir, secret, configMap, persistentVolumeClaim: claim, projected } = volume
  if (hostPath)
    return ['HostPath (bare host directory volume)', ['Path', hostPath.path], ['HostPathType', hostPath.type ?? NONE]]
  if (emptyDir) {
    return [
      "EmptyDir (a temporary directory that shares a pod's lifetime)",
      ['Medium', emptyDir.medium ?? ''],
      ['SizeLimit', emptyDir.sizeLimit ?? '<unset>'],
    ]
  }
  if (secret) {
    return [
      'Secret (a volume populated by a Secret)',
      ['SecretName', secret.secretName],
      ['Optional', secret.optional ?? false],
    ]
  }
  if (configMap) {
    return [
      'ConfigMap (a volume populated by a ConfigMap)',
      ['Name', configMap.name],
      ['Optional', configMap.optional ?? false],
    ]
  }
  if (claim) {
    return [
      'PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)',
      ['ClaimName', claim.claimName],
      ['ReadOnly', claim.readOnly ?? false],
    ]
  }
  return (
    projected && [
      'Projected (a volume that contains injected data from multiple sources)',
      ...(projected.sources ?? []).flatMap(listProjectionDetails),
    ]
  )
}

function writeDownwardApiVolume(writer: DescribeWriter, { items = [] }: NonNullable<Volume['downwardAPI']>): void {
  writer.writeLine('Type:\tDownwardAPI (a volume populated by information about the pod)', 2).writeLine('Items:', 2)
  for (const { path, fieldRef, resourceFieldRef } of items)
    writer.writeLine(`${fieldRef?.fieldPath ?? resourceFieldRef?.resource} -> ${path}`, 3)
}

export function writeVolumes(writer: DescribeWriter, list: Volume[] = [], indent = ''): void {
  writer.writeLine(`${indent}Volumes:${list.length ? '' : `\t${NONE}`}`)
  for (const volume of list) {
    writer.writeLine(`${indent && ' '}${volume.name}:`, 1)
    if (volume.downwardAPI) {
      writeDownwardApiVolume(writer, volume.downwardAPI)
      continue
    }

    const described = describeVolume(volume)
    if (!described) {
      writer.writeLine('<unknown>', 1)
      continue
    }
    const [type, ...details] = described
    writer.writeLine(`Type:\t${type}`, 2)
    details.forEach(([what, value]) => writer.writeLine(`${what}:\t${value}`, 2))
  }
}

export function writeTopologySpread(writer: DescribeWriter, list: TopologySpreadConstraint[] = [], indent = ''): void {
  const texts = [...list]
    .sort((a, b) => (a.topologyKey < b.topologyKey ? -1 : 1))
    .map(
      ({ topologyKey, whenUnsatisfiable, maxSkew, labelSelector }) =>
        `${topologyKey}:${whenUnsatisfiable} when max skew ${maxSkew} is ` +
        `exceeded${labelSelector ? ` for selector ${formatPairs(labelSelector.matchLabels).join(',')}` : ''}`,
    )
  if (texts.length) writer.writeList('Topology Spread Constraints', texts, indent)
}

export function writePodTemplate(writer: DescribeWriter, { metadata = {}, spec }: PodTemplateSpec): void {
  writer.writeLine('Pod Template:').writeList('  Labels', formatPairs(metadata.labels))
  if (getSortedKeys(metadata.annotations).length) writeAnnotations(writer, metadata.annotations, '  Annotations')
  if (spec.serviceAccountName) writer.writeLine(`Service Account:\t${spec.serviceAccountName}`, 1)
  if (spec.initContainers?.length) writeContainers(writer, 'Init Containers', spec.initContainers, { indent: '  ' })
  writeContainers(writer, 'Containers', spec.containers, { indent: '  ' })
  writeVolumes(writer, spec.volumes, '  ')
  writeTopologySpread(writer, spec.topologySpreadConstraints, '  ')
  if (spec.priorityClassName) writer.writeLine(`Priority Class Name:\t${spec.priorityClassName}`, 1)
  writer
    .writeList('  Node-Selectors', formatPairs(spec.nodeSelector))
    .writeList('  Tolerations', formatTolerations(spec.tolerations))
}
