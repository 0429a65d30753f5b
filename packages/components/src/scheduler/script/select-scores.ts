/** Chooses the scores that a brief chart shows. Their sum has the same winner, or the same tie, as the real total. */
import type { ScorePlugin } from '#scenes/frames'
import type { DecisionChart } from './describe-decision.ts'
import { PLUGIN_BY_RULE } from './scheduler-filters.ts'
import {
  countReplicas,
  getMaxPoints,
  getPointRange,
  listFeasibleNodes,
  listLeaders,
  NODE_AFFINITY,
  TAINT_TOLERATION,
  TOPOLOGY_SPREAD,
} from './scheduler-plugins.ts'

/** `plugins` has every score plugin. Where several would do, the one whose points differ most is chosen. */
export function selectScores(chart: DecisionChart, plugins: readonly ScorePlugin[]): ScorePlugin[] {
  const formatLeaders = (selected: readonly ScorePlugin[]) =>
    listLeaders(chart.nodes, selected)
      .map(({ name }) => name)
      .join()
  const realLeaders = formatLeaders(plugins)
  const keepsResult = (selected: readonly ScorePlugin[]) => formatLeaders(selected) === realLeaders

  const preferences = listPreferences(chart)
  const required = plugins.filter(
    plugin => preferences.includes(plugin.name) || !keepsResult(plugins.filter(other => other !== plugin)),
  )

  return listSubsets(
    plugins.toSorted((a, b) => getPointRange(chart.nodes, b.name) - getPointRange(chart.nodes, a.name)),
  )
    .filter(subset => required.every(plugin => subset.includes(plugin)))
    .sort((a, b) => a.length - b.length)
    .find(keepsResult)!
}

/** The plugins that score what the author wrote, which includes having several replicas. */
function listPreferences({ pod, nodes, podRules = [] }: DecisionChart): string[] {
  const plugins = podRules.filter(rule => !rule.isRequired).map(rule => PLUGIN_BY_RULE[rule.kind])
  if (pod.labelRules?.some(rule => rule.source === 'preferred')) plugins.push(NODE_AFFINITY)
  if (listFeasibleNodes(nodes).some(({ taint }) => taint?.effect === 'PreferNoSchedule')) plugins.push(TAINT_TOLERATION)

  const hasReplicas = listFeasibleNodes(nodes).some(node => countReplicas(node) > 0)
  if (hasReplicas && getMaxPoints(nodes, TOPOLOGY_SPREAD) > 0) plugins.push(TOPOLOGY_SPREAD)

  return plugins
}

function listSubsets<T>(items: readonly T[]): T[][] {
  const subsets: T[][] = [[]]
  for (const item of items) subsets.push(...subsets.map(subset => [...subset, item]))
  return subsets
}
