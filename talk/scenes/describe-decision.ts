/** Converts a decision of the simulated scheduler to the data of the scheduling chart. */
import type { Node as KubeNode, Pod } from '#cluster/objects'
import type { SchedulingDecision } from '#cluster/scheduler'
import type { CandidateNode, SchedulingChart } from '../../src/kubernetes/scenes/chart-types.ts'
import {
  BALANCED_ALLOCATION,
  getMaxPoints,
  NODE_AFFINITY,
  RESOURCES_FIT,
  TAINT_TOLERATION,
  TOPOLOGY_SPREAD,
} from '../../src/kubernetes/scenes/scheduler-plugins.ts'

/** What all stages of a decision's chart have in common. */
export type DecisionChart = Omit<SchedulingChart, 'stage'>

const MILLICORES_PER_CPU = 1000
/** From the left of a bar to its right. Any other plugin comes after these. */
const PLUGIN_ORDER = [RESOURCES_FIT, BALANCED_ALLOCATION, TAINT_TOLERATION, TOPOLOGY_SPREAD]

export function describeDecision(
  decision: SchedulingDecision,
  pod: Pod,
  displayName: string,
  nodes: readonly KubeNode[],
): DecisionChart {
  const { cpu, memory } = pod.spec.containers[0]!.resources!.requests!
  const candidates = nodes.map(node => describeNode(decision, node))

  return {
    type: 'scheduling',
    pod: {
      name: displayName,
      phase: pod.status!.phase!,
      cpu: toCpus(decision.request.cpu),
      requests: `cpu ${cpu}, memory ${memory}`,
    },
    nodes: candidates,
    plugins: listScorePlugins(decision, candidates),
    chosen: decision.chosen,
  }
}

function describeNode(decision: SchedulingDecision, node: KubeNode): CandidateNode {
  const name = node.metadata.name!
  const { feasible, firstFailure, weighted = {}, total = 0 } = decision.nodes.find(verdict => verdict.name === name)!
  const { allocatable, requested } = decision.amounts[name]!
  const freeCpu = getFreePercentage(decision, name, 'cpu')
  const freeMemory = getFreePercentage(decision, name, 'memory')

  return {
    name,
    cpu: toCpus(allocatable.cpu),
    requested: toCpus(requested.cpu),
    taint: node.spec?.taints?.[0]?.key,
    // A node that `matchFields` excludes in PreFilter is rejected without a plugin's name.
    rejection: firstFailure && { plugin: firstFailure.plugin || NODE_AFFINITY, reasons: firstFailure.reasons },
    score: feasible ? { plugins: weighted, total, freeCpu, freeMemory } : undefined,
  }
}

/** NodeResourcesFit's LeastAllocated formula, for one resource. */
function getFreePercentage(decision: SchedulingDecision, nodeName: string, resource: 'cpu' | 'memory'): number {
  const { allocatable, requested } = decision.amounts[nodeName]!
  const capacity = allocatable[resource]
  if (!capacity) return 0

  const free = capacity - (requested[resource] ?? 0) - (decision.request[resource] ?? 0)
  return Math.max(0, Math.floor((free * 100) / capacity))
}

/** NodeResourcesFit, and every other plugin that gave a node points. */
function listScorePlugins(decision: SchedulingDecision, nodes: readonly CandidateNode[]): SchedulingChart['plugins'] {
  return decision.weights
    .map(({ plugin, weight }) => ({ name: plugin, weight }))
    .filter(({ name }) => name === RESOURCES_FIT || getMaxPoints(nodes, name) > 0)
    .sort((a, b) => getPluginRank(a.name) - getPluginRank(b.name))
}

function getPluginRank(plugin: string): number {
  return PLUGIN_ORDER.includes(plugin) ? PLUGIN_ORDER.indexOf(plugin) : PLUGIN_ORDER.length
}

function toCpus(millicores = 0): number {
  return millicores / MILLICORES_PER_CPU
}
