/** Chooses the steps and captions that explain a recorded scheduling decision. */
import type { Phrase, SchedulingChart } from '#scenes/frames'
import type { Snapshot } from '#scenes/script'
import type { DecisionChart } from './describe-decision.ts'
import type { RecordedPod } from './record-scheduling.ts'
import { applyPreemption, describeRecord } from './describe-decision.ts'
import { selectMainResource } from './describe-resources.ts'
import { explainBinding } from './explain-binding.ts'
import { explainRejections, explainVerdicts } from './explain-rejections.ts'
import {
  describePreemption,
  describeSpreading,
  describeUnmetPreference,
  describeVictims,
  describeWin,
  getNodeName,
} from './explain-win.ts'
import { findRejectionCause, getTargetLabel, getUncutName, isAdmission } from './scheduler-filters.ts'
import {
  getChosenNode,
  getMaxPoints,
  isBrief,
  isEqualOnAllNodes,
  listFeasibleNodes,
  listLeaders,
  NODE_AFFINITY,
  RESOURCES_FIT,
} from './scheduler-plugins.ts'

/** What one click shows. */
export interface Step {
  /** A key below `scenes.scheduler-decision.captions` in the locale files. */
  caption: string
  params?: Phrase['params']
  chart: SchedulingChart
  snapshot: Snapshot
}

type Caption = Pick<Step, 'caption' | 'params'>

/** How many reasons fit in a caption. One that also states the pod's outcome has room for fewer. */
const FILTER_REASONS = 3
const OUTCOME_REASONS = 2

/**
 * Every phase of the first pod's decision. Without `points`, the totals appear only if they are needed. With `summarizes`,
 * the last caption says why the node won, instead of what a binding is.
 */
export function explainFirstPod(record: RecordedPod, points = true, brief = false, summarizes = false): Step[] {
  const chart = describeRecord(record, brief)
  if (isAdmission(chart)) return explainAdmission(record, chart)
  if (record.daemonSet) return explainDaemonPod(record, chart, summarizes)

  const scoring = record.decision.scoringSkipped ? [] : explainScores(record, chart, points)

  return [
    explainPending(record, chart),
    ...explainFilters(record, chart),
    ...scoring,
    ...explainOutcome(record, scoring.at(-1)?.chart ?? chart, summarizes),
  ]
}

function explainAdmission(record: RecordedPod, chart: DecisionChart): Step[] {
  const params = { node: getTargetLabel(chart) }
  const node = chart.nodes.find(({ name }) => name === chart.target!.node)
  if (!node) return [createDecidingStep(record, { caption: 'no-such-node', params }, { ...chart, stage: 'pending' })]

  const effect = node.taint?.outcome === 'unchecked' ? node.taint.effect! : 'none'
  return [
    createDecidingStep(record, { caption: 'node-name', params }, { ...chart, stage: 'pending' }),
    createDecidingStep(record, { caption: 'admission', params: { ...params, effect } }, { ...chart, stage: 'filter' }),
    explainKubeletVerdict(record, { ...chart, stage: record.nodeName ? 'bind' : 'unschedulable' }),
  ]
}

function explainKubeletVerdict(record: RecordedPod, chart: SchedulingChart): Step {
  const params = { node: getTargetLabel(chart), reason: record.failureReason ?? '' }
  if (record.needsEviction) return createDecidingStep(record, { caption: 'needs-eviction', params }, chart)

  const pod = { ...chart.pod, phase: record.nodeName ? 'Running' : 'Failed' }

  return createDecidingStep(
    record,
    { caption: record.nodeName ? 'admitted' : 'not-admitted', params },
    { ...chart, pod, failure: record.decision.message },
  )
}

function explainDaemonPod(record: RecordedPod, chart: DecisionChart, summarizes: boolean): Step[] {
  const params = { node: getTargetLabel(chart), ...explainRejections(chart, OUTCOME_REASONS) }

  return [
    { caption: 'daemon', params, chart: { ...chart, stage: 'pending' }, snapshot: record.notified },
    createDecidingStep(record, { caption: 'daemon-filter', params }, { ...chart, stage: 'filter' }),
    ...explainOutcome(record, chart, summarizes),
  ]
}

/** One step for each further replica. Those that stay Pending at the end share one, unless each has its own node. */
export function explainFurtherReplicas(records: readonly RecordedPod[], brief = false): Step[] {
  const shownCount = records[0]?.target ? records.length : records.findLastIndex(record => record.nodeName) + 2

  return records.slice(0, shownCount).map((record, index) => {
    const described = describeRecord(record, brief)
    if (isAdmission(described)) return explainKubeletVerdict(record, { ...described, stage: 'next' })

    const chart = record.preemption ? applyPreemption(described, record.preemption) : described
    const others = index === shownCount - 1 ? records.length - shownCount : 0
    const pending = { caption: 'next-pending', params: { others, ...explainRejections(chart, OUTCOME_REASONS) } }
    const caption = record.nodeName ? explainReplica(chart) : pending
    const failure = record.nodeName ? undefined : record.decision.message

    return { ...caption, chart: { ...chart, stage: 'next', failure }, snapshot: record.written }
  })
}

/** The scheduler filters and scores in memory, so it sends no message. */
function createDecidingStep({ notified }: RecordedPod, caption: Caption, chart: SchedulingChart): Step {
  return { ...caption, chart, snapshot: { ...notified, messages: [] } }
}

function explainPending({ decision, notified }: RecordedPod, chart: DecisionChart): Step {
  const requested = chart.nodes[0]!.resources!.filter(({ name, request }) => name !== 'pods' && request > 0)
  const main = requested.find(({ name }) => name === selectMainResource(decision)) ?? requested[0]
  const { name = 'none', unit = 'cpu', request: count = 0 } = main ?? {}
  const quantity = { key: 'scene.chart.quantity', params: { unit, count } }
  const resource = name.replace('ephemeral-', '')
  const rule = findWrittenRule(chart)

  return {
    caption: 'pending',
    params: { resource, quantity, cpu: chart.pod.cpu, outcome: rule ? 'rule' : '', rule: rule ?? '' },
    chart: { ...chart, stage: 'pending' },
    snapshot: notified,
  }
}

/** The field that the author most likely wants to teach. */
function findWrittenRule({ pod, podRules = [] }: DecisionChart): string | undefined {
  const podRule = podRules.find(({ kind }) => kind !== 'refusal')
  if (podRule) return podRule.kind === 'spread' ? 'topologySpreadConstraints' : podRule.kind

  const source = pod.labelRules?.[0]?.source
  return source && (source === 'nodeSelector' ? source : 'nodeAffinity')
}

function explainFilters(record: RecordedPod, chart: DecisionChart): Step[] {
  const count = chart.nodes.filter(node => node.rejection).length
  const params = { count, ...explainVerdicts(chart, FILTER_REASONS) }

  return [
    ...explainLabels(record, chart, 'required'),
    createDecidingStep(record, { caption: 'filter', params }, { ...chart, stage: 'filter' }),
  ]
}

function explainLabels(record: RecordedPod, chart: DecisionChart, stage: 'required' | 'preferred'): Step[] {
  const nodes = stage === 'required' ? chart.nodes : listFeasibleNodes(chart.nodes)
  const compared = nodes.flatMap(node => node[`${stage}Labels`] ?? [])
  if (compared.length === 0) return []

  const count = compared.filter(node => node.isMatch).length
  const best = getMaxPoints(chart.nodes, NODE_AFFINITY)
  const isEqual = stage === 'preferred' && count > 0 && isEqualOnAllNodes(chart.nodes, NODE_AFFINITY)
  const params = { count, best, outcome: isEqual ? 'equal' : 'different' }

  return [createDecidingStep(record, { caption: stage, params }, { ...chart, stage })]
}

function explainScores(record: RecordedPod, chart: DecisionChart, points: boolean): Step[] {
  const plugins = chart.plugins.filter(({ name }) => name === RESOURCES_FIT)
  const leaders = listLeaders(chart.nodes, plugins)
  const preferences = explainLabels(record, chart, 'preferred')

  const isTied = record.decision.best.length > 1
  const isExplained = !isTied && preferences.length === 0 && leaders.length === 1 && leaders[0]!.name === chart.chosen
  const hasTotals = points || !isExplained

  // If no other score follows, the mean is left for the next step.
  const defersMean = hasTotals && chart.decidingPlugins?.every(({ name }) => name === RESOURCES_FIT)
  const params = { node: getNodeName(leaders[0]!), outcome: defersMean ? 'open' : '' }
  const freeShares = createDecidingStep(
    record,
    { caption: leaders.length > 1 ? 'free-tied' : 'free', params },
    { ...chart, stage: 'score', plugins, decidingPlugins: chart.decidingPlugins && plugins },
  )
  if (!hasTotals) return [freeShares]

  const winCaption = preferences.length > 0 ? 'weighted' : 'total'
  const totals = explainUnmetPreference(chart) ?? { caption: isTied ? 'tied' : winCaption, params: describeWin(chart) }
  return [freeShares, ...preferences, createDecidingStep(record, totals, { ...chart, stage: 'total' })]
}

function explainOutcome(record: RecordedPod, chart: DecisionChart, summarizes: boolean): Step[] {
  const { decision, preemption, nodeName, written } = record
  if (!nodeName) {
    return [
      {
        caption: 'nothing-fits',
        params: explainRejections(chart, OUTCOME_REASONS),
        chart: { ...chart, stage: 'unschedulable', failure: decision.message! },
        snapshot: written,
      },
    ]
  }

  const finalChart = preemption ? applyPreemption(chart, preemption) : chart
  const node = getUncutName(getChosenNode(finalChart))
  const summary = summarizes ? explainBinding(finalChart) : ''
  const binding: Step = {
    caption: 'bound',
    params: { node, outcome: summary && 'explained', summary },
    chart: { ...finalChart, stage: 'bind' },
    snapshot: written,
  }
  if (!preemption) return [binding]

  const params = { node, ...describePreemption(finalChart) }
  return [
    { caption: 'preempt', params, chart: { ...finalChart, stage: 'preempt' }, snapshot: preemption.evicted },
    binding,
  ]
}

function explainReplica(chart: DecisionChart): Caption {
  const winner = getChosenNode(chart)
  const node = getUncutName(winner)
  if (winner.victims) return { caption: 'next-preempt', params: { node, victims: describeVictims(winner.victims) } }
  if (chart.target) return { caption: 'next-daemon', params: { node } }
  if (chart.plugins.length === 0)
    return { caption: 'next-only', params: { node, ...explainRejections(chart, OUTCOME_REASONS) } }

  const despite = explainUnmetPreference(chart)
  if (despite) return despite

  // The rule that the author wrote says more than the score that chose among the remaining nodes.
  if (isBrief(chart) && chart.nodes.some(node => findRejectionCause(chart, node)?.rule))
    return { caption: 'next-only', params: { node, ...explainRejections(chart, OUTCOME_REASONS) } }

  const spreading = describeSpreading(chart)
  return spreading ? { caption: 'spread', params: spreading } : { caption: 'next', params: describeWin(chart) }
}

function explainUnmetPreference(chart: DecisionChart): Caption | undefined {
  const params = describeUnmetPreference(chart)
  return params && { caption: 'only-preferred', params }
}
