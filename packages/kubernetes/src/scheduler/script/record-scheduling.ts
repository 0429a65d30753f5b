/** Schedules the input's pods one after the other, and records what the scheduler saw, decided and wrote. */
import type { Node, Pod } from '#cluster/objects'
import type { RelatedObjects, SchedulingDecision } from '#cluster/scheduler'
import type { Simulation } from '#cluster/simulation'
import type { Warn } from '../../scenes/scene.ts'
import type { Snapshot, Story } from '../../scenes/story.ts'
import type { SchedulingInput } from '../input/scheduling-input.ts'
import { getKubeScheduler } from '#cluster/scheduler'
import { clusterHandlers, runUntil } from '#cluster/simulation'
import { observeCluster } from '#scene'
import { createCard, getCardId } from '../../scenes/object-cards.ts'
import { createReplica, forkCluster, startCluster } from './build-cluster.ts'
import { compareCluster } from './compare-cluster.ts'
import { describeRecord } from './describe-decision.ts'
import { MAX_DRAWN_NODES, selectNodes } from './select-nodes.ts'

/** A pod that occupies a node. */
export interface RunningPod {
  /** The display name. */
  name: string
  /** `requested` is the one pod that stands for a node's `requested` field, and `replica` an earlier recorded pod. */
  origin: 'pods' | 'requested' | 'replica'
  nodeName: string
  pod: Pod
}

/** One scheduling cycle, with the scheduler's cache at that moment. */
export interface SchedulingAttempt {
  /** `chosen` is set whenever a node fits. */
  decision: SchedulingDecision
  /** In the input's order. */
  nodes: Node[]
  runningPods: RunningPod[]
  /** Namespaces, and the Services and owners that give a pod its default spread constraints. */
  related: Partial<RelatedObjects>
}

export interface RecordedPreemption {
  nominatedNode: string
  victims: RunningPod[]
  /** The scheduler deletes the victims. */
  evicted: Snapshot
  /** The cycle that places the pod. It tries the nominated node first, so the others are `untried`. */
  retry: SchedulingAttempt
}

/** The first scheduling cycle of a pod, and what followed. */
export interface RecordedPod extends SchedulingAttempt {
  /** The display name. */
  name: string
  /** As the scheduler received it. */
  pod: Pod
  /** The scheduler's watch delivers the pod. */
  notified: Snapshot
  preemption?: RecordedPreemption
  /** The scheduler binds the pod, or reports that no node fits. */
  written: Snapshot
  /** The node that the pod was bound to. */
  nodeName?: string
  /** The nodes to draw, if there are too many. All records have the same. */
  drawnNodes?: string[]
}

interface Recorder {
  input: SchedulingInput
  cluster: Simulation
  /** How each pod is shown, by `namespace/name`. */
  identities: Map<string, Pick<RunningPod, 'name' | 'origin'>>
}

/** Returns one entry for each of `input.replicaNames` that is created. @throws SceneInputError */
export function recordScheduling(input: SchedulingInput, warn: Warn): RecordedPod[] {
  const recorder: Recorder = {
    input,
    cluster: startCluster(input),
    identities: new Map(
      input.pods.map(({ object, origin }) => [getKey(object), { name: object.metadata.name!, origin }]),
    ),
  }

  const recording: RecordedPod[] = []
  for (const [index, name] of input.replicaNames.entries()) {
    recording.push(recordPod(recorder, name, index + 1))
    if (input.isOrdered && !recording.at(-1)!.nodeName) break
  }

  for (const warning of input.warnings) warn(...warning)
  compareCluster(input, recording[0]!, warn)
  if (input.nodes.length <= MAX_DRAWN_NODES) return recording

  const drawnNodes = selectNodes(recording.map(record => ({ ...describeRecord(record), chosen: record.nodeName })))
  return recording.map(record => ({ ...record, drawnNodes }))
}

function getKey({ metadata }: Pod): string {
  return `${metadata.namespace}/${metadata.name}`
}

function getScheduler(cluster: Simulation): ReturnType<typeof getKubeScheduler>['scheduler'] {
  return getKubeScheduler(cluster).scheduler
}

function waitFor(cluster: Simulation, description: string, isDone: () => unknown): void {
  if (!runUntil(cluster, clusterHandlers, () => Boolean(isDone())))
    throw new Error(`Timed out waiting for ${description}`)
}

function recordPod(recorder: Recorder, name: string, replicas: number): RecordedPod {
  const { cluster, input } = recorder
  const story = observeCluster(cluster, { actors: ['kube-scheduler'], cards: [], nodes: [] })
  const pod = createReplica(cluster, input, replicas)
  const key = getKey(pod)
  const podId = getCardId(pod)
  recorder.identities.set(key, { name, origin: 'replica' })

  const notified = { ...takeStep(story, `${podId} notifies kube-scheduler`), cards: [{ ...createCard(pod), name }] }
  const attempt = recordAttempt(recorder, key, () => getScheduler(cluster).decisions[key])
  const preemption = recordPreemption(recorder, story, key, attempt)

  // The write is the binding, or the condition that says why there is none.
  const getCachedPod = () => getScheduler(cluster).cluster.pods[key]!
  const isPlaced = (preemption?.retry ?? attempt).decision.schedulable
  waitFor(cluster, `the write to ${key}`, () =>
    isPlaced ? getCachedPod().spec.nodeName : getCachedPod().status?.conditions,
  )
  const written: Snapshot = {
    ...takeStep(story, `kube-scheduler writes ${podId}`),
    cards: [{ ...createCard(getCachedPod()), name, by: 'kube-scheduler' }],
  }

  return { ...attempt, name, pod, notified, preemption, written, nodeName: getCachedPod().spec.nodeName }
}

/** Waits for a message, and keeps the cluster as it is then. */
function takeStep(story: Story, line: string): Snapshot {
  return { ...story.step([line]), cluster: forkCluster(story.cluster) }
}

/** Runs until the scheduling cycle after which `isDecided` holds. The cache is then still as that cycle read it. */
function recordAttempt(
  { cluster, input, identities }: Recorder,
  key: string,
  isDecided: () => unknown,
): SchedulingAttempt {
  waitFor(cluster, `a decision on ${key}`, isDecided)
  const { decisions, cluster: cache } = getScheduler(cluster)

  return {
    decision: { ...decisions[key]!, chosen: cache.assumed[key] },
    nodes: input.nodes.map(({ object }) => cache.nodes[object.metadata.name!]!),
    runningPods: Object.values(cache.pods).flatMap(pod => {
      const { nodeName } = pod.spec
      return nodeName ? [{ ...identities.get(getKey(pod))!, nodeName, pod }] : []
    }),
    related: Object.fromEntries(Object.entries(cache.others).map(([kind, objects]) => [kind, Object.values(objects)])),
  }
}

function recordPreemption(
  recorder: Recorder,
  story: Story,
  key: string,
  { decision, runningPods }: SchedulingAttempt,
): RecordedPreemption | undefined {
  const { cluster: cache } = getScheduler(recorder.cluster)
  const nominatedNode = cache.nominated[key]
  if (nominatedNode === undefined) return undefined

  const candidate = decision.preemption!.candidates.find(({ node }) => node === nominatedNode)!
  const victims = candidate.victims.map(victim => runningPods.find(({ pod }) => getKey(pod) === victim)!)
  const victimIds = victims.map(({ pod }) => getCardId(pod))
  const pod = cache.pods[key]!

  waitFor(recorder.cluster, 'the victims to be deleted', () => candidate.victims.every(victim => !cache.pods[victim]))
  const evicted: Snapshot = {
    ...takeStep(story, `kube-scheduler writes ${victimIds.join(',')}`),
    cards: [{ ...createCard(pod), name: recorder.identities.get(key)!.name }],
  }

  return { nominatedNode, victims, evicted, retry: recordAttempt(recorder, key, () => cache.assumed[key]) }
}
