/**
 * Helpers to classify and count a Deployment's ReplicaSets. Models pkg/controller/deployment/util/deployment_util.go
 */
import type { Deployment, PodTemplateSpec, ReplicaSet } from '../../objects.ts'
import { isDeepEqual } from '../../json.ts'

export const hashLabel = 'pod-template-hash'

export const getSpecReplicas = ({ spec }: ReplicaSet): number => spec?.replicas ?? 1

export function sumReplicas(
  replicaSets: readonly ReplicaSet[],
  count: (replicaSet: ReplicaSet) => number | undefined,
): number {
  return replicaSets.reduce((sum, replicaSet) => sum + (count(replicaSet) ?? 0), 0)
}

export const hasReplicas = (replicaSet: ReplicaSet): boolean => getSpecReplicas(replicaSet) > 0

/** Sorts oldest first, then by name. */
export function compareByCreationTime(a: ReplicaSet, b: ReplicaSet): number {
  const [keyA, keyB] = [a, b].map(({ metadata }) => `${metadata.creationTimestamp} ${metadata.name}`)
  return keyA! < keyB! ? -1 : 1
}

/** Returns the template without its pod-template-hash label. */
function removeHashLabel({ metadata, ...template }: PodTemplateSpec): PodTemplateSpec {
  const { [hashLabel]: _, ...labels } = metadata?.labels ?? {}
  return { ...template, metadata: { ...metadata, labels } }
}

/** Splits ReplicaSets into the current one (the oldest with the Deployment's template) and the rest, oldest first. */
export function splitReplicaSets(
  { spec: { template } }: Deployment,
  replicaSets: readonly ReplicaSet[],
): { current?: ReplicaSet; old: ReplicaSet[] } {
  const sorted = [...replicaSets].sort(compareByCreationTime)
  const desired = removeHashLabel(template)
  const current = sorted.find(({ spec }) => isDeepEqual(removeHashLabel(spec!.template!), desired))
  return { current, old: sorted.filter(replicaSet => replicaSet !== current) }
}

/** The objects of one Deployment sync. `all` is `old` followed by `current`. */
export interface Rollout {
  deployment: Deployment
  current?: ReplicaSet
  old: ReplicaSet[]
  all: ReplicaSet[]
}
