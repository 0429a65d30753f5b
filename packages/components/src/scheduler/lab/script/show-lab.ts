/** Turns a recorded lab into frames: one for each change, and one for each decision that follows it. */
import type { Node } from '#cluster/objects'
import type { ClusterState } from '#live/records'
import type { CandidateNode, SchedulingChart, SchedulingLabChart, Text } from '#scenes/frames'
import type { Show, Warn } from '#scenes/input'
import type { Obstacle } from './find-obstacles.ts'
import type { ObservedPod } from './lab-pods.ts'
import type { PodChanges } from './list-pod-changes.ts'
import type { Narration } from './narrate-lab.ts'
import type { LabDecision, PlannedChange } from './plan-steps.ts'
import type { PodList } from './pod-list.ts'
import type { RecordedLab } from './record-lab.ts'
import { formatOutput } from '#live/records'
import { NODE_UNSCHEDULABLE } from '../../script/scheduler-filters.ts'
import { NODE_AFFINITY, TAINT_TOLERATION } from '../../script/scheduler-plugins.ts'
import { findNode } from './compare-nodes.ts'
import { createNodeView, describeNodes } from './describe-nodes.ts'
import { explainLabDecision, explainOnlyFit, findPinnedNode } from './explain-lab-decision.ts'
import { findPod, sortByName } from './lab-pods.ts'
import { listPodChanges } from './list-pod-changes.ts'
import { narrateChange, narrateOutcome } from './narrate-lab.ts'
import { describeAttempt, planSteps } from './plan-steps.ts'
import {
  explainFailure,
  forgetDeletedPods,
  removeMissingPods,
  showDecision,
  showDeparture,
  updatePod,
} from './pod-list.ts'

interface StepBuilder extends Narration {
  list: PodList
  ignored: string[]
  show: Show
}

/** These read only the node, and not its pods. */
const NODE_FILTERS = [NODE_UNSCHEDULABLE, TAINT_TOLERATION, NODE_AFFINITY]

/** What a command clears or leaves stuck shows in its last step, but a drain is blocked from its first. */
function selectObstacles({ changes }: StepBuilder, change: PlannedChange, isOutcome: boolean): Obstacle[] {
  if (isOutcome) return change.obstacles

  const hasLostPods = change.before.pods.some(pod => !findPod(change.after.pods, pod))
  const source = hasLostPods || change.refused.length > 0 ? change : changes.at(-2)
  return source?.obstacles.filter(({ kind }) => kind === 'budget') ?? []
}

function describeOutput({ names }: StepBuilder, { record, line }: PlannedChange): SchedulingLabChart['output'] {
  const { output } = record.shown
  if (!output || output.isConfirmation || !line) return undefined

  const generated = [...names.pods.values()].filter(({ isGenerated }) => isGenerated)
  const { lines } = formatOutput(output, new Map(generated.map(({ name, numbered }) => [name, numbered])))
  return { lines, isError: output.isError }
}

function addStep(
  builder: StepBuilder,
  text: Text,
  state: ClusterState,
  details: Pick<SchedulingLabChart, 'isOutcome' | 'decision' | 'winnerNote' | 'lastFailure'>,
): void {
  const { list, ignored, changes, show } = builder
  const change = changes.at(-1)!
  const nodes = describeNodes(changes, selectObstacles(builder, change, details.isOutcome), list.view, state)

  const chart: SchedulingLabChart = {
    type: 'scheduling-lab',
    command: change.line,
    output: describeOutput(builder, change),
    nodes,
    hiddenNodeCount: change.after.nodes.filter(({ metadata }) => !list.view.drawn.includes(metadata.name!)).length,
    pods: [...list.pods.values()],
    rejections: list.rejections,
    resource: list.view.resource,
    unit: list.view.unit,
    ignored,
    ...details,
  }
  show(details.decision ? 'decision' : 'change', { text }, { chart })
}

function addChangeStep(builder: StepBuilder, change: PlannedChange, pods: PodChanges): void {
  const { list } = builder
  const isOutcome = change.decisions.length === 0

  for (const pod of pods.created) {
    const isScheduled = change.attempts.some(({ subject }) => subject.uid === pod.uid)
    updatePod(list, { ...pod, nodeName: isScheduled ? undefined : pod.nodeName })
  }
  for (const pod of pods.ungated) updatePod(list, pod, { note: undefined })
  for (const departure of pods.departures.filter(({ isImmediate }) => isImmediate || isOutcome))
    showDeparture(list, departure)
  if (isOutcome) finishChange(list, change, pods)

  const lastFailure = isOutcome ? recallFailure(builder, change) : undefined
  const state = isOutcome ? change.record.states.at(-1)! : pods.reaction
  addStep(builder, narrateChange(builder, pods), state, { isOutcome, lastFailure })
}

/** Brings the list up to the end of a change. */
function finishChange(list: PodList, { after }: PlannedChange, { departures }: PodChanges): void {
  for (const departure of departures) showDeparture(list, departure)
  for (const pod of after.pods) updatePod(list, pod)
  removeMissingPods(list, after.pods)
}

/**
 * A DaemonSet's pod is checked against one node only, so the others have no verdict. Neither has a node that has changed
 * since the cycle, as when one command changes several nodes.
 */
function toChart(decision: Pick<LabDecision, 'attempt' | 'chart'>, { after }: PlannedChange): SchedulingChart {
  const pinned = findPinnedNode(decision)
  const readRules = (nodes: readonly Node[], name: string) => {
    const { metadata, spec } = findNode(nodes, name) ?? {}
    return JSON.stringify([metadata?.labels, spec?.unschedulable, spec?.taints])
  }
  const isStale = ({ name, rejection }: CandidateNode) =>
    NODE_FILTERS.includes(rejection?.plugin ?? '') &&
    readRules(decision.attempt.nodes, name) !== readRules(after.nodes, name)

  const nodes = decision.chart.nodes.map(node =>
    (pinned && node.name !== pinned) || isStale(node) ? { ...node, rejection: undefined } : node,
  )
  return { ...decision.chart, nodes, stage: 'next' }
}

/** The scheduler retries a pod only if that might help, so a verdict is dropped once what it read has changed. */
function recallFailure({ changes, list }: StepBuilder, change: PlannedChange): SchedulingChart | undefined {
  const { pods } = change.after
  const isWaiting = (subject: ObservedPod) => pods.some(({ uid, nodeName }) => uid === subject.uid && !nodeName)
  const attempt = changes.flatMap(({ attempts }) => attempts).findLast(({ subject }) => isWaiting(subject))
  if (!attempt) return undefined

  const listUids = (all: readonly ObservedPod[], node: string) =>
    all.flatMap(pod => (pod.nodeName === node ? pod.uid : [])).join()
  const isStale = ({ name, rejection }: CandidateNode) =>
    !NODE_FILTERS.includes(rejection?.plugin ?? '') && listUids(attempt.pods, name) !== listUids(pods, name)

  const chart = toChart({ attempt, chart: describeAttempt(attempt, change, list.view.drawn) }, change)
  return { ...chart, nodes: chart.nodes.map(node => (isStale(node) ? { ...node, rejection: undefined } : node)) }
}

/** Lists the pods that have a part in the verdict on their node. Any other that leaves can be shown as gone. */
function listRelevantPods({ attempt, chart }: LabDecision): ObservedPod[] {
  const closed = chart.nodes.filter(({ rejection }) => rejection && NODE_FILTERS.includes(rejection.plugin))
  return attempt.pods.filter(({ nodeName }) => !closed.some(({ name }) => name === nodeName))
}

function addDecisionSteps(builder: StepBuilder, change: PlannedChange, pods: PodChanges): void {
  const { list } = builder
  const outcome = change.decisions.findLast(({ hasStep }) => hasStep)

  for (const planned of change.decisions) {
    const decision = { ...planned, chart: describeAttempt(planned.attempt, change, list.view.drawn) }
    showDecision(list, decision, pods.departures)
    if (!planned.hasStep) continue

    const isOutcome = planned === outcome
    const subjects = [planned.attempt.subject, ...planned.alike]
    // The pods that leave after the last decision have no step of their own.
    const late = isOutcome ? pods.departures.filter(departure => !findPod(subjects, departure)) : []
    for (const departure of late) showDeparture(list, departure)
    if (isOutcome) removeMissingPods(list, [...listRelevantPods(decision), ...change.after.pods])

    const { caption, params } = explainLabDecision(decision, pods.replaced.get(planned.attempt.subject.uid))
    const sentence = { key: `decision.${caption}`, params }
    const text = isOutcome ? narrateOutcome(builder, pods, sentence) : sentence
    const state = change.record.states.findLast(({ time }) => isOutcome || time <= planned.attempt.time)!
    addStep(builder, text, state, {
      isOutcome,
      decision: toChart(decision, change),
      winnerNote: explainOnlyFit({ caption, params }),
    })
  }
}

/** The pods that `pods` leaves Pending start with their reason. */
function listExistingPods(list: PodList, setup: PlannedChange): void {
  for (const pod of sortByName(setup.after.pods)) {
    const decision = setup.decisions.findLast(({ attempt }) => attempt.subject.uid === pod.uid)
    updatePod(list, pod, decision && !pod.nodeName ? explainFailure(list, decision) : {})
  }
}

export function showLab(lab: RecordedLab, show: Show, warn: Warn): void {
  for (const [path, message] of lab.warnings) warn(path, message)

  const plan = planSteps(lab, warn)
  const list: PodList = { view: createNodeView(plan), getVersion: plan.getVersion, pods: new Map(), rejections: [] }
  const ignored = [...new Set(lab.warnings.flatMap(([, , name]) => name ?? []))]
  const builder: StepBuilder = {
    list,
    ignored,
    changes: [plan.setup],
    names: lab.names,
    getVersion: plan.getVersion,
    show,
  }
  listExistingPods(list, plan.setup)

  for (const change of plan.changes) {
    const pods = listPodChanges(change)
    builder.changes.push(change)

    addChangeStep(builder, change, pods)
    addDecisionSteps(builder, change, pods)
    finishChange(list, change, pods)
    forgetDeletedPods(list)
  }
}
