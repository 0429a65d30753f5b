/** Stacks a node's pods in its jar. Positions are distances from the jar's floor. */
import type { LabChart } from './lab-context.ts'

type ListedPod = LabChart['pods'][number]

export interface PodBlock {
  pods: ListedPod[]
  from: number
  to: number
}

export interface JarSize {
  rim: number
  /** The least length of a block, which has room for its text. */
  slot: number
  /** The length of one unit of the resource. Missing if the jar isn't to scale. */
  unit?: number
  /** The length of a block in a jar that isn't to scale, if there is room. */
  podLength: number
}

export function sumAmounts(pods: readonly ListedPod[]): number {
  return Math.round(pods.reduce((sum, { amount }) => sum + amount, 0) * 1000) / 1000
}

/** The pod that is being placed keeps its own block longest, and then those that leave. */
function groupPods(pods: readonly ListedPod[], maxBlocks: number, incoming?: ListedPod): ListedPod[][] {
  if (pods.length <= maxBlocks) return pods.map(pod => [pod])

  const layers = [
    pods.filter(pod => pod !== incoming && pod.state === 'bound'),
    pods.filter(pod => pod !== incoming && pod.state !== 'bound'),
    pods.filter(pod => pod === incoming),
  ].filter(layer => layer.length > 0)
  if (layers.length > maxBlocks) return maxBlocks > 1 ? [layers.slice(0, -1).flat(), layers.at(-1)!] : [[...pods]]

  const [lowest = [], ...others] = layers
  const sharedCount = Math.max(1, lowest.length - (maxBlocks - layers.length))
  return [lowest.slice(0, sharedCount), ...lowest.slice(sharedCount).map(pod => [pod]), ...others]
}

/** A small pod is drawn larger than its share, so pods share blocks until the jar looks about as full as it is. */
export function stackPods(pods: readonly ListedPod[], size: JarSize, incoming?: ListedPod): PodBlock[] {
  const { rim, slot, unit, podLength } = size
  const getLength = (group: readonly ListedPod[]) =>
    unit === undefined ? podLength : Math.max(slot, sumAmounts(group) * unit)
  const getTotal = (groups: readonly ListedPod[][]) => groups.reduce((sum, group) => sum + getLength(group), 0)

  const limit = unit === undefined ? Infinity : (sumAmounts(pods) * unit + rim) / 2 + slot / 2
  let maxBlocks = Math.max(1, Math.floor(rim / slot))
  while (maxBlocks > 2 && getTotal(groupPods(pods, maxBlocks, incoming)) > limit) maxBlocks--
  const groups = groupPods(pods, maxBlocks, incoming)

  // What exceeds the rim is taken from the blocks that are longer than their text needs.
  const minTotal = groups.length * slot
  const total = getTotal(groups)
  const share = total > rim && total > minTotal ? Math.max(0, (rim - minTotal) / (total - minTotal)) : 1

  let to = 0
  return groups.map(group => {
    const from = to
    to += slot + (getLength(group) - slot) * share
    return { pods: group, from, to }
  })
}
