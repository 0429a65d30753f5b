/** A Deployment's ReplicaSets, and how they are counted. Models pkg/controller/deployment/util/deployment_util.go */
import type { Deployment, PodTemplateSpec, ReplicaSet } from '../../objects.ts'
import { isEqual } from '../equal.ts'

export const hashLabel = 'pod-template-hash'

/** Pods that a ReplicaSet is asked for. */
export const sizeOf = ({ spec }: ReplicaSet): number => spec?.replicas ?? 1

export function total(
  replicaSets: readonly ReplicaSet[],
  count: (replicaSet: ReplicaSet) => number | undefined,
): number {
  return replicaSets.reduce((sum, each) => sum + (count(each) ?? 0), 0)
}

export const isInUse = (replicaSet: ReplicaSet): boolean => sizeOf(replicaSet) > 0

/** Oldest first; of the same second, by name. */
export function byAge(a: ReplicaSet, b: ReplicaSet): number {
  const [one, other] = [a, b].map(({ metadata }) => `${metadata.creationTimestamp} ${metadata.name}`)
  return one! < other! ? -1 : 1
}

/** The template without the hash that the ReplicaSet's own has. */
function plain({ metadata, ...template }: PodTemplateSpec): PodTemplateSpec {
  const { [hashLabel]: _, ...labels } = metadata?.labels ?? {}
  return { ...template, metadata: { ...metadata, labels } }
}

/** Of all ReplicaSets the new one (the oldest whose template is the Deployment's), and the others, oldest first. */
export function apart(
  { spec: { template } }: Deployment,
  replicaSets: readonly ReplicaSet[],
): { current?: ReplicaSet, old: ReplicaSet[] } {
  const sorted = [...replicaSets].sort(byAge)
  const wanted = plain(template)
  const current = sorted.find(({ spec }) => isEqual(plain(spec!.template!), wanted))
  return { current, old: sorted.filter(each => each !== current) }
}

/** What a sync of a Deployment works with. `all` are the old ones and then the current one. */
export interface Rollout { deployment: Deployment, current?: ReplicaSet, old: ReplicaSet[], all: ReplicaSet[] }
