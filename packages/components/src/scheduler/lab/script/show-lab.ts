/** Turns a recorded lab into frames: one for each change, and one for each decision that follows it. */
import type { Phrase, SchedulingChart, SchedulingLabChart, Text } from '#scenes/frames'
import type { Show, Warn } from '#scenes/input'
import type { NodeView } from './describe-nodes.ts'
import type { PodChanges } from './list-pod-changes.ts'
import type { Caption } from './phrases.ts'
import type { LabDecision, PlannedChange } from './plan-steps.ts'
import type { PodList } from './pod-list.ts'
import type { RecordedLab } from './record-lab.ts'
import { createNodeView, describeNodes } from './describe-nodes.ts'
import { explainChange, explainWaiting } from './explain-change.ts'
import { explainLabDecision, findPinnedNode, recallMainDecision } from './explain-lab-decision.ts'
import { findPod, listPodChanges } from './list-pod-changes.ts'
import { createPhrase, joinSentences } from './phrases.ts'
import { describeAttempt, planSteps } from './plan-steps.ts'
import { listPods, removeMissingPods, showDecision, showDeparture, updatePod } from './pod-list.ts'

interface Step extends Caption {
  chart: SchedulingLabChart
}

interface StepBuilder {
  view: NodeView
  list: PodList
  ignored: string[]
  steps: Step[]
}

function addStep(
  builder: StepBuilder,
  change: PlannedChange,
  caption: Caption,
  details: Pick<SchedulingLabChart, 'isOutcome' | 'decision'>,
): void {
  const { view, list, ignored, steps } = builder
  const pods = listPods(list)
  const nodes = describeNodes(change, pods, view)

  steps.push({
    ...caption,
    chart: {
      type: 'scheduling-lab',
      command: change.command?.line,
      nodes,
      hiddenNodeCount: change.after.nodes.length - nodes.length,
      pods,
      unit: view.unit,
      isScaled: view.isScaled,
      ignored,
      ...details,
    },
  })
}

function addChangeStep(builder: StepBuilder, change: PlannedChange, pods: PodChanges): void {
  const { list, steps } = builder
  const changedAt = steps.length
  const isOutcome = change.decisions.length === 0

  for (const pod of pods.created) {
    const isScheduled = change.attempts.some(({ subject }) => subject.uid === pod.uid)
    const note = pod.nodeName && !isScheduled ? createPhrase('note.node-name') : undefined
    updatePod(list, { ...pod, nodeName: isScheduled ? undefined : pod.nodeName }, { note, changedAt })
  }
  for (const departure of pods.departures.filter(({ isImmediate }) => isImmediate || isOutcome))
    showDeparture(list, departure, changedAt)

  for (const pod of pods.staying) updatePod(list, pod, { note: createPhrase(`note.stays.${pod.reason}`), changedAt })

  addStep(builder, change, { caption: 'change', params: { text: explainChange(change, pods) } }, { isOutcome })
}

/** A DaemonSet's pod is checked against one node only, so the others have no verdict. */
function toChart(decision: LabDecision): SchedulingChart {
  const pinned = findPinnedNode(decision)
  const nodes = decision.chart.nodes.map(node =>
    pinned && node.name !== pinned ? { ...node, rejection: undefined } : node,
  )
  return { ...decision.chart, nodes, stage: 'next' }
}

/** The PDF prints only a command's last step, so its caption adds what the earlier ones would have said. */
function explainOutcome(change: PlannedChange, last: LabDecision, sentence: Phrase): Text {
  const main = recallMainDecision(change.decisions, last)
  if (!main) return joinSentences([sentence, ...explainWaiting(change, [last.attempt.subject, ...last.alike])])

  // The card says which pod it replaces.
  return joinSentences([main, { ...sentence, params: { ...sentence.params, subject: sentence.params!.pod! } }])
}

function addDecisionSteps(builder: StepBuilder, change: PlannedChange, pods: PodChanges): void {
  const { list, steps, view } = builder
  const outcome = change.decisions.findLast(({ hasStep }) => hasStep)

  const applyDecision = (planned: LabDecision) => {
    const decision = { ...planned, chart: describeAttempt(planned.attempt, change, view.drawn) }
    const { note, ...caption } = explainLabDecision(decision, pods.replaced.get(decision.attempt.subject.uid))
    const changedAt = planned.hasStep ? steps.length : steps.length - 1

    showDecision(list, decision, pods.departures, { note, changedAt })
    for (const pod of decision.alike)
      updatePod(list, pod, { state: 'pending', node: undefined, note, hasFailed: true, changedAt })
    return { caption, chart: toChart(decision) }
  }

  for (const planned of change.decisions) {
    const { caption, chart } = applyDecision(planned)
    if (!planned.hasStep) continue

    const isOutcome = planned === outcome
    const subjects = [planned.attempt.subject, ...planned.alike]
    // The pods that leave after the last decision have no step of their own.
    const late = isOutcome ? pods.departures.filter(departure => !findPod(subjects, departure)) : []
    for (const departure of late) showDeparture(list, departure, steps.length)

    const sentence = createPhrase(`decision.${caption.caption}`, caption.params)
    const text = isOutcome ? explainOutcome(change, planned, sentence) : sentence
    addStep(builder, change, { caption: 'decision', params: { text } }, { isOutcome, decision: chart })
  }
}

/** The pods that `pods` leaves Pending start with their reason. */
function listExistingPods(list: PodList, setup: PlannedChange): void {
  for (const pod of setup.after.pods.toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }))) {
    const decision = setup.decisions.findLast(({ attempt }) => attempt.subject.uid === pod.uid)
    updatePod(list, pod, decision && !pod.nodeName ? { note: explainLabDecision(decision).note, hasFailed: true } : {})
  }
}

export function showLab(lab: RecordedLab, show: Show, warn: Warn): void {
  for (const [path, message] of lab.warnings) warn(path, message)

  const plan = planSteps(lab, warn)
  const view = createNodeView(plan)
  const list: PodList = { view, entries: new Map() }
  const ignored = [...new Set(lab.warnings.flatMap(([, , name]) => name ?? []))]
  const builder: StepBuilder = { view, list, ignored, steps: [] }
  listExistingPods(list, plan.setup)

  for (const change of plan.changes) {
    const pods = listPodChanges(change)
    addChangeStep(builder, change, pods)
    addDecisionSteps(builder, change, pods)

    for (const departure of pods.departures) showDeparture(list, departure, builder.steps.length - 1)
    for (const pod of change.after.pods) updatePod(list, pod)
    removeMissingPods(list, change.after.pods)
  }

  for (const { caption, params, chart } of builder.steps) show(caption, params, { chart })
}
