/** Chooses the nodes that a scene draws, which keep their columns in all its steps. */
import type { CandidateNode, SchedulingChart } from '../../../../scenes/chart-types.ts'
import { findRejectionCause } from '../../../../scenes/scheduler-filters.ts'
import {
  findDecidingAdvantage,
  getPoints,
  getVictimPriority,
  listFeasibleNodes,
  RESOURCES_FIT,
} from '../../../../scenes/scheduler-plugins.ts'

const MAX_DRAWN_NODES = 5

/** Returns names, in the chart's order, except that the nodes of one topology domain are together. */
export function selectNodes(charts: readonly SchedulingChart[]): string[] {
  const [first] = charts as [SchedulingChart]
  const winners = charts.flatMap(({ chosen }) => chosen ?? [])
  const candidates = [...charts.flatMap(listExamples), ...listDomainExamples(first), ...first.nodes]
  const selected = [...new Set([...winners, ...candidates.map(({ name }) => name)])].slice(0, MAX_DRAWN_NODES)

  const nodes = first.nodes.filter(({ name }) => selected.includes(name))
  const getGroupIndex = (node: CandidateNode) =>
    nodes.findIndex(other => getDomain(first, other) === getDomain(first, node))
  return nodes.toSorted((a, b) => getGroupIndex(a) - getGroupIndex(b)).map(({ name }) => name)
}

/** The index of the rule by whose topology key the nodes are grouped, or -1. */
export function findGroupingRule({ podRules = [] }: SchedulingChart): number {
  return podRules.findIndex(({ kind, topologyKey }) => topologyKey !== undefined && kind !== 'refusal')
}

export function getDomain(chart: SchedulingChart, node: CandidateNode): string | undefined {
  return node.ruleResults?.[findGroupingRule(chart)]?.domain
}

/** The runner-up, one node for each reason, and those that a caption may name. */
function listExamples(chart: SchedulingChart): CandidateNode[] {
  const others = chart.nodes.filter(({ name }) => name !== chart.chosen)
  const [runnerUp] = listFeasibleNodes(others).sort((a, b) => b.score!.total - a.score!.total)
  const [nextToPreempt] = others
    .filter(node => getVictimPriority(node) !== undefined)
    .sort((a, b) => getVictimPriority(a)! - getVictimPriority(b)!)
  const [emptiest] = listFeasibleNodes(chart.nodes).sort(
    (a, b) => getPoints(b, RESOURCES_FIT) - getPoints(a, RESOURCES_FIT),
  )
  const rival = runnerUp && findDecidingAdvantage(chart)?.rival

  const rejected = pickOnePerKey(others, node => findRejectionCause(chart, node)?.id)
  return [runnerUp ?? nextToPreempt, ...rejected, rival, emptiest].filter(node => node !== undefined)
}

function listDomainExamples(chart: SchedulingChart): CandidateNode[] {
  return pickOnePerKey(chart.nodes, node => getDomain(chart, node))
}

function pickOnePerKey(
  nodes: readonly CandidateNode[],
  getKey: (node: CandidateNode) => string | undefined,
): CandidateNode[] {
  const keys = nodes.map(getKey)
  return nodes.filter((_, index) => keys[index] !== undefined && keys.indexOf(keys[index]) === index)
}
