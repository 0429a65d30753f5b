import type { Condition, Deployment, List, Pod, ReplicaSet, Stored } from '../../objects.ts'
import type { CommandContext } from '../command-context.ts'
import { callApi, formatQuery } from '../command-context.ts'
import { fetchReplicaSets, findNewReplicaSet } from '../replica-sets.ts'
import { writePodTemplate } from './containers.ts'
import { formatController } from './pod.ts'
import { DescribeWriter, formatPairs, formatRfc1123Time, formatSelector, NONE, writeAnnotations } from './writer.ts'

function writeConditions(writer: DescribeWriter, list: Condition[] = []): void {
  if (list.length)
    writer.writeLine('Conditions:').writeLine('Type\tStatus\tReason', 1).writeLine('----\t------\t------', 1)
  list.forEach(({ type, status, reason = '' }) => writer.writeLine(`${type} \t${status}\t${reason}`, 1))
}

/** Models describeDeployment */
export async function describeDeployment(
  deployment: Stored<Deployment>,
  context: CommandContext,
): Promise<DescribeWriter> {
  const { metadata, spec, status } = deployment
  const { updatedReplicas = 0, replicas = 0, availableReplicas = 0, unavailableReplicas = 0 } = status
  const { rollingUpdate, type } = spec.strategy!
  const writer = new DescribeWriter()
    .writeLine(`Name:\t${metadata.name}`)
    .writeLine(`Namespace:\t${metadata.namespace}`)
    .writeLine(`CreationTimestamp:\t${formatRfc1123Time(metadata.creationTimestamp)}`)
    .writeList('Labels', formatPairs(metadata.labels))
  writeAnnotations(writer, metadata.annotations)
  writer
    .writeLine(`Selector:\t${formatSelector(spec.selector)}`)
    .writeLine(
      `Replicas:\t${spec.replicas} desired | ${updatedReplicas} updated | ${replicas} ` +
        `total | ${availableReplicas} available | ${unavailableReplicas} unavailable`,
    )
    .writeLine(`StrategyType:\t${type}`)
    .writeLine(`MinReadySeconds:\t${spec.minReadySeconds ?? 0}`)
  if (rollingUpdate) {
    writer.writeLine(
      `RollingUpdateStrategy:\t${rollingUpdate.maxUnavailable} max unavailable, ` +
        `${rollingUpdate.maxSurge} max surge`,
    )
  }
  writePodTemplate(writer, spec.template)
  writeConditions(writer, status.conditions)
  const sets = await fetchReplicaSets(context, deployment)
  const newest = findNewReplicaSet(deployment, sets)
  const formatReplicaSets = (list: Stored<ReplicaSet>[]) =>
    list
      .map(
        ({ metadata: { name }, spec, status }) => `${name} (${status.replicas ?? 0}/${spec.replicas} replicas created)`,
      )
      .join(', ') || NONE
  if (sets.length) {
    writer
      .writeLine(`OldReplicaSets:\t${formatReplicaSets(sets.filter(set => set !== newest))}`)
      .writeLine(`NewReplicaSet:\t${formatReplicaSets(newest ? [newest] : [])}`)
  }
  return writer
}

/** Models describeReplicaSet */
export async function describeReplicaSet(set: Stored<ReplicaSet>, context: CommandContext): Promise<DescribeWriter> {
  const { metadata, spec, status } = set
  const writer = new DescribeWriter()
    .writeLine(`Name:\t${metadata.name}`)
    .writeLine(`Namespace:\t${metadata.namespace}`)
    .writeLine(`Selector:\t${formatSelector(spec.selector)}`)
    .writeList('Labels', formatPairs(metadata.labels))
  writeAnnotations(writer, metadata.annotations)
  const owner = formatController(set)
  if (owner) writer.writeLine(`Controlled By:\t${owner}`)
  const { items } = await callApi<List<Pod>>(
    context,
    'GET',
    `/api/v1/namespaces/${metadata.namespace}/pods${formatQuery({ labelSelector: formatSelector(spec.selector), limit: 500 })}`,
  )
  const ownedPods = items.filter(pod =>
    pod.metadata.ownerReferences?.some(({ controller, uid }) => controller && uid === metadata.uid),
  )
  const count = (phase: string) => ownedPods.filter(({ status }) => status.phase === phase).length
  writer
    .writeLine(`Replicas:\t${status.replicas ?? 0} current / ${spec.replicas} desired`)
    .writeLine(
      `Pods Status:\t${count('Running')} Running / ${count('Pending')} ` +
        `Waiting / ${count('Succeeded')} Succeeded / ${count('Failed')} Failed`,
    )
  writePodTemplate(writer, spec.template!)
  writeConditions(writer, status.conditions)
  return writer
}
