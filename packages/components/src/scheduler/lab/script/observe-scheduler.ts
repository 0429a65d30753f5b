/**
 * Records the scheduler's cycles while the cluster runs. kubectl advances the simulation itself, as during a drain, so
 * the recorder can't step through it, and intercepts the writes to the scheduler's state instead.
 */
import type { KubernetesObject, Pod } from '#cluster/objects'
import type { RelatedObjects, SchedulingDecision } from '#cluster/scheduler'
import type { Simulation } from '#cluster/simulation'
import type { RunningPod, SchedulingAttempt } from '../../script/record-scheduling.ts'
import type { PodNames } from './name-pods.ts'
import { getKubeScheduler, handleWatchEvent } from '#cluster/scheduler'
import { list } from '#cluster/simulation'
import { assignName, findController } from './name-pods.ts'

export interface ObservedPod {
  uid: string
  /** The shown name. */
  name: string
  pod: Pod
  /** Set once the scheduler has chosen a node, even if it hasn't written the binding yet. */
  nodeName?: string
}

/** One scheduling cycle. */
export interface LabAttempt extends SchedulingAttempt {
  subject: ObservedPod
  /** All pods that the scheduler knew of, including the subject. */
  pods: ObservedPod[]
  /** Counts the cycles for this pod, from 1. */
  count: number
  /** The pods that the scheduler preempts, all on one node. */
  victims: ObservedPod[]
}

export interface Observation {
  attempts: LabAttempt[]
  /** The pods once the controllers had reacted, before any new pod ran. */
  reaction: ObservedPod[]
}

export interface SchedulerObserver {
  names: PodNames
  listPods: () => ObservedPod[]
  /** Returns what happened since the last call. */
  take: () => Observation
}

/** A change that comes later has waited for something, such as a toleration to run out. */
const REACTION_MS = 2000

function interceptWrites<T>(target: Record<string, T>, onWrite: (value?: T) => void): Record<string, T> {
  return new Proxy(target, {
    set(_, key, value: T) {
      onWrite(value)
      return Reflect.set(target, key, value)
    },
    deleteProperty(_, key) {
      onWrite()
      return Reflect.deleteProperty(target, key)
    },
  })
}

/** The real scheduler spreads a StatefulSet's pods by its selector. The simulated one doesn't watch StatefulSets. */
function reportStatefulSets(cluster: Simulation): void {
  for (const set of list<KubernetesObject>(cluster, 'statefulsets'))
    handleWatchEvent(getKubeScheduler(cluster).scheduler, 'statefulSets', 'MODIFIED', set, cluster.now)
}

/** The chart expects only the pod's own volumes, and only those that restrict its nodes. */
function selectVolumes(
  { spec }: Pod,
  { claims = [], volumes = [] }: Partial<RelatedObjects>,
): RelatedObjects['volumes'] {
  const claimNames = (spec.volumes ?? []).map(volume => volume.persistentVolumeClaim?.claimName)
  const names = claims.filter(({ metadata }) => claimNames.includes(metadata.name)).map(claim => claim.spec?.volumeName)
  return volumes.filter(volume => names.includes(volume.metadata.name) && volume.spec?.nodeAffinity?.required)
}

function listRunningPods(pods: readonly ObservedPod[], subject: ObservedPod): RunningPod[] {
  const owner = findController(subject.pod)?.uid

  return pods.flatMap(({ name, nodeName, pod }) => {
    const isReplica = owner !== undefined && findController(pod)?.uid === owner && !pod.metadata.deletionTimestamp
    // The chart compares the pods by their `nodeName`, which an assumed pod lacks.
    return nodeName
      ? { name, nodeName, isReplica, origin: 'pods', pod: { ...pod, spec: { ...pod.spec, nodeName } } }
      : []
  })
}

export function observeScheduler(cluster: Simulation): SchedulerObserver {
  const { scheduler } = getKubeScheduler(cluster)
  const cache = scheduler.cluster
  const names: PodNames = new Map()
  const counts = new Map<string, number>()
  let attempts: LabAttempt[] = []
  let reaction: ObservedPod[] | undefined
  let start = cluster.now

  function listPods(): ObservedPod[] {
    return Object.entries(cache.pods).map(([key, pod]) => ({
      uid: pod.metadata.uid!,
      name: names.get(pod.metadata.name!)!,
      pod,
      nodeName: pod.spec.nodeName || cache.assumed[key],
    }))
  }

  function recordPod(pod?: Pod): void {
    const isNewlyRunning =
      pod?.status?.phase === 'Running' && attempts.some(({ subject }) => subject.uid === pod.metadata.uid)
    if (isNewlyRunning || cluster.now > start + REACTION_MS) reaction ??= listPods()
    if (!pod) return

    assignName(names, pod)
    if (findController(pod)?.kind === 'StatefulSet') reportStatefulSets(cluster)
  }

  /** The cache is still as the cycle read it. */
  function recordDecision(decision?: SchedulingDecision): void {
    if (!decision) return

    const pods = listPods()
    const findPod = (key: string) => pods.find(({ pod }) => pod === cache.pods[key])!
    const subject = findPod(decision.pod)
    const candidate = decision.preemption?.candidates.find(({ node }) => node === decision.preemption!.nominated[0])
    const related = Object.fromEntries(Object.entries(cache.others).map(([kind, all]) => [kind, Object.values(all)]))
    counts.set(subject.uid, (counts.get(subject.uid) ?? 0) + 1)

    attempts.push({
      decision: { ...decision, chosen: decision.chosen ?? decision.best[0] },
      nodes: Object.values(cache.nodes),
      runningPods: listRunningPods(pods, subject),
      related: { ...related, volumes: selectVolumes(subject.pod, related) },
      subject,
      pods,
      count: counts.get(subject.uid)!,
      victims: (candidate?.victims ?? []).map(findPod),
    })
  }

  function take(): Observation {
    const observation = { attempts, reaction: reaction ?? listPods() }
    attempts = []
    reaction = undefined
    start = cluster.now
    return observation
  }

  cache.pods = interceptWrites(cache.pods, recordPod)
  scheduler.decisions = interceptWrites(scheduler.decisions, recordDecision)
  return { names, listPods, take }
}
