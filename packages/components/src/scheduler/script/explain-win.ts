/** Says in a caption why the chosen node scored best. */
import type { CandidateNode, Phrase, Text } from '#scenes/frames'
import type { DecisionChart } from './describe-decision.ts'
import type { Advantage } from './scheduler-plugins.ts'
import { describeAvoidedPods } from './explain-anti-affinity.ts'
import { getCaptionName } from './label-pods.ts'
import { getUncutName } from './scheduler-filters.ts'
import {
  findDecidingAdvantage,
  getChosenNode,
  getPoints,
  isBrief,
  listFeasibleNodes,
  listLeaders,
  POD_AFFINITY,
  RESOURCES_FIT,
  TOPOLOGY_SPREAD,
} from './scheduler-plugins.ts'

type Params = NonNullable<Phrase['params']>

/** `subject` is how a brief reason refers to the winner. */
export function describeWin(chart: DecisionChart, subject: Text = { key: 'scene.chart.it' }): Params {
  const winner = getChosenNode(chart)
  const advantage = findDecidingAdvantage(chart)

  return {
    node: getUncutName(winner),
    total: winner.score!.total,
    count: listLeaders(chart.nodes, chart.plugins).length,
    outcome: advantage ? 'different' : 'equal',
    reason: advantage ? explainAdvantage(chart, advantage, subject) : '',
  }
}

/** Returns undefined unless spreading kept the pod away from its replicas. */
export function describeSpreading(chart: DecisionChart): Params | undefined {
  const winner = getChosenNode(chart)
  const occupied = listFeasibleNodes(chart.nodes).filter(node => node.replicas?.length)
  const otherPlugins = chart.plugins.filter(({ name }) => name !== TOPOLOGY_SPREAD)
  const avoided = listLeaders(chart.nodes, otherPlugins).find(node => occupied.includes(node))
  const isPenalized = (node: CandidateNode) => getPoints(node, TOPOLOGY_SPREAD) < getPoints(winner, TOPOLOGY_SPREAD)
  if (!avoided || !occupied.every(isPenalized)) return undefined

  // The rest of the caption explains the choice among the nodes that have no replica.
  const nodes = listFeasibleNodes(chart.nodes).filter(node => !occupied.includes(node))
  const win = describeWin(isBrief(chart) ? { ...chart, nodes } : chart, getUncutName(winner))

  return {
    ...win,
    choice: nodes.length > 1 ? win.outcome! : 'only',
    other: getNodeName(avoided),
    replica: getCaptionName(avoided.replicas![0]!),
    replicas: occupied.flatMap(node => node.replicas).length,
  }
}

/** Names the plugin that decided, and the node that it put behind the winner. */
function explainAdvantage(chart: DecisionChart, advantage: Advantage, subject: Text): Phrase {
  const { plugin, rival, rivalLead } = advantage
  const winner = getChosenNode(chart)
  const pods = plugin === POD_AFFINITY && describeAvoidedPods(chart, rival, winner)
  if (pods) return { key: 'scene.chart.already-has', params: { plugin, rival: getNodeName(rival), pods } }

  const others = listFeasibleNodes(chart.nodes).filter(node => node !== winner)
  const isBeaten = (node: CandidateNode) => getPoints(node, plugin) < getPoints(winner, plugin)
  const leadsAll = others.length > 1 && others.every(isBeaten) && rivalLead <= 0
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
  const countReplicas = ({ replicas = [] }: CandidateNode) => replicas.length
  const countPods = ({ ruleResults }: CandidateNode, index: number) => ruleResults![index]!.pods.length
  const isNearer = chart.podRules?.some(
    ({ kind }, index) => kind === 'podAffinity' && countPods(winner, index) > countPods(rival, index),
  )

  // The jars usually show CPU, so the audience can't see this difference.
  const hasOnlyMoreMemory =
    winner.score!.freeCpu <= rival.score!.freeCpu && getFreeMemory(winner) > getFreeMemory(rival)

  if (plugin === RESOURCES_FIT && hasOnlyMoreMemory) return 'memory'
  if (plugin === TOPOLOGY_SPREAD && countReplicas(winner) < countReplicas(rival)) return 'replicas'
  return plugin === POD_AFFINITY && isNearer ? 'podAffinity' : plugin
}

function getFreeMemory({ resources = [] }: CandidateNode): number {
  const memory = resources.find(({ name }) => name === 'memory')
  return memory ? memory.allocatable - memory.requested : 0
}

export function getNodeName(node: CandidateNode): Text {
  return node.isHidden ? { key: 'scene.chart.hidden-node' } : getUncutName(node)
}
