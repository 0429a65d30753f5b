/**
 * The ReplicaSets of a Deployment.
 *
 * Models staging/src/k8s.io/kubectl/pkg/util/deployment/deployment.go
 */
import type { Deployment, List, PodTemplateSpec, ReplicaSet, Stored } from '../objects.ts'
import type { CommandContext } from './command-context.ts'
import { callApi, formatQuery } from './command-context.ts'
import { formatSelector } from './describe/writer.ts'
import { toGoJson } from './printers.ts'

export const revisionKey = 'deployment.kubernetes.io/revision'

export async function fetchReplicaSets(
  context: CommandContext,
  { metadata, spec }: Deployment,
): Promise<Stored<ReplicaSet>[]> {
  const selected = formatQuery({ labelSelector: formatSelector(spec.selector), limit: 500 })
  const { items } = await callApi<List<ReplicaSet>>(
    context,
    'GET',
    `/apis/apps/v1/namespaces/${metadata.namespace}/replicasets${selected}`,
  )
  return items.filter(set =>
    set.metadata.ownerReferences?.some(({ controller, uid }) => controller && uid === metadata.uid),
  )
}

export const getRevision = ({ metadata }: ReplicaSet): number => Number(metadata.annotations?.[revisionKey] ?? 0)

/** Returns the pod template without its pod-template-hash label. */
export function getTemplateWithoutHash({ spec }: Deployment | ReplicaSet): PodTemplateSpec {
  const template = spec!.template!
  const { 'pod-template-hash': _, ...labels } = template.metadata?.labels ?? {}
  return { ...template, metadata: { ...template.metadata, labels } }
}

function serializeTemplate(object: Deployment | ReplicaSet) {
  const { metadata, spec } = getTemplateWithoutHash(object)
  return toGoJson({ labels: metadata?.labels, annotations: metadata?.annotations ?? {}, spec })
}

/** Finds the ReplicaSet whose template matches the Deployment's. If several do, returns the oldest. */
export function findNewReplicaSet(
  deployment: Deployment,
  sets: readonly Stored<ReplicaSet>[],
): Stored<ReplicaSet> | undefined {
  const desired = serializeTemplate(deployment)
  return [...sets]
    .sort((a, b) => Date.parse(a.metadata.creationTimestamp) - Date.parse(b.metadata.creationTimestamp))
    .find(set => serializeTemplate(set) === desired)
}

export const CHANGE_CAUSE_ANNOTATION = 'kubernetes.io/change-cause'
