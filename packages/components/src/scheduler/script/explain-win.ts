/** Says in a caption why the chosen node won. */
import type { CandidateNode, Phrase, Text, Victims } from '#scenes/frames'
import type { DecisionChart } from './describe-decision.ts'
import type { Advantage } from './scheduler-plugins.ts'
import { describeAvoidedPods } from './explain-anti-affinity.ts'
import { getCaptionName } from './label-pods.ts'
import { getUncutName } from './scheduler-filters.ts'
import {
  countMatches,
  countReplicas,
  findDecidingAdvantage,
  getChosenNode,
  getPoints,
  hasLowestVictims,
  isBrief,
  listFeasibleNodes,
  listLeaders,
  NODE_AFFINITY,
  POD_AFFINITY,
  RESOURCES_FIT,
  TAINT_TOLERATION,
  TOPOLOGY_SPREAD,
} from './scheduler-plugins.ts'

type Params = NonNullable<Phrase['params']>

/** They score what the author wrote, so a caption says if spreading outweighs one. */
const PREFERENCE_PLUGINS = [NODE_AFFINITY, POD_AFFINITY, TAINT_TOLERATION]

/** `subject` is how a brief reason refers to the winner. The reason explains the choice among `nodes`. */
export function describeWin(
  chart: DecisionChart,
  subject: Text = { key: 'scene.chart.it' },
  nodes = chart.nodes,
): Params {
  const winner = getChosenNode(chart)
  const advantage = findDecidingAdvantage({ ...chart, nodes })

  return {
    node: getUncutName(winner),
    total: winner.score!.total,
    count: listLeaders(chart.nodes, chart.plugins).length,
    outcome: advantage ? 'different' : 'equal',
    reason: advantage ? explainAdvantage(chart, advantage, subject) : '',
    among: isTiedOnReplicas(chart) ? 'replicas' : 'all',
  }
}

/** Whether the leaders are exactly the nodes with the fewest replicas, and spreading put the others behind. */
function isTiedOnReplicas(chart: DecisionChart): boolean {
  const winner = getChosenNode(chart)
  const leaders = listLeaders(chart.nodes, chart.plugins)
  const others = listFeasibleNodes(chart.nodes).filter(node => !leaders.includes(node))

  return (
    others.length > 0 &&
    leaders.every(node => countReplicas(node) === countReplicas(winner)) &&
    others.every(node => countReplicas(node) > countReplicas(winner) && isAhead(winner, node, TOPOLOGY_SPREAD))
  )
}

function isAhead(node: CandidateNode, other: CandidateNode, plugin: string): boolean {
  return getPoints(node, plugin) > getPoints(other, plugin)
}

/** Returns undefined unless the winner has pods that a preferred anti-affinity avoids. */
export function describeUnmetPreference(chart: DecisionChart): Params | undefined {
  const pods = describeAvoidedPods(chart, getChosenNode(chart))
  return pods && { ...describeWin(chart), pods }
}

export function describeVictims({ kind, names }: Victims): Phrase {
  return { key: 'scene.chart.victims', params: { kind, names } }
}

export function describePreemption(chart: DecisionChart): Params {
  const victims = describeVictims(getChosenNode(chart).victims!)
  return { priority: chart.pod.priority ?? 0, victims, outcome: hasLowestVictims(chart) ? 'lowest' : '' }
}

/** Returns undefined unless spreading kept the pod away from its replicas. */
export function describeSpreading(chart: DecisionChart): Params | undefined {
  const winner = getChosenNode(chart)
  const occupied = listFeasibleNodes(chart.nodes).filter(node => node.replicas?.length)
  const otherPlugins = chart.plugins.filter(({ name }) => name !== TOPOLOGY_SPREAD)
  const avoided = listLeaders(chart.nodes, otherPlugins).find(node => occupied.includes(node))
  if (!avoided || !occupied.every(node => isAhead(winner, node, TOPOLOGY_SPREAD))) return undefined

  // The rest of the caption explains the choice among the nodes that have no replica.
  const nodes = listFeasibleNodes(chart.nodes).filter(node => !occupied.includes(node))
  const win = describeWin(chart, getUncutName(winner), isBrief(chart) ? nodes : chart.nodes)
  const preference = PREFERENCE_PLUGINS.find(plugin => isAhead(avoided, winner, plugin))

  return {
    ...win,
    ...(preference && { outcome: 'outweighed', preference }),
    choice: nodes.length > 1 ? win.outcome! : 'only',
    other: getNodeName(avoided),
    replica: getCaptionName(avoided.replicas![0]!),
    replicas: occupied.flatMap(node => node.replicas).length,
  }
}

/** Names the plugin that decided, and the node that it put behind the winner. */
function explainAdvantage(chart: DecisionChart, advantage: Advantage, subject: Text): Phrase {
  const { plugin, rival } = advantage
  const winner = getChosenNode(chart)
  // "n1 already has a db pod" omits the winner, so skip it if the sentence must name that node.
  const namesWinner = subject === getUncutName(winner)
  const pods = plugin === POD_AFFINITY && !namesWinner && describeAvoidedPods(chart, rival, winner)
  if (pods) return { key: 'scene.chart.already-has', params: { plugin, rival: getNodeName(rival), pods } }

  const others = listFeasibleNodes(chart.nodes).filter(node => node !== winner)
  const getOtherPoints = (node: CandidateNode) => node.score!.total - getPoints(node, plugin)
  const isBeaten = (node: CandidateNode) =>
    isAhead(winner, node, plugin) && getOtherPoints(node) <= getOtherPoints(winner)
  const leadsAll = others.length > 1 && others.every(isBeaten)
  const allRivals = { key: isBrief(chart) ? 'scene.chart.other-candidates' : 'scene.chart.other-nodes' }
  const params = { plugin, rival: leadsAll ? allRivals : getNodeName(rival) }
  if (!isBrief(chart)) return { key: 'scene.chart.advantage', params }

  const causes = new Set((leadsAll ? others : [rival]).map(node => findCause(chart, plugin, node)))
  const [cause] = causes.size === 1 ? causes : [plugin]
  return { key: 'scene.chart.reason', params: { ...params, subject, cause: cause! } }
}

/** Names what the winner has and the rival lacks, or else the plugin. */
function findCause(chart: DecisionChart, plugin: string, rival: CandidateNode): string {
  const winner = getChosenNode(chart)
  const isNearer = chart.podRules?.some(
    ({ kind }, index) => kind === 'podAffinity' && countMatches(winner, index) > countMatches(rival, index),
  )

  // The jars usually show CPU, so the audience can't see this difference.
  const hasOnlyMoreMemory =
    winner.score!.freeCpu <= rival.score!.freeCpu && getFreeMemory(winner) > getFreeMemory(rival)

  if (plugin === RESOURCES_FIT && hasOnlyMoreMemory) return 'memory'
  if (plugin === TOPOLOGY_SPREAD && countReplicas(winner) < countReplicas(rival)) return 'replicas'
  return plugin === POD_AFFINITY && isNearer ? 'podAffinity' : plugin
}

function getFreeMemory({ resources }: CandidateNode): number {
  const memory = resources.find(({ name }) => name === 'memory')
  return memory ? memory.allocatable - memory.requested : 0
}

export function getNodeName(node: CandidateNode): Text {
  return node.isHidden ? { key: 'scene.chart.hidden-node' } : getUncutName(node)
}
