/** Follows each pod through a lab's steps. A step changes only the pods that it is about. */
import type { LabPod, Text } from '#scenes/frames'
import type { NodeView } from './describe-nodes.ts'
import type { Departure } from './list-pod-changes.ts'
import type { ObservedPod } from './observe-scheduler.ts'
import type { LabDecision } from './plan-steps.ts'
import { dropHash } from '../../script/label-pods.ts'
import { getPodAmount } from './describe-nodes.ts'
import { findPod, getPodId } from './list-pod-changes.ts'
import { createPhrase } from './phrases.ts'

export interface PodList {
  view: NodeView
  /** By ID, in the order of their first appearance. */
  entries: Map<string, { uid: string; pod: LabPod }>
}

export function listPods({ entries }: PodList): LabPod[] {
  return [...entries.values()].map(({ pod }) => pod)
}

export function updatePod({ entries, view }: PodList, observed: ObservedPod, changes: Partial<LabPod> = {}): void {
  const id = getPodId(observed)
  const known = entries.get(id)
  const pod: LabPod =
    known?.uid === observed.uid
      ? known.pod
      : {
          id,
          name: observed.name,
          state: observed.nodeName ? 'bound' : 'pending',
          node: observed.nodeName,
          arrival: changes.changedAt ?? -1,
          amount: getPodAmount(observed.pod, view),
        }

  entries.set(id, { uid: observed.uid, pod: { ...pod, ...changes } })
}

/** Does nothing if the pod has already left, or a StatefulSet has replaced it. */
export function showDeparture(list: PodList, departure: Departure, changedAt: number): void {
  const known = list.entries.get(getPodId(departure))
  if (known && (known.uid !== departure.uid || ['terminating', 'gone'].includes(known.pod.state))) return

  const { cause, detail, nodeName } = departure
  const isGone = !nodeName || cause === 'completed' || cause === 'failed'
  const note = createPhrase(`note.left.${cause}`, { detail: dropHash(detail), node: nodeName ?? '' })
  updatePod(list, departure, { state: isGone ? 'gone' : 'terminating', note, hasFailed: cause === 'failed', changedAt })
}

/** A pod that is no longer among `present` frees its node's resources. */
export function removeMissingPods({ entries }: PodList, present: readonly ObservedPod[]): void {
  for (const entry of entries.values()) {
    if (entry.pod.state === 'terminating' && !present.some(({ uid }) => uid === entry.uid))
      entry.pod = { ...entry.pod, state: 'gone' }
  }
}

/** Brings the list up to the scheduler's view in that cycle, so that the jars hold what it counted. */
export function showDecision(
  list: PodList,
  { attempt }: LabDecision,
  departures: readonly Departure[],
  { note, changedAt }: { note: Text; changedAt: number },
): void {
  const { pods, victims, subject, decision } = attempt
  const hasStartedToLeave = (departure: Departure) => {
    const seen = findPod(pods, departure)
    const isListed = list.entries.get(getPodId(departure))?.uid === departure.uid
    return seen ? seen.pod.metadata.deletionTimestamp || findPod(victims, seen) : isListed && departure.nodeName
  }

  for (const departure of departures.filter(hasStartedToLeave)) showDeparture(list, departure, changedAt)
  removeMissingPods(list, pods)

  const node = decision.chosen
  const hasFailed = !node && victims.length === 0
  updatePod(list, subject, { state: node ? 'bound' : 'pending', node, note, hasFailed, changedAt, arrival: changedAt })
}
