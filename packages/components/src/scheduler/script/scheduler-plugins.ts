/** Reads the scores of a scheduling chart. The captions and the drawing share this, so that they agree. */
import type { CandidateNode, SchedulingChart, ScorePlugin } from '#scenes/frames'

export const RESOURCES_FIT = 'NodeResourcesFit'
export const BALANCED_ALLOCATION = 'NodeResourcesBalancedAllocation'
export const TAINT_TOLERATION = 'TaintToleration'
export const TOPOLOGY_SPREAD = 'PodTopologySpread'
export const NODE_AFFINITY = 'NodeAffinity'
export const POD_AFFINITY = 'InterPodAffinity'
const AFFINITIES = [NODE_AFFINITY, POD_AFFINITY]

/** The nodes that passed every filter plugin. */
export function listFeasibleNodes(nodes: readonly CandidateNode[]): CandidateNode[] {
  return nodes.filter(node => node.score)
}

export function isBrief({ decidingPlugins }: Pick<SchedulingChart, 'decidingPlugins'>): boolean {
  return decidingPlugins !== undefined
}

export function listShownPlugins(chart: Omit<SchedulingChart, 'stage'>): readonly ScorePlugin[] {
  return chart.decidingPlugins ?? chart.plugins
}

export function showsOnlyFreeShare(chart: Omit<SchedulingChart, 'stage'>): boolean {
  const plugins = listShownPlugins(chart)
  return plugins.length === 1 && plugins[0]!.name === RESOURCES_FIT
}

export function getChosenNode({ nodes, chosen }: Pick<SchedulingChart, 'nodes' | 'chosen'>): CandidateNode {
  return nodes.find(node => node.name === chosen)!
}

/** Whether the chart's pod is bound to the node by the end of the step. */
export function isBoundTo({ stage, chosen }: SchedulingChart, node: CandidateNode): boolean {
  return (stage === 'bind' || stage === 'next') && node.name === chosen
}

/** The weighted score that a plugin gave a node. */
export function getPoints(node: CandidateNode, plugin: string): number {
  return node.score?.plugins[plugin] ?? 0
}

export function sumPoints(node: CandidateNode, plugins: readonly ScorePlugin[]): number {
  return plugins.reduce((sum, { name }) => sum + getPoints(node, name), 0)
}

/** The feasible nodes that get the most points from these plugins. */
export function listLeaders(nodes: readonly CandidateNode[], plugins: readonly ScorePlugin[]): CandidateNode[] {
  const best = Math.max(...nodes.map(node => sumPoints(node, plugins)))
  return listFeasibleNodes(nodes).filter(node => sumPoints(node, plugins) === best)
}

export function getMaxPoints(nodes: readonly CandidateNode[], plugin: string): number {
  return Math.max(0, ...nodes.map(node => getPoints(node, plugin)))
}

/** By how much a plugin's points differ among the feasible nodes. */
export function getPointRange(nodes: readonly CandidateNode[], plugin: string): number {
  return getMaxPoints(nodes, plugin) - Math.min(...listFeasibleNodes(nodes).map(node => getPoints(node, plugin)))
}

/** Whether a plugin gave every feasible node the same points, so that it can't have decided. */
export function isEqualOnAllNodes(nodes: readonly CandidateNode[], plugin: string): boolean {
  return new Set(listFeasibleNodes(nodes).map(node => getPoints(node, plugin))).size <= 1
}

/** What NodeResourcesFit scores. */
export const SCORED_RESOURCES = ['cpu', 'memory']

export function getFreeShare({ score }: CandidateNode, resource: string): number {
  return resource === 'cpu' ? score!.freeCpu : score!.freeMemory
}

/** The resources whose free share alone has the same leaders as the score, which is the mean of both. */
export function listTellingResources({ nodes }: Pick<SchedulingChart, 'nodes'>): string[] {
  const feasible = listFeasibleNodes(nodes)
  const formatLeaders = (getValue: (node: CandidateNode) => number) => {
    const best = Math.max(...feasible.map(getValue))
    return feasible.map(node => getValue(node) === best).join()
  }
  const leaders = formatLeaders(node => getPoints(node, RESOURCES_FIT))

  return SCORED_RESOURCES.filter(resource => formatLeaders(node => getFreeShare(node, resource)) === leaders)
}

/** A plugin that gave the chosen node more points than a rival. */
export interface Advantage {
  plugin: string
  rival: CandidateNode
  /** By how much the rival would lead without the plugin. Negative if it would still lose. */
  rivalLead: number
}

/**
 * The plugin that the chosen node could least do without, and the best drawn node that it put behind. Undefined for a
 * tie, or if there was no choice.
 */
export function findDecidingAdvantage(chart: Omit<SchedulingChart, 'stage'>): Advantage | undefined {
  const winner = chart.nodes.find(node => node.name === chart.chosen)
  const rivals = listFeasibleNodes(chart.nodes).filter(node => node !== winner)
  if (!winner || rivals.some(rival => rival.score!.total === winner.score!.total)) return undefined

  const plugins = listShownPlugins(chart)
  const advantages = (rivals.every(rival => rival.isHidden) ? rivals : rivals.filter(rival => !rival.isHidden))
    .flatMap(rival => plugins.flatMap(({ name }) => compareNodes(winner, rival, name) ?? []))
    .sort((a, b) => b.rivalLead - a.rivalLead)

  // A further replica raises another question: why not the node that won before?
  const overEarlierWinners = advantages.filter(({ rival }) => countReplicas(rival) > countReplicas(winner))
  const candidates = overEarlierWinners.length > 0 ? overEarlierWinners : advantages

  // An affinity without which the node wouldn't win alone says more than its free resources.
  const affinities = candidates.filter(({ plugin, rivalLead }) => AFFINITIES.includes(plugin) && rivalLead >= 0)
  const relevant = candidates[0]?.plugin === RESOURCES_FIT && affinities.length > 0 ? affinities : candidates

  return relevant
    .filter(({ plugin }) => plugin === relevant[0]!.plugin)
    .sort((a, b) => sumPoints(b.rival, plugins) - sumPoints(a.rival, plugins))[0]
}

export function countReplicas({ replicas = [] }: CandidateNode): number {
  return replicas.length
}

/** How many pods the rule with this index finds in the node's domain. */
export function countMatches(node: CandidateNode | undefined, ruleIndex: number): number {
  return node?.ruleResults?.[ruleIndex]?.pods.length ?? 0
}

function compareNodes(winner: CandidateNode, rival: CandidateNode, plugin: string): Advantage | undefined {
  const gain = getPoints(winner, plugin) - getPoints(rival, plugin)
  return gain > 0 ? { plugin, rival, rivalLead: rival.score!.total - winner.score!.total + gain } : undefined
}

/** The highest priority among the pods that preemption would evict from a node. Undefined if it wouldn't help there. */
export function getVictimPriority({ occupants = [] }: CandidateNode): number | undefined {
  const priorities = occupants.filter(pod => pod.isVictim).map(pod => pod.priority)
  return priorities.length > 0 ? Math.max(...priorities) : undefined
}

/** Whether preemption had a choice, and chose its node for the priority of the victims. */
export function hasLowestVictims({ nodes, chosen }: Omit<SchedulingChart, 'stage'>): boolean {
  const own = getVictimPriority(nodes.find(node => node.name === chosen)!)
  const others = nodes.filter(node => node.name !== chosen).flatMap(node => getVictimPriority(node) ?? [])
  return own !== undefined && others.length > 0 && others.every(priority => priority > own)
}

/** A further replica goes through the stages in one step, which ends with the last one that it reaches. */
export function getCurrentStage({
  stage,
  chosen,
  laterPods,
}: Pick<SchedulingChart, 'stage' | 'chosen' | 'laterPods'>): string {
  if (laterPods) return 'score'
  if (stage === 'next') return chosen ? 'bind' : 'filter'
  if (stage === 'required' || stage === 'unschedulable') return 'filter'
  return stage === 'preferred' || stage === 'total' ? 'score' : stage
}
