/** Says in a few words why a feasible node won or lost. */
import type { CandidateNode, SchedulingChart } from '#scenes/frames'
import type { JarVerdict } from '#scenes/jars'
import type { Translate } from './text.ts'
import { PLUGIN_BY_RULE } from '../script/scheduler-filters.ts'
import {
  countMatches,
  countReplicas,
  findDecidingAdvantage,
  getChosenNode,
  getFreeShare,
  getPoints,
  listFeasibleNodes,
  listLeaders,
  listShownPlugins,
  listTellingResources,
  NODE_AFFINITY,
  POD_AFFINITY,
  RESOURCES_FIT,
  SCORED_RESOURCES,
  TAINT_TOLERATION,
  TOPOLOGY_SPREAD,
} from '../script/scheduler-plugins.ts'
import { describeNearbyPods, listDecidingLabels } from './filter-verdicts.ts'
import { hasRequests } from './select-resources.ts'
import { formatLabel, listNameTexts } from './text.ts'

type Words = Omit<JarVerdict, 'kind'>

/** One share if it tells the result, and otherwise both. It is named unless the jar shows it. */
export function describeFreeShare(t: Translate, chart: SchedulingChart, node: CandidateNode, drawn?: string): Words {
  // The shares then come only from the requests that the score assumes, which no jar shows.
  if (!hasRequests(chart.nodes)) {
    const leaders = listLeaders(chart.nodes, [{ name: RESOURCES_FIT, weight: 1 }])
    return { texts: [t('jar.room', { leaders: leaders.includes(node) ? leaders.length : 0 })] }
  }

  const telling = listTellingResources(chart)
  const resource = telling.find(name => name === drawn) ?? telling[0]
  const format = (name: string) => t('percent', { value: getFreeShare(node, name) })
  if (resource)
    return { figure: format(resource), texts: [t('jar.free', { resource: resource === drawn ? '' : resource })] }

  const shares = { cpu: format('cpu'), memory: format('memory') }
  return { texts: ['long', 'short'].map(length => t('jar.both-free', { ...shares, length })) }
}

/** The preferred labels in which a node differs from the winner. */
function describeOtherLabels(t: Translate, node: CandidateNode, winner: CandidateNode): string[] {
  const differing = node.preferredLabels?.labels.filter(({ value }, index) => {
    const best = winner.preferredLabels?.labels[index]
    return best?.isDeciding && best.value !== value
  })

  return differing?.length ? listNameTexts(differing.map(label => formatLabel(t, label))) : []
}

/** The index of a preferred rule of this plugin that the winner meets better than the node, or -1. */
function findBetterRule(chart: SchedulingChart, plugin: string, worse: CandidateNode): number {
  return (chart.podRules ?? []).findIndex(({ kind, isRequired }, index) => {
    const lead = countMatches(getChosenNode(chart), index) - countMatches(worse, index)
    return !isRequired && PLUGIN_BY_RULE[kind] === plugin && (kind === 'podAffinity' ? lead > 0 : lead < 0)
  })
}

/** What the winner has, that gave it more of a plugin's points than the rival. */
function describeStrength(t: Translate, chart: SchedulingChart, plugin: string, rival: CandidateNode): string[] {
  const winner = getChosenNode(chart)
  const index = findBetterRule(chart, plugin, rival)
  const rule = chart.podRules?.[index]

  if (plugin === NODE_AFFINITY) return listDecidingLabels(t, winner.preferredLabels)
  if (plugin === TAINT_TOLERATION && winner.taint?.outcome !== 'discourages') return [t('jar.no-taint')]
  if (rule?.kind === 'podAffinity') return describeNearbyPods(t, rule, winner.ruleResults![index]!)
  if (rule) return [t('jar.fewer-pods', { count: countMatches(winner, index), selector: rule.selector })]
  if (plugin !== TOPOLOGY_SPREAD || countReplicas(winner) >= countReplicas(rival)) return []

  return [t('jar.fewer-replicas', { count: countReplicas(winner) })]
}

/** What a node has, that gave it fewer of a plugin's points than the winner. */
function describeWeakness(t: Translate, chart: SchedulingChart, plugin: string, node: CandidateNode): string[] {
  const winner = getChosenNode(chart)
  const index = findBetterRule(chart, plugin, node)
  const rule = chart.podRules?.[index]

  if (plugin === NODE_AFFINITY) return describeOtherLabels(t, node, winner)
  if (rule?.kind === 'podAffinity')
    return [t('jar.fewer-pods', { count: countMatches(node, index), selector: rule.selector })]
  if (rule) return describeNearbyPods(t, rule, node.ruleResults![index]!)
  if (![TOPOLOGY_SPREAD, POD_AFFINITY].includes(plugin) || countReplicas(node) <= countReplicas(winner)) return []

  const names = [...listNameTexts(node.replicas!), t('jar.replicas', { count: countReplicas(node) })]
  return names.map(pods => t('jar.hosts', { pods }))
}

export function describeWinner(t: Translate, chart: SchedulingChart, drawn?: string): Words {
  const advantage = findDecidingAdvantage(chart)
  if (!advantage) return { texts: [t('jar.random')] }

  const { plugin, rival } = advantage
  if (plugin === RESOURCES_FIT) return describeFreeShare(t, chart, getChosenNode(chart), drawn)
  return { texts: [...describeStrength(t, chart, plugin, rival), t('jar.better', { plugin })] }
}

/** The plugin in which the node lost most. The one that the winner's verdict is about comes first. */
function findLostPlugin(chart: SchedulingChart, node: CandidateNode): string | undefined {
  const winner = getChosenNode(chart)
  const getLoss = (plugin: string) => getPoints(winner, plugin) - getPoints(node, plugin)
  const sortByLoss = (plugins: SchedulingChart['plugins']) =>
    plugins.map(({ name }) => name).sort((a, b) => getLoss(b) - getLoss(a))
  const deciding = findDecidingAdvantage(chart)?.plugin ?? []

  return [deciding, sortByLoss(listShownPlugins(chart)), sortByLoss(chart.plugins)]
    .flat()
    .find(plugin => getLoss(plugin) > 0)
}

export function describeRival(t: Translate, chart: SchedulingChart, node: CandidateNode, drawn?: string): Words {
  const winner = getChosenNode(chart)
  const plugin = findLostPlugin(chart, node)
  if (!plugin || node.score!.total === winner.score!.total) return { texts: [t('jar.equal')] }

  const isEmptier = (a: CandidateNode, b: CandidateNode, resource: string) =>
    getPoints(a, RESOURCES_FIT) > getPoints(b, RESOURCES_FIT) && getFreeShare(a, resource) > getFreeShare(b, resource)
  const shown = SCORED_RESOURCES.find(name => name === drawn)

  if (plugin === RESOURCES_FIT) {
    if (findDecidingAdvantage(chart)?.plugin === plugin) return describeFreeShare(t, chart, node, drawn)

    const resource = [shown ?? [], SCORED_RESOURCES].flat().find(name => isEmptier(winner, node, name)) ?? 'other'
    return { texts: [t('jar.fuller', { resource: resource === shown ? 'other' : resource })] }
  }

  const reasons = [...describeWeakness(t, chart, plugin, node), t('jar.worse', { plugin })]
  if (!shown || !isEmptier(node, winner, shown)) return { texts: reasons }

  const others = listFeasibleNodes(chart.nodes).filter(other => other !== node)
  const rank = others.length > 1 && others.every(other => isEmptier(node, other, shown)) ? 'first' : 'other'
  return { texts: reasons.flatMap(reason => [t('jar.emptier', { rank, reason }), reason]) }
}
