/** Finds the pods that a change creates and removes, and why. */
import type { Node, Pod } from '#cluster/objects'
import type { LabPod } from '#scenes/frames'
import type { ObservedPod } from './observe-scheduler.ts'
import type { RecordedChange } from './record-lab.ts'
import { toleratesTaint } from '#cluster/scheduler'
import { compareNodes, findNode } from './compare-nodes.ts'
import { findController, isGated } from './name-pods.ts'

export interface Departure extends ObservedPod {
  cause: NonNullable<LabPod['departure']>
  /** The preempting pod, the seconds of a toleration, or the kubelet's reason. */
  detail: string
  /** Whether it is the command's immediate effect. */
  isImmediate: boolean
}

/** A pod that is still on its node after a drain or a NoExecute taint. */
interface StayingPod extends ObservedPod {
  reason: 'tolerant' | 'daemon'
}

export interface PodChanges {
  staying: StayingPod[]
  /** Those that the controllers create at once. */
  created: ObservedPod[]
  /** Those that have lost their last scheduling gate. */
  ungated: ObservedPod[]
  departures: Departure[]
  /** The name of the pod that each new one replaces, by UID. */
  replaced: Map<string, string>
}

export const EVICTIONS: readonly LabPod['departure'][] = ['drained', 'preempted', 'tainted', 'expired']

export function findPod<T extends ObservedPod>(pods: readonly T[], { uid }: ObservedPod): T | undefined {
  return pods.find(pod => pod.uid === uid)
}

/** How many seconds a pod may stay under its node's NoExecute taints. Infinity if none evicts it. */
export function findEvictionDelay({ spec }: Pod, nodes: readonly Node[]): number {
  const taints = findNode(nodes, spec.nodeName)?.spec?.taints ?? []
  const delays = taints
    .filter(({ effect }) => effect === 'NoExecute')
    .map(taint => spec.tolerations?.find(toleration => toleratesTaint(toleration, taint)))
    .map(toleration => (toleration ? (toleration.tolerationSeconds ?? Infinity) : 0))

  return Math.min(...delays)
}

function findCause(leaving: ObservedPod, change: RecordedChange): Pick<Departure, 'cause' | 'detail'> {
  const preemption = change.attempts.find(({ victims }) => findPod(victims, leaving))
  if (preemption) return { cause: 'preempted', detail: preemption.subject.name }

  const status = findPod(change.after.finished, leaving)?.pod.status
  if (status) return { cause: status.phase === 'Failed' ? 'failed' : 'completed', detail: status.reason ?? 'Error' }

  const delay = findEvictionDelay(leaving.pod, change.after.nodes)
  const verb = change.command?.verb
  if (verb === 'drain') return { cause: 'drained', detail: '' }
  if (delay === Infinity || verb === 'delete' || verb === 'scale') return { cause: 'deleted', detail: '' }
  return { cause: delay > 0 ? 'expired' : 'tainted', detail: String(delay) }
}

function listDepartures(change: RecordedChange, known: readonly ObservedPod[]): Departure[] {
  return known
    .filter(pod => !findPod(change.after.pods, pod))
    .map(pod => {
      const reason = findCause(pod, change)
      const early = findPod(change.reaction, pod)
      const hasLeft = !early || Boolean(early.pod.metadata.deletionTimestamp)
      const isScheduled = change.attempts.some(({ subject }) => subject.uid === pod.uid)
      return { ...pod, ...reason, isImmediate: hasLeft && !isScheduled && reason.cause !== 'preempted' }
    })
}

function listStayingPods({ command, before, after }: RecordedChange): StayingPod[] {
  const words = command?.verb === 'drain' ? command.line.split(/[\s/]/) : []
  const tainted = compareNodes(before.nodes, after.nodes).filter(
    ({ kind, effect }) => kind === 'tainted' && effect === 'NoExecute',
  )

  return after.pods
    .filter(pod => findPod(before.pods, pod)?.nodeName)
    .flatMap((pod): StayingPod[] => {
      if (tainted.some(({ node }) => node === pod.nodeName)) return [{ ...pod, reason: 'tolerant' }]
      const isSkipped = words.includes(pod.nodeName!) && findController(pod.pod)?.kind === 'DaemonSet'
      return isSkipped ? [{ ...pod, reason: 'daemon' }] : []
    })
}

/** The same for all pods of a workload, also across a Deployment's ReplicaSets. */
export function getWorkloadId({ pod }: ObservedPod): string | undefined {
  const controller = findController(pod)
  const hash = pod.metadata.labels?.['pod-template-hash']
  return controller && `${pod.metadata.namespace}/${controller.kind}/${controller.name.replace(`-${hash}`, '')}`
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
  const { before, after, reaction, attempts } = change
  const all = [...after.pods, ...after.finished, ...attempts.map(({ subject }) => subject)]
  const earlier = [...before.pods, ...before.finished]
  const added = all.filter((pod, index) => all.indexOf(findPod(all, pod)!) === index && !findPod(earlier, pod))
  const departures = listDepartures(change, [...before.pods, ...added]).sort(
    (a, b) => Number(b.isImmediate) - Number(a.isImmediate),
  )

  const replaced = matchReplacements(added, departures)

  // A StatefulSet's pod waits for its name to be free, and a victim's replacement for the preemption.
  const isImmediate = (pod: ObservedPod) =>
    findPod(reaction, pod) &&
    !before.pods.some(old => getPodId(old) === getPodId(pod)) &&
    !departures.some(({ name, cause }) => cause === 'preempted' && name === replaced.get(pod.uid))

  const ungated = after.pods.filter(
    ({ uid, pod }) => !isGated(pod) && before.pods.some(old => old.uid === uid && isGated(old.pod)),
  )

  return { created: added.filter(isImmediate), ungated, departures, replaced, staying: listStayingPods(change) }
}

function getPodId({ name, pod }: ObservedPod): string {
  return `${pod.metadata.namespace}/${name}`
}
