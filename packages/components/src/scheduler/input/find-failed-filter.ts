import type { Toleration } from '#cluster/objects'
import type { NodeInput, PodInput } from './cluster-input.ts'
import { parseQuantity } from '#cluster/quantity'
import { findUntoleratedTaints, HARD_TAINT_EFFECTS } from '#cluster/taints'
import { parseTaint } from './parse-taint.ts'

const toNano = (quantity: number | string = 0) => parseQuantity(quantity).nano

/** Applies the filters that `getPodInput` has fields for, so that a slide needn't load the simulator. */
export function findFailedFilter(node: NodeInput, pod: PodInput): 'taint' | 'cpu' | 'memory' | undefined {
  const tolerations = pod.tolerations as Toleration[] | undefined
  if (findUntoleratedTaints(node.taints?.map(parseTaint), tolerations, HARD_TAINT_EFFECTS).length > 0) return 'taint'

  const requested = node.requested ?? node.used
  return (['cpu', 'memory'] as const).find(name => toNano(pod[name]) > toNano(node[name]) - toNano(requested?.[name]))
}
