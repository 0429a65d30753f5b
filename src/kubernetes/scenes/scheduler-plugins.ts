/** The kube-scheduler plugins that the scheduling scene and its chart refer to by name. */
import type { CandidateNode } from './chart-types.ts'

export const RESOURCES_FIT = 'NodeResourcesFit'
export const BALANCED_ALLOCATION = 'NodeResourcesBalancedAllocation'
export const TAINT_TOLERATION = 'TaintToleration'
export const TOPOLOGY_SPREAD = 'PodTopologySpread'
export const NODE_AFFINITY = 'NodeAffinity'

/** The nodes that passed every filter plugin. */
export function listFeasibleNodes(nodes: readonly CandidateNode[]): CandidateNode[] {
  return nodes.filter(node => node.score)
}

/** The weighted score that a plugin gave a node. */
export function getPoints(node: CandidateNode, plugin: string): number {
  return node.score?.plugins[plugin] ?? 0
}

export function getMaxPoints(nodes: readonly CandidateNode[], plugin: string): number {
  return Math.max(0, ...nodes.map(node => getPoints(node, plugin)))
}
