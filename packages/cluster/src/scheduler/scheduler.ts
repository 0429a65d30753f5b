import type { KubernetesObject, Node, Pod } from '../objects.ts'
/**
 * The scheduler's core loop: handles watch events, pops the next pod and decides where it goes.
 *
 * Models pkg/scheduler/scheduler.go, eventhandlers.go and schedule_one.go
 */
import type { SchedulerCache } from './cache.ts'
import type { SchedulingDecision } from './decision-types.ts'
import type { PodInfo } from './node-info.ts'
import type { ProfileConfig, SchedulerProfile } from './profile.ts'
import type { ClusterEvent } from './queueing-hints.ts'
import type { QueuedPod, SchedulingQueue } from './scheduling-queue.ts'
import type { RelatedObjects } from './snapshot.ts'
import { getObjectKey } from '../informer/store.ts'
import {
  createSchedulerCache,
  getSnapshot,
  notifyNodesChanged,
  notifyPodChanged,
  notifyResourceChanged,
} from './cache.ts'
import { createPodInfo } from './node-info.ts'
import { getPodClaimNames } from './plugins/volume-binding.ts'
import { createSchedulerProfile } from './profile.ts'
import { isPodWorthRequeuing } from './queueing-hints.ts'
import { schedulePod } from './schedule-pod.ts'
import { createCycle, findFeasibleNodes, runScores } from './scheduling-cycle.ts'
import {
  addUnschedulable,
  createSchedulingQueue,
  dequeuePod,
  enqueuePod,
  movePods,
  popNextPod,
  retryLater,
} from './scheduling-queue.ts'
import { selectHostIndex } from './select-host.ts'

export interface SchedulerConfig extends ProfileConfig {
  /** Which decisions to explain and store. Defaults to `failures`. */
  explain?: 'all' | 'failures'
}

/** Serializable. */
export interface SchedulerState {
  config: SchedulerConfig
  cluster: SchedulerCache
  queue: SchedulingQueue
  /** Pods with a binding request in flight. */
  binding: Record<string, QueuedPod>
  /** The node index at which the next search starts. */
  start: number
  /** Pod key → its last stored decision. */
  decisions: Record<string, SchedulingDecision>
}

export function createScheduler(config: SchedulerConfig = {}): SchedulerState {
  return {
    config,
    cluster: createSchedulerCache(),
    queue: createSchedulingQueue(),
    binding: {},
    start: 0,
    decisions: {},
  }
}

const profiles = new WeakMap<SchedulerConfig, SchedulerProfile>()

/** Returns the memoized profile for the state's configuration. */
function getProfile({ config }: SchedulerState): SchedulerProfile {
  let profile = profiles.get(config)
  if (!profile) profiles.set(config, (profile = createSchedulerProfile(config)))
  return profile
}

export type WatchedResource = 'pods' | 'nodes' | keyof RelatedObjects

/** Handles a watch event at `now` (ms). Listed objects arrive as ADDED. */
export function handleWatchEvent(
  state: SchedulerState,
  resource: WatchedResource,
  type: 'ADDED' | 'MODIFIED' | 'DELETED',
  object: KubernetesObject,
  now: number,
): void {
  if (resource === 'pods') {
    observePod(state, type, object as Pod, now)
  } else if (resource === 'nodes') {
    observeNode(state, type, object as Node, now)
  } else {
    const objects = (state.cluster.others[resource] ??= {}) as Record<string, KubernetesObject>
    if (type === 'DELETED') delete objects[getObjectKey(object)]
    else objects[getObjectKey(object)] = object
    notifyResourceChanged(state.cluster, resource)
    if (resource === 'claims')
      movePods(
        state.queue,
        ({ key }) => getPodClaimNames(state.cluster.pods[key]!).includes(object.metadata.name!),
        now,
      )
  }
}

function requeueOnEvent(state: SchedulerState, event: ClusterEvent, now: number): void {
  const { plugins } = getProfile(state)
  movePods(
    state.queue,
    ({ key, plugins: names }) => {
      const pod = state.cluster.pods[key]
      return (
        !!pod &&
        isPodWorthRequeuing(
          createPodInfo(pod),
          plugins.filter(({ name }) => names.includes(name)),
          event,
        )
      )
    },
    now,
  )
}

/** Serializes the node fields that affect scheduling, so that heartbeats are ignored. */
function serializeSchedulingFields({ metadata, spec, status }: Node): string {
  return JSON.stringify([
    metadata.labels,
    spec?.taints,
    spec?.unschedulable,
    status?.allocatable,
    status?.images,
    status?.declaredFeatures,
  ])
}

function observeNode(state: SchedulerState, type: string, node: Node, now: number): void {
  const { nodes } = state.cluster
  const name = node.metadata.name!
  const before = nodes[name]
  if (type === 'DELETED') delete nodes[name]
  else nodes[name] = node
  if (type !== 'DELETED' && before && serializeSchedulingFields(before) === serializeSchedulingFields(node)) return
  notifyNodesChanged(state.cluster)
  requeueOnEvent(state, type === 'DELETED' ? { kind: 'nodeDeleted', node } : { kind: 'node', node, before }, now)
}

function isTerminal({ status }: Pod): boolean {
  return status?.phase === 'Succeeded' || status?.phase === 'Failed'
}

function observePod(state: SchedulerState, type: string, pod: Pod, now: number): void {
  const { cluster, queue } = state
  const key = getObjectKey(pod)
  const before = cluster.pods[key]
  const isRemoved = type === 'DELETED' || isTerminal(pod)
  if (isRemoved) delete cluster.pods[key]
  else cluster.pods[key] = pod
  if (isRemoved || pod.spec.nodeName) {
    dequeuePod(queue, key)
    delete cluster.assumed[key]
    delete cluster.nominated[key]
    delete state.binding[key]
  }
  notifyPodChanged(cluster, key)
  if (isRemoved && (before ?? pod).spec.nodeName) requeueOnEvent(state, { kind: 'assignedPodDeleted', pod }, now)
  else if (!isRemoved && pod.spec.nodeName)
    requeueOnEvent(state, { kind: 'assignedPod', pod, before: before?.spec.nodeName ? before : undefined }, now)
  else if (!isRemoved) observePending(state, pod, before, now)
}

/** Enqueues a new unscheduled pod or retries a changed one. Ignores gated pods and those of other schedulers. */
function observePending(
  { queue, config, binding }: SchedulerState,
  pod: Pod,
  before: Pod | undefined,
  now: number,
): void {
  const key = getObjectKey(pod)
  const isResponsible =
    (pod.spec.schedulerName ?? 'default-scheduler') === (config.schedulerName ?? 'default-scheduler')
  const changed =
    before && JSON.stringify([before.spec, before.metadata.labels]) !== JSON.stringify([pod.spec, pod.metadata.labels])
  if (!isResponsible || pod.spec.schedulingGates?.length || pod.metadata.deletionTimestamp || binding[key]) {
    dequeuePod(queue, key)
    return
  }
  const isQueued = [queue.active, queue.backoff, queue.unschedulable].some(pods =>
    pods.some(queued => queued.key === key),
  )
  if (!isQueued) enqueuePod(queue, key, pod.spec.priority ?? 0, now)
  else if (changed) movePods(queue, queued => queued.key === key, now)
}

/** The result of one scheduling attempt. */
export type ScheduleResult =
  | { kind: 'assumed'; pod: Pod; node: string; decision?: SchedulingDecision }
  | { kind: 'unschedulable'; pod: Pod; decision: SchedulingDecision; victims: Pod[]; nominated?: string }

/** Selects the same node as schedulePod, without building an explanation. */
function selectNode(
  pod: PodInfo,
  cluster: SchedulerCache,
  profile: SchedulerProfile,
  start: number,
): { node?: string; tried: number } {
  const cycle = createCycle(pod, getSnapshot(cluster))
  const { feasible, statuses } = findFeasibleNodes(cycle, profile, start)
  const node = feasible.length > 1 ? feasible[selectHostIndex(runScores(cycle, profile, feasible).totals)] : feasible[0]
  return { node: node?.name, tried: feasible.length + statuses.size }
}

/** Tries to schedule the next queued pod. The caller must bind an assumed pod. */
export function scheduleOne(state: SchedulerState, now: number): ScheduleResult | undefined {
  const queued = popNextPod(state.queue, now)
  const pod = queued && state.cluster.pods[queued.key]
  if (!pod) return undefined
  const { cluster } = state
  const profile = getProfile(state)
  const info = createPodInfo(pod)
  const nodes = Object.keys(cluster.nodes).length
  const advance = (tried: number) => {
    state.start = nodes ? (state.start + tried) % nodes : 0
  }
  const assume = (node: string, decision?: SchedulingDecision): ScheduleResult => {
    cluster.assumed[queued.key] = node
    delete cluster.nominated[queued.key]
    state.binding[queued.key] = queued
    notifyPodChanged(cluster, queued.key)
    return { kind: 'assumed', pod, node, ...(decision && { decision }) }
  }

  const all = state.config.explain === 'all'
  const quick = all ? undefined : selectNode(info, cluster, profile, state.start)
  if (quick?.node !== undefined) {
    delete state.decisions[queued.key]
    advance(quick.tried)
    return assume(quick.node)
  }
  const decision = schedulePod(info, getSnapshot(cluster), profile, state.start)
  advance(decision.search.tried)
  if (all || !decision.schedulable) state.decisions[queued.key] = decision
  // If upstream's order is random and recordings don't determine the choice, take the first of the best nodes.
  const chosen = decision.chosen ?? decision.best[0]
  if (chosen !== undefined) return assume(chosen, decision)
  return handleSchedulingFailure(state, queued, pod, decision, now)
}

function handleSchedulingFailure(
  { cluster, queue }: SchedulerState,
  queued: QueuedPod,
  pod: Pod,
  decision: SchedulingDecision,
  now: number,
): ScheduleResult {
  const plugins = new Set(decision.nodes.map(({ firstFailure }) => firstFailure?.plugin).filter(name => name))
  decision.preFilter.onlyNodesBy?.forEach(name => plugins.add(name))
  addUnschedulable(queue, queued, [...plugins] as string[], now)
  const nominated = decision.preemption?.nominated[0]
  const candidate = decision.preemption?.candidates.find(({ node }) => node === nominated)
  if (nominated) cluster.nominated[queued.key] = nominated
  else if (decision.preemption?.eligible) delete cluster.nominated[queued.key]
  notifyPodChanged(cluster, queued.key)
  const victims = (candidate?.victims ?? []).map(key => cluster.pods[key]!)
  return { kind: 'unschedulable', pod, decision, victims, ...(nominated && { nominated }) }
}

/** Forgets an assumed pod whose binding failed, and requeues it with backoff. */
export function handleBindingFailure(state: SchedulerState, key: string, now: number): void {
  const queued = state.binding[key]
  delete state.binding[key]
  delete state.cluster.assumed[key]
  notifyPodChanged(state.cluster, key)
  if (queued && state.cluster.pods[key]) retryLater(state.queue, queued, now)
}
