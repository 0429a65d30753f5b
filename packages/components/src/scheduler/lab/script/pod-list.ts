/** Follows each pod through a lab's steps. A step changes only the pods that it is about. */
import type { LabPod, SchedulingChart } from '#scenes/frames'
import type { NodeView } from './describe-nodes.ts'
import type { ObservedPod } from './lab-pods.ts'
import type { Departure } from './list-pod-changes.ts'
import type { GetVersion } from './number-versions.ts'
import type { LabDecision } from './plan-steps.ts'
import { getPodAmount } from './describe-nodes.ts'
import { explainLabDecision, selectLastRejection } from './explain-lab-decision.ts'
import { findPod, isGated } from './lab-pods.ts'
import { EVICTIONS } from './list-pod-changes.ts'

export interface PodList {
  view: NodeView
  getVersion: GetVersion
  /** By UID, in the order in which they came to their nodes. */
  pods: Map<string, LabPod>
  rejections: SchedulingChart[]
}

/** Why the scheduler doesn't look at a pod. */
function explainUnscheduled({ pod, nodeName }: ObservedPod): LabPod['note'] {
  if (isGated(pod)) return { key: 'note.gated' }
  return nodeName || pod.spec.schedulerName === 'default-scheduler' ? undefined : { key: 'note.other-scheduler' }
}

export function updatePod(list: PodList, observed: ObservedPod, changes: Partial<LabPod> = {}): void {
  const { uid: id, name, nodeName: node, pod } = observed
  const known = list.pods.get(id) ?? {
    id,
    name,
    state: node ? 'bound' : 'pending',
    node,
    amount: getPodAmount(pod, list.view),
    note: explainUnscheduled(observed),
    ...list.getVersion(observed),
  }

  list.pods.set(id, { ...known, ...changes })
}

export function showDeparture(list: PodList, departure: Departure): void {
  const { cause, nodeName: node, uid } = departure
  if (list.pods.get(uid)?.departure) return

  const isGone = !node || cause === 'completed' || cause === 'failed'
  const state = isGone ? 'gone' : 'terminating'
  updatePod(list, departure, { state, node, departure: cause, note: undefined, rejection: undefined })
}

/** A pod that is no longer among `present` frees its node's resources. */
export function removeMissingPods({ pods }: PodList, present: readonly ObservedPod[]): void {
  for (const [id, pod] of pods) {
    if (pod.state === 'terminating' && !present.some(({ uid }) => uid === id)) pods.set(id, { ...pod, state: 'gone' })
  }
}

/** An evicted pod leaves an outline for the rest of the lab, and any other until the next command. */
export function forgetDeletedPods({ pods }: PodList): void {
  for (const [id, { state, departure }] of pods) {
    if (state === 'gone' && !EVICTIONS.includes(departure)) pods.delete(id)
  }
}

export function explainFailure({ rejections }: PodList, decision: LabDecision): Pick<LabPod, 'note' | 'rejection'> {
  if (decision.attempt.victims.length > 0)
    return { note: { key: 'note.preempts', params: explainLabDecision(decision).params }, rejection: undefined }

  // Replicas share one, which keeps the frames small.
  const rejection = selectLastRejection(decision)
  if (JSON.stringify(rejection) !== JSON.stringify(rejections.at(-1))) rejections.push(rejection)
  return { note: undefined, rejection: rejections.length - 1 }
}

/** Brings the list up to the scheduler's view in that cycle, so that the jars hold what it counted. */
export function showDecision(list: PodList, decision: LabDecision, departures: readonly Departure[]): void {
  const { pods, victims, subject } = decision.attempt
  const hasStartedToLeave = (departure: Departure) => {
    const seen = findPod(pods, departure)
    return seen ? seen.pod.metadata.deletionTimestamp || findPod(victims, seen) : list.pods.has(departure.uid)
  }

  for (const departure of departures.filter(hasStartedToLeave)) showDeparture(list, departure)
  removeMissingPods(list, pods)

  const node = decision.attempt.decision.chosen
  if (node) {
    list.pods.delete(subject.uid)
    updatePod(list, { ...subject, nodeName: node })
    return
  }

  const reason = explainFailure(list, decision)
  for (const pod of [subject, ...decision.alike]) updatePod(list, pod, { state: 'pending', node: undefined, ...reason })
}
