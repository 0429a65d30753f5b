/** Turns a decision into the few words above each jar. */
import type { CandidateNode, SchedulingChart } from '#scenes/frames'
import type { JarVerdict } from '#scenes/jars'
import type { Translate } from './text.ts'
import { getRejection, isAdmission } from '../script/scheduler-filters.ts'
import {
  getMaxPoints,
  getPoints,
  getVictimPriority,
  NODE_AFFINITY,
  RESOURCES_FIT,
} from '../script/scheduler-plugins.ts'
import { describeFit, describeRejection, describeRequiredLabels, listDecidingLabels } from './filter-verdicts.ts'
import { describeFreeShare, describeRival, describeWinner } from './score-verdicts.ts'
import { listNameTexts } from './text.ts'

/** `drawnResource` is the one that the jars show, if any. A node that the step says nothing about has no entry. */
export function describeVerdicts(
  t: Translate,
  chart: SchedulingChart,
  drawnResource?: string,
): Map<string, JarVerdict> {
  const entries = chart.nodes.map(node => [node.name, describeVerdict(t, chart, node, drawnResource)] as const)
  return new Map(entries.flatMap(([name, verdict]) => (verdict ? [[name, verdict]] : [])))
}

export function describeVerdict(
  t: Translate,
  chart: SchedulingChart,
  node: CandidateNode,
  drawnResource?: string,
): JarVerdict | undefined {
  const { stage, target } = chart
  if (target && node.name !== target.node) return describeUntargeted(t, node)
  if (stage === 'pending') return undefined

  if (stage === 'required') {
    const isMatch = node.requiredLabels?.isMatch ?? getRejection(node)?.plugin !== NODE_AFFINITY
    return { kind: isMatch ? 'passed' : 'failed', texts: describeRequiredLabels(t, node, isMatch) }
  }

  const rejection = describeRejection(t, chart, node, drawnResource)
  if (chart.nodes.some(({ victims }) => victims)) return describePreemption(t, chart, node, rejection)
  if (rejection.length > 0) return { kind: 'failed', texts: rejection }

  // A pod's second cycle tries only its nominated node.
  if (!node.score && node.name !== chart.chosen && !target) return undefined

  if (stage === 'filter' || chart.plugins.length === 0 || !node.score) {
    const isChosen = stage !== 'filter' && node.name === chart.chosen && !target
    const outcome = isAdmission(chart) ? 'jar.admitted' : 'jar.pinned'
    const texts = target && stage !== 'filter' ? [t(outcome)] : describeFit(t, chart, node)
    return { kind: isChosen ? 'chosen' : 'passed', texts }
  }

  return describeScore(t, chart, node, drawnResource)
}

/** No filter runs on it, but a DaemonSet's controller may have left it out. */
export function describeUntargeted(t: Translate, node: CandidateNode): JarVerdict | undefined {
  if (!node.isIneligible) return undefined

  const lacksLabels = node.requiredLabels?.isMatch === false
  return { kind: 'failed', texts: lacksLabels ? describeRequiredLabels(t, node, false) : [t('jar.tainted')] }
}

function describeScore(t: Translate, chart: SchedulingChart, node: CandidateNode, drawn?: string): JarVerdict {
  if (chart.stage === 'score') {
    const isLeading = getPoints(node, RESOURCES_FIT) === getMaxPoints(chart.nodes, RESOURCES_FIT)
    return { kind: isLeading ? 'leading' : 'neutral', ...describeFreeShare(t, chart, node, drawn) }
  }

  if (chart.stage === 'preferred') {
    const isMatch = getPoints(node, NODE_AFFINITY) > 0
    const texts = [...listDecidingLabels(t, node.preferredLabels), t(isMatch ? 'jar.matches' : 'jar.no-match')]
    return { kind: isMatch ? 'passed' : 'neutral', texts }
  }

  if (node.name === chart.chosen) return { kind: 'chosen', ...describeWinner(t, chart, drawn) }

  const rival = describeRival(t, chart, node, drawn)
  if (!rival.figure || !drawn || chart.stage === 'total') return { kind: 'neutral', ...rival }

  // The share counts the pod, which this jar no longer shows.
  const texts = [chart.pod.name, t('jar.the-pod')].map(pod => t('jar.with', { share: rival.texts[0]!, pod }))
  return { kind: 'neutral', figure: rival.figure, texts }
}

/** Who must leave the nominated node, and why the others weren't chosen. */
function describePreemption(
  t: Translate,
  chart: SchedulingChart,
  node: CandidateNode,
  rejection: string[],
): JarVerdict {
  if (node.victims) {
    const { kind, names } = node.victims
    const lists = kind === 'named' ? listNameTexts(names.split(', ')) : [t('victims', { kind, names })]
    return {
      kind: 'chosen',
      texts: [...lists, t('victims', { kind: 'unnamed', names })].map(pods => t('jar.preempts', { pods })),
    }
  }

  const priority = getVictimPriority(node)
  if (priority !== undefined) return { kind: 'failed', texts: [t('jar.would-preempt', { priority }), ...rejection] }

  const explain = (reason: string) => [t('jar.none-lower', { reason }), `${reason}, ${t('none-lower')}`]
  const explained = hasNoLowerPriority(chart, node) ? rejection.flatMap(explain) : []
  return { kind: 'failed', texts: [...explained, ...rejection] }
}

/** Whether the node is full of pods that this one may not preempt. */
export function hasNoLowerPriority({ pod }: SchedulingChart, node: CandidateNode): boolean {
  const priorities = node.occupants?.map(({ priority }) => priority) ?? []
  const isFull = getRejection(node)?.plugin === RESOURCES_FIT && priorities.length > 0

  return isFull && Math.min(...priorities) >= (pod.priority ?? 0)
}
