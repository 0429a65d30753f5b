import type { Toleration } from '#cluster/objects'
import type { NodeInput, PodInput } from './cluster-input.ts'
import { parseQuantity } from '#cluster/quantity'
import { findUntoleratedTaints, HARD_TAINT_EFFECTS } from '#cluster/taints'
import { parseTaint } from './parse-taint.ts'

const toNano = (quantity: number | string = 0) => parseQuantity(quantity).nano

/** Returns the key of the first taint that keeps a pod off a node. */
export function findBlockingTaint({ taints }: NodeInput, { tolerations }: PodInput): string | undefined {
  return findUntoleratedTaints(taints?.map(parseTaint), tolerations as Toleration[], HARD_TAINT_EFFECTS)[0]?.key
}

/** Applies the filters that `getPodInput` has fields for, so that a slide needn't load the simulator. */
export function findFailedFilter(node: NodeInput, pod: PodInput): 'taint' | 'cpu' | 'memory' | undefined {
  if (findBlockingTaint(node, pod) !== undefined) return 'taint'

  return (['cpu', 'memory'] as const).find(
    name => toNano(pod[name]) > toNano(node[name]) - toNano(node.requested?.[name]),
  )
}
