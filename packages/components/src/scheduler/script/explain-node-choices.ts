/** Replies to the choice of a node with what the simulated scheduler decided about each node. */
import type { ChoiceFeedback, FeedbackByChoice } from '#client/pictures'
import type { CandidateNode } from '#scenes/frames'
import type { DecisionChart } from './describe-decision.ts'
import { getMessages } from '#client/messages'
import { readSchedulingInput } from '../input/scheduling-input.ts'
import { describeDecision } from './describe-decision.ts'
import { formatAdvantage } from './format-advantage.ts'
import { recordScheduling } from './record-scheduling.ts'
import { findDecidingAdvantage } from './scheduler-plugins.ts'

/** `winner` asks "Where would you put it?", and `filter` asks "Which nodes have no chance?" */
export type NodeQuestion = 'winner' | 'filter'

function explainFilter({ label: node, rejection }: CandidateNode, language: string): ChoiceFeedback {
  const t = getMessages('node-choice', language)
  if (!rejection) return { text: t('feasible', { node }), isRight: false }
  return { text: t('infeasible', { node, reasons: rejection.reasons.join(', ') }), isRight: true }
}

function explainNode(node: CandidateNode, chart: DecisionChart, language: string): ChoiceFeedback {
  const t = getMessages('node-choice', language)
  const { label, rejection, score } = node
  if (rejection) return { text: t('filtered', { node: label, reasons: rejection.reasons.join(', ') }), isRight: false }
  if (chart.plugins.length === 0) return { text: t('only', { node: label }), isRight: true }

  const winner = chart.nodes.find(({ name }) => name === chart.chosen)!
  const total = score!.total
  const best = winner.score!.total
  if (total === best) return { text: t('highest', { node: label, total }), isRight: true }

  const reason = formatAdvantage(findDecidingAdvantage({ ...chart, nodes: [winner, node] })!, language)
  return { text: t('lower', { winner: winner.label, best, total, reason }), isRight: false }
}

/** The input is that of `scheduler-decision`, and defaults to the files in snippets/ */
export function explainNodeChoices(
  language: string,
  input: unknown = {},
  question: NodeQuestion = 'winner',
): FeedbackByChoice {
  // The scheduler's own slide reports the warnings.
  const { decision, pod, name, nodes, runningPods } = recordScheduling(readSchedulingInput(input), () => {})[0]!
  const chart = describeDecision(decision, pod, name, nodes, runningPods)

  const explain = (node: CandidateNode): ChoiceFeedback =>
    question === 'filter' ? explainFilter(node, language) : explainNode(node, chart, language)
  return Object.fromEntries(chart.nodes.map(node => [node.name, explain(node)]))
}
