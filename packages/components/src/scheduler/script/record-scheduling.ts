/** Schedules the input's pods one after the other, and records what the scheduler saw, decided and wrote. */
import type { Node, Pod } from '#cluster/objects'
import type { RelatedObjects, SchedulingDecision } from '#cluster/scheduler'
import type { Simulation } from '#cluster/simulation'
import type { SchedulingChart } from '#scenes/frames'
import type { Warn } from '#scenes/input'
import type { Snapshot, Story } from '#scenes/script'
import type { InputWarn } from '../input/input-warn.ts'
import type { InputPod, SchedulingInput } from '../input/scheduling-input.ts'
import { getKubeScheduler } from '#cluster/scheduler'
import { clusterHandlers, list, runUntil } from '#cluster/simulation'
import { observeCluster } from '#scene'
import { SceneInputError } from '#scenes/input'
import { createCard, getCardId } from '#scenes/script'
import { OS_NOTICE } from '../input/scheduler-notices.ts'
import { isListedReplica } from '../input/scheduling-input.ts'
import { addRunningPods, createReplica, forkCluster, labelReplicas, startCluster } from './build-cluster.ts'
import { checkAdmission } from './check-admission.ts'
import { compareCluster } from './compare-cluster.ts'
import { isEligible, listDaemonNodes, pinPod } from './daemon-pods.ts'
import { describeRecord } from './describe-decision.ts'
import { placeWorkloads } from './place-workloads.ts'
import { MAX_DRAWN_NODES, selectNodes } from './select-nodes.ts'

/** A pod that occupies a node. */
export interface RunningPod {
  /** The display name. */
  name: string
  /** `requested` is the one pod that stands for a node's `requested` field, and `replica` an earlier recorded pod. */
  origin: 'pods' | 'requested' | 'replica'
  /** Whether it is a replica of the scheduled pod, listed or recorded earlier. Default spreading counts only these. */
  isReplica?: boolean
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
export interface RecordedPod extends SchedulingAttempt, Pick<SchedulingChart, 'target' | 'failureReason' | 'ignored'> {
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
  /** The listed pods that a NoExecute taint has evicted, so they take no resources. All records have the same. */
  evictedPods: RunningPod[]
  /** The nodes to draw, if there are too many. All records have the same. */
  drawnNodes?: string[]
  /** The kubelet would evict other pods to admit it, which isn't modelled. */
  needsEviction?: boolean
  daemonSet?: { template: Pod; ineligibleNodes: string[] }
}

interface Recorder {
  input: SchedulingInput
  cluster: Simulation
  /** How each pod is shown, by `namespace/name`. */
  identities: Map<string, Pick<RunningPod, 'name' | 'origin' | 'isReplica'>>
  evictedPods: RunningPod[]
}

/** Returns one entry for each of `input.replicaNames` that is created. @throws SceneInputError */
export function recordScheduling(input: SchedulingInput, warn: Warn): RecordedPod[] {
  const ignored = new Set<string>()
  const report: InputWarn = (path, message, name) => {
    warn(path, message)
    if (name) ignored.add(name)
  }
  for (const warning of input.warnings) report(...warning)

  const recorder = createRecorder(input, report)
  const pods = input.kind === 'DaemonSet' ? recordDaemonPods(recorder, report) : recordReplicas(recorder)
  compareCluster(recorder.input, pods[0]!, warn)

  for (const name of pods.flatMap(record => record.ignored ?? []))
    report(input.podPath, name === 'os' ? OS_NOTICE : `the kubelet's admission check is modelled without ${name}`, name)

  const relevant = [...ignored].filter(name => mayChangeResult(name, pods))
  const recording = pods.map(record => ({ ...record, ignored: relevant.length > 0 ? relevant : undefined }))
  if (input.nodes.length <= MAX_DRAWN_NODES) return recording

  const drawnNodes = selectNodes(recording.map(record => ({ ...describeRecord(record), chosen: record.nodeName })))
  return recording.map(record => ({ ...record, drawnNodes }))
}

/** Budgets only help to choose victims, and priorities matter only once a pod fits nowhere. */
function mayChangeResult(ignored: string, pods: readonly RecordedPod[]): boolean {
  if (ignored === 'PodDisruptionBudget') return pods.some(({ preemption }) => preemption)
  if (ignored === 'priority' || ignored === 'priorityClassName')
    return pods.some(({ decision }) => !decision.schedulable)

  return true
}

function createRecorder(input: SchedulingInput, warn: InputWarn): Recorder {
  const cluster = startCluster(input)
  const state = {
    nodes: listNodes(cluster, input),
    pods: list<Pod>(cluster, 'pods'),
    namespaces: Object.values(getScheduler(cluster).cluster.others.namespaces),
  }
  const placed = placeWorkloads(input, state, warn)
  addRunningPods(cluster, input, placed)

  const pods = [...input.pods, ...placed]
  const replicas = pods.filter(pod => isListedReplica(input, pod))
  labelReplicas(cluster, replicas)

  return {
    input: { ...input, pods },
    cluster,
    identities: new Map(pods.map(pod => [getKey(pod.object), describeInputPod(input, pod)])),
    evictedPods: input.evictedPods.map(pod => describeInputPod(input, pod)),
  }
}

function describeInputPod(input: SchedulingInput, inputPod: InputPod): RunningPod {
  const { object: pod, origin } = inputPod
  const isReplica = isListedReplica(input, inputPod)
  return { name: pod.metadata.name!, origin, isReplica, nodeName: pod.spec.nodeName!, pod }
}

function recordReplicas(recorder: Recorder): RecordedPod[] {
  const { replicaNames, isOrdered, pod } = recorder.input
  const recording: RecordedPod[] = []

  for (const [index, name] of replicaNames.entries()) {
    recording.push(recordPod(recorder, name, index + 1))
    // A kubelet that rejects one replica rejects the rest too.
    if ((isOrdered || pod.spec.nodeName) && !recording.at(-1)!.nodeName) break
  }
  return recording
}

function recordDaemonPods(recorder: Recorder, warn: InputWarn): RecordedPod[] {
  const { input, cluster } = recorder
  const { pod: template, podPath, replicaNames } = input
  const nodes = listNodes(cluster, input)
  const targets = listDaemonNodes(input, nodes, list<Pod>(cluster, 'pods'))
  const ineligibleNodes = nodes.filter(node => !isEligible(template, node)).map(({ metadata }) => metadata.name!)

  if (targets.length === 0) {
    const fix =
      ineligibleNodes.length < nodes.length
        ? 'Remove one of its pods from "pods"'
        : 'Add a node whose labels it selects, and whose taints it tolerates'
    throw new SceneInputError(`${podPath}: the DaemonSet has no pod to create. ${fix}`)
  }
  if (targets.length > replicaNames.length)
    warn(podPath, `only the first ${replicaNames.length} of ${targets.length} pods are scheduled`)

  return targets.slice(0, replicaNames.length).map((node, index): RecordedPod => {
    const name = replicaNames[index]!
    const pod = pinPod({ ...template, metadata: { ...template.metadata, name } }, node)
    return {
      target: { node, by: 'DaemonSet' },
      daemonSet: { template, ineligibleNodes },
      ...recordPod({ ...recorder, input: { ...input, pod } }, name, index + 1),
    }
  })
}

function listNodes(cluster: Simulation, input: SchedulingInput): Node[] {
  return input.nodes.map(({ object }) => getScheduler(cluster).cluster.nodes[object.metadata.name!]!)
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
  const { cluster, input, evictedPods } = recorder
  const story = observeCluster(cluster, { actors: ['kube-scheduler'], cards: [], nodes: [] })
  const pod = createReplica(cluster, input, replicas)
  const key = getKey(pod)
  const podId = getCardId(pod)
  recorder.identities.set(key, { name, origin: 'replica', isReplica: true })

  const notified = { ...takeStep(story, `${podId} notifies kube-scheduler`), cards: [{ ...createCard(pod), name }] }
  if (pod.spec.nodeName) return recordAdmission(recorder, pod, name, { ...notified, messages: [] })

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

  // The scheduler doesn't read `os`, and the scene ends before the kubelet rejects the pod.
  const { nodeName, os } = getCachedPod().spec
  const node = attempt.nodes.find(({ metadata }) => metadata.name === nodeName)
  const ignored = os && node && os.name !== node.status?.nodeInfo?.operatingSystem ? ['os'] : undefined

  return { ...attempt, name, pod, evictedPods, notified, preemption, written, nodeName, ignored }
}

/** The scheduler only counts a pod that already has a node. */
function recordAdmission(recorder: Recorder, pod: Pod, name: string, snapshot: Snapshot): RecordedPod {
  const cache = readCache(recorder, getKey(pod))
  const admission = checkAdmission(
    pod,
    cache.nodes,
    cache.runningPods.map(other => other.pod),
  )

  return {
    ...cache,
    ...admission,
    name,
    pod,
    evictedPods: recorder.evictedPods,
    target: { node: pod.spec.nodeName!, by: 'nodeName' },
    notified: snapshot,
    written: snapshot,
    nodeName: admission.decision.chosen,
  }
}

/** Waits for a message, and keeps the cluster as it is then. */
function takeStep(story: Story, line: string): Snapshot {
  return { ...story.step([line]), cluster: forkCluster(story.cluster) }
}

/** Runs until the scheduling cycle after which `isDecided` holds. The cache is then still as that cycle read it. */
function recordAttempt(recorder: Recorder, key: string, isDecided: () => unknown): SchedulingAttempt {
  waitFor(recorder.cluster, `a decision on ${key}`, isDecided)
  const { decisions, cluster: cache } = getScheduler(recorder.cluster)

  return { ...readCache(recorder, key), decision: { ...decisions[key]!, chosen: cache.assumed[key] } }
}

/** Returns the scheduler's cache without the pod that has this key. */
function readCache({ cluster, input, identities }: Recorder, key: string): Omit<SchedulingAttempt, 'decision'> {
  const cache = getScheduler(cluster).cluster

  return {
    nodes: listNodes(cluster, input),
    runningPods: Object.values(cache.pods).flatMap(pod => {
      const { nodeName } = pod.spec
      return nodeName && getKey(pod) !== key ? [{ ...identities.get(getKey(pod))!, nodeName, pod }] : []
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
