/** The recorder's pods, with the names that a lab shows. */
import type { Pod } from '#cluster/objects'
import type { CachedPod } from '#live/records'
import type { Phrase } from '#scenes/frames'
import { dropHash } from '#scenes/frames'

export interface ObservedPod extends CachedPod {
  name: string
}

/** Longer lists are counted, so that a caption fits on two lines. */
const MAX_NAMES = { count: 3, length: 36 }

export function findPod<T extends ObservedPod>(pods: readonly T[], { uid }: ObservedPod): T | undefined {
  return pods.find(pod => pod.uid === uid)
}

export function findController({ metadata }: Pod): NonNullable<Pod['metadata']['ownerReferences']>[number] | undefined {
  return metadata.ownerReferences?.find(({ controller }) => controller)
}

/** The same for all pods of a workload, also across a Deployment's ReplicaSets. */
export function getWorkloadId({ pod }: ObservedPod): string | undefined {
  const controller = findController(pod)
  const hash = pod.metadata.labels?.['pod-template-hash']
  return controller && `${pod.metadata.namespace}/${controller.kind}/${controller.name.replace(`-${hash}`, '')}`
}

export function isGated({ spec }: Pod): boolean {
  return Boolean(spec.schedulingGates?.length)
}

export function sortByName<T extends { name: string }>(pods: readonly T[]): T[] {
  return pods.toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }))
}

/** The parameters of a message about some pods. */
export function describePods(pods: readonly { name: string }[]): NonNullable<Phrase['params']> {
  const names = pods.map(({ name }) => dropHash(name))
  const count = names.length
  const isLong = count > MAX_NAMES.count || (count > 1 && names.join('').length > MAX_NAMES.length)

  return { pods: isLong ? { key: 'scene.terms.pods', params: { count } } : names, count }
}
