/** Finds the pods that a change creates and removes, in the record's facts. */
import type { ClusterState, Fact } from '#live/records'
import type { LabPod } from '#scenes/frames'
import type { ObservedPod } from './lab-pods.ts'
import type { RecordedChange } from './record-lab.ts'
import { findController, findPod, getWorkloadId, isGated } from './lab-pods.ts'

export interface Departure extends ObservedPod {
  cause: NonNullable<LabPod['departure']>
  /** Whether it is the command's immediate effect. */
  isImmediate: boolean
}

export interface PodChanges {
  /** The state in the command's first step: the controllers have reacted, but the scheduler hasn't. */
  reaction: ClusterState
  /** Those that exist by then. */
  created: ObservedPod[]
  /** Those that have lost their last scheduling gate. */
  ungated: ObservedPod[]
  departures: Departure[]
  /** The name of the pod that each new one replaces, by UID. */
  replaced: Map<string, string>
}

export const EVICTIONS: readonly LabPod['departure'][] = ['drained', 'preempted', 'tainted']

/** A change that comes later has waited for something, such as a toleration to run out. */
const REACTION_MS = 2_000

function findReaction({ record: { states, facts } }: RecordedChange): ClusterState {
  const isDecision = ({ type, write }: Fact) => write?.by === 'kube-scheduler' && type !== 'pod-pending'
  const decision = facts.find(isDecision)?.time ?? Infinity
  const end = Math.min(decision, (facts[0] ?? states[0]).time + REACTION_MS)

  return states.findLast(({ time }) => time < end) ?? states[0]
}

function findCause({ type, write }: Fact): Departure['cause'] | undefined {
  if (type === 'pod-completed') return 'completed'
  if (type === 'pod-failed') return 'failed'
  if (type !== 'pod-terminating') return undefined

  if (write?.by === 'kube-scheduler') return 'preempted'
  if (write?.by === 'taint-eviction-controller') return 'tainted'
  return write?.resource === 'pods/eviction' ? 'drained' : 'deleted'
}

function listDepartures(change: RecordedChange, known: readonly ObservedPod[], reaction: ClusterState): Departure[] {
  const facts = change.record.facts.filter(findCause)

  return known.flatMap(pod => {
    const fact = facts.find(({ id }) => id === pod.uid)
    return fact ? { ...pod, cause: findCause(fact)!, isImmediate: fact.time <= reaction.time } : []
  })
}

/** A workload replaces its pods in the order in which they leave. A StatefulSet's keep their names. */
function matchReplacements(added: readonly ObservedPod[], departures: readonly Departure[]): Map<string, string> {
  const waiting = departures.filter(({ pod }) => findController(pod))
  const replaced = new Map<string, string>()

  for (const pod of added) {
    const isNamed = findController(pod.pod)?.kind === 'StatefulSet'
    const index = waiting.findIndex(
      old => old.uid !== pod.uid && getWorkloadId(old) === getWorkloadId(pod) && (!isNamed || old.name === pod.name),
    )
    if (index >= 0) replaced.set(pod.uid, waiting.splice(index, 1)[0]!.name)
  }
  return replaced
}

export function listPodChanges(change: RecordedChange): PodChanges {
  const { before, after, attempts } = change
  const reaction = findReaction(change)

  const all = [...after.pods, ...after.finished, ...attempts.map(({ subject }) => subject)]
  const earlier = [...before.pods, ...before.finished]
  const added = all.filter(pod => findPod(all, pod) === pod && !findPod(earlier, pod))
  const departures = listDepartures(change, [...before.pods, ...added], reaction).sort(
    (a, b) => Number(b.isImmediate) - Number(a.isImmediate),
  )

  const ungated = after.pods.filter(
    ({ uid, pod }) => !isGated(pod) && before.pods.some(old => old.uid === uid && isGated(old.pod)),
  )

  const created = added.filter(({ uid }) => reaction.pods[uid])
  return { reaction, created, ungated, departures, replaced: matchReplacements(added, departures) }
}
