/** Sums up a decision in one caption, because a PDF without steps has only that page. */
import type { Phrase, Text } from '#scenes/frames'
import type { DecisionChart } from './describe-decision.ts'
import type { RejectionCause } from './scheduler-filters.ts'
import { explainRejections, explainVerdicts } from './explain-rejections.ts'
import { describePreemption, describeUnmetPreference, describeWin } from './explain-win.ts'
import { getCaptionName } from './label-pods.ts'
import { findRejectionCause, getUncutName, stripPrefix } from './scheduler-filters.ts'
import { getChosenNode, NODE_AFFINITY } from './scheduler-plugins.ts'

/** How many reasons fit in the caption's two lines. */
const MAX_REASONS = { short: 3, long: 2 }
/** Longer labels are left to the picture. In characters. */
const MAX_LABELS_LENGTH = 40
/** A caption has room for one more clause if the names of the pod and of two nodes take at most this. */
const MAX_NAMES_LENGTH = 36

export function explainBinding(chart: DecisionChart): Phrase {
  const { victims, taint } = getChosenNode(chart)

  if (victims) return createPhrase(chart, 'preempted', describePreemption(chart))
  if (chart.target) return createPhrase(chart, 'pinned')
  if (chart.nodes.length === 1) return createPhrase(chart, 'single', { taint: taint?.outcome ?? 'none' })

  return chart.plugins.length === 0 ? explainOnlyCandidate(chart) : explainBestScore(chart)
}

function getNames(chart: DecisionChart): { pod: Text; node: string } {
  return { pod: getCaptionName(chart.pod.name), node: getUncutName(getChosenNode(chart)) }
}

function createPhrase(chart: DecisionChart, key: string, params?: Phrase['params']): Phrase {
  return { key: `scene.binding.${key}`, params: { ...getNames(chart), ...params } }
}

function hasShortNames(chart: DecisionChart): boolean {
  return chart.pod.name.length + 2 * getNames(chart).node.length <= MAX_NAMES_LENGTH
}

function isTaintTolerated(chart: DecisionChart): boolean {
  return getChosenNode(chart).taint?.outcome === 'tolerated'
}

function listCauses(chart: DecisionChart): RejectionCause[] {
  return chart.nodes.flatMap(node => findRejectionCause(chart, node) ?? [])
}

function explainOnlyCandidate(chart: DecisionChart): Phrase {
  const labels = formatUniqueLabels(chart)
  if (labels) return createPhrase(chart, 'labelled', { labels })

  // A clause about a toleration or about other pods is twice as long as the rest.
  const isShort = hasShortNames(chart) && !isTaintTolerated(chart) && !listCauses(chart).some(({ rule }) => rule)
  return createPhrase(chart, 'filtered', explainVerdicts(chart, MAX_REASONS[isShort ? 'short' : 'long']))
}

function explainBestScore(chart: DecisionChart): Phrase {
  const unmet = describeUnmetPreference(chart)
  if (unmet) return { key: 'captions.only-preferred', params: { ...getNames(chart), ...unmet } }

  const win = describeWin(chart, { key: 'scene.binding.which' })
  const causes = listCauses(chart)
  const filter = new Set(causes.map(({ id }) => id)).size === 1 ? explainRejections(chart, 1).reasons : undefined

  // The rule that the author wrote says more than the score that chose among the remaining nodes.
  if (filter && causes[0]!.rule) return createPhrase(chart, 'remaining', { ...win, filter })

  const isClause = typeof win.reason === 'object' && 'key' in win.reason && win.reason.key === 'scene.chart.reason'
  const scored = createPhrase(chart, 'scored', isClause ? { ...win, outcome: 'clause' } : win)
  if (!hasShortNames(chart)) return scored
  if (isTaintTolerated(chart)) return createPhrase(chart, 'tolerated', { scored })
  return filter ? createPhrase(chart, 'with-filter', { scored, filter }) : scored
}

/** Returns the winner's labels, such as `disktype=ssd`, if every other node is ruled out for lack of them. */
function formatUniqueLabels({ nodes, chosen }: DecisionChart): string | undefined {
  if (nodes.some(node => node.name !== chosen && node.rejection?.plugin !== NODE_AFFINITY)) return undefined

  const deciding = getChosenNode({ nodes, chosen }).requiredLabels?.labels.filter(label => label.isDeciding)
  if (!deciding || deciding.some(({ value }) => value === undefined)) return undefined

  // A rule may also select by the node's name.
  const holders = nodes.filter(({ requiredLabels }) =>
    deciding.every(({ name, value }) =>
      requiredLabels!.labels.some(label => label.name === name && label.value === value),
    ),
  )
  const text = deciding.map(({ name, value }) => `${stripPrefix(name)}=${value}`).join(', ')
  return holders.length === 1 && text.length <= MAX_LABELS_LENGTH ? text : undefined
}
