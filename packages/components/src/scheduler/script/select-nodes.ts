/** Chooses the nodes that a scene draws. They keep their columns in all its steps, and captions name no others. */
import type { CandidateNode } from '#scenes/frames'
import type { DecisionChart } from './describe-decision.ts'
import { findRejectionCause, getDomain } from './scheduler-filters.ts'
import {
  findDecidingAdvantage,
  getPoints,
  getVictimPriority,
  listFeasibleNodes,
  RESOURCES_FIT,
} from './scheduler-plugins.ts'

export const MAX_DRAWN_NODES = 5

/** Returns their names. There is a chart for each replica. */
export function selectNodes(charts: readonly DecisionChart[]): string[] {
  const [first] = charts as [DecisionChart]
  const winners = charts.flatMap(
    ({ chosen, target, nodes }) => chosen ?? nodes.find(({ name }) => name === target?.node)?.name ?? [],
  )
  const domainExamples = pickOnePerKey(first.nodes, node => getDomain(first, node))
  const candidates = [...charts.flatMap(listExamples), ...domainExamples, ...first.nodes]

  return [...new Set([...winners, ...candidates.map(({ name }) => name)])].slice(0, MAX_DRAWN_NODES)
}

/** The runner-up, one node for each reason, and those that the captions on the scores would name. */
function listExamples(chart: DecisionChart): CandidateNode[] {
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
  return [runnerUp ?? nextToPreempt, ...rejected, emptiest, rival].filter(node => node !== undefined)
}

function pickOnePerKey(
  nodes: readonly CandidateNode[],
  getKey: (node: CandidateNode) => string | undefined,
): CandidateNode[] {
  const keys = nodes.map(getKey)
  return nodes.filter((_, index) => keys[index] !== undefined && keys.indexOf(keys[index]) === index)
}
