import type { Informers, ObjectChange } from '../informer/informer.ts'
import type { ApiConnection } from '../informer/send-api-request.ts'
/**
 * The kube-scheduler actor. It is an ordinary API client that watches, decides and writes; nothing calls it.
 *
 * Models cmd/kube-scheduler/app/server.go and pkg/scheduler/schedule_one.go
 */
import type { SeriesEventInput, SeriesRecorder } from '../informer/series-recorder.ts'
import type { Pod } from '../objects.ts'
import type { ActorContext, ActorHandler, Simulation } from '../simulation.ts'
import type { SchedulerConfig, SchedulerState, WatchedResource } from './scheduler.ts'
import { createInformer, handleInformerInput, haveAllSynced, openInformer } from '../informer/informer.ts'
import { createApiConnection, sendRequest } from '../informer/send-api-request.ts'
import { createSeriesRecorder, finishSeries, recordSeries } from '../informer/series-recorder.ts'
import { getObjectKey } from '../informer/store.ts'
import { addActor } from '../simulation.ts'
import {
  buildBindingRequest,
  buildDisruptionPatch,
  buildUnschedulablePatch,
  buildVictimDeletion,
  createFailedSchedulingEvent,
  createPreemptedEvent,
  createScheduledEvent,
} from './api-requests.ts'
import { getPodClaimNames } from './plugins/volume-binding.ts'
import { createScheduler, handleBindingFailure, handleWatchEvent, scheduleOne } from './scheduler.ts'
import { getNextFlushTime } from './scheduling-queue.ts'

export interface KubeSchedulerOptions {
  config?: SchedulerConfig
  /** Name of the API server actor. */
  server?: string
  /** Unix time in ms at simulation time zero. */
  epoch?: number
  /** Duration of one scheduling cycle, in ms. */
  cycleTime?: number
}

/** Serializable actor state. */
export interface KubeSchedulerActor extends Required<KubeSchedulerOptions> {
  scheduler: SchedulerState
  connection: ApiConnection
  informers: Informers
  /** Request ID → pending binding. */
  bindings: Record<number, { pod: Pod; node: string }>
  events: SeriesRecorder
  cycling: boolean
}

/** Watched API resource → its key in the cache. */
const watched: Record<string, WatchedResource> = {
  nodes: 'nodes',
  namespaces: 'namespaces',
  services: 'services',
  replicasets: 'replicaSets',
  poddisruptionbudgets: 'podDisruptionBudgets',
  pods: 'pods',
}

const usesClaim = (pod: Pod) => getPodClaimNames(pod).length > 0
const belongsToStatefulSet = ({ metadata }: Pod) =>
  metadata.ownerReferences?.some(({ kind, controller }) => controller && kind === 'StatefulSet') ?? false

/**
 * Watched only once a pod needs them. Upstream always watches them, but most simulated clusters have none, and each
 * watch draws random numbers, which changes the generated names.
 */
const watchedOnDemand: Record<string, { key: WatchedResource; isNeededBy: (pod: Pod) => boolean }> = {
  persistentvolumeclaims: { key: 'claims', isNeededBy: usesClaim },
  persistentvolumes: { key: 'volumes', isNeededBy: usesClaim },
  statefulsets: { key: 'statefulSets', isNeededBy: belongsToStatefulSet },
}

const SERIES_FLUSH_INTERVAL_MS = 360_000

/** Adds the scheduler to a simulation. Read its state with `getKubeScheduler`. */
export function addKubeScheduler(
  simulation: Simulation,
  options: KubeSchedulerOptions = {},
  name = 'kube-scheduler',
): void {
  const { config = {}, server = 'kube-apiserver', epoch = 1_795_359_600_000, cycleTime = 1 } = options
  const settings = { config, server, epoch, cycleTime }
  addActor(simulation, name, 'scheduler', {
    ...settings,
    ...createVolatileState(settings),
  } satisfies KubeSchedulerActor)
}

export function getKubeScheduler(simulation: Simulation, name = 'kube-scheduler'): KubeSchedulerActor {
  return simulation.actors[name]!.state as KubeSchedulerActor
}

/** Creates the state that is lost on restart. */
function createVolatileState({
  config,
  server,
  epoch,
}: Required<KubeSchedulerOptions>): Omit<KubeSchedulerActor, keyof KubeSchedulerOptions> {
  const informers = Object.fromEntries(Object.keys(watched).map(resource => [resource, createInformer(resource)]))
  return {
    scheduler: createScheduler(config),
    connection: createApiConnection(server),
    informers,
    bindings: {},
    events: createSeriesRecorder(config.schedulerName ?? 'default-scheduler', epoch),
    cycling: false,
  }
}

function emitEvent(actor: KubeSchedulerActor, event: SeriesEventInput, context: ActorContext): void {
  const request = recordSeries(actor.events, event, context.now)
  if (request) sendRequest(actor.connection, request, context)
}

function handleChange(
  actor: KubeSchedulerActor,
  { resource, before, object }: ObjectChange,
  { now }: ActorContext,
): void {
  handleWatchEvent(
    actor.scheduler,
    watchedOnDemand[resource]?.key ?? watched[resource]!,
    !object ? 'DELETED' : before ? 'MODIFIED' : 'ADDED',
    (object ?? before)!,
    now,
  )
}

function handleBindingResponse(
  actor: KubeSchedulerActor,
  id: number,
  { status, body }: { status: number; body?: unknown },
  context: ActorContext,
): void {
  const { pod, node } = actor.bindings[id] ?? {}
  delete actor.bindings[id]
  if (!pod || !node) return
  if (status < 300) return emitEvent(actor, createScheduledEvent(pod, node), context)
  const { message = '' } = body as { message?: string }
  handleBindingFailure(actor.scheduler, getObjectKey(pod), context.now)
  emitEvent(actor, createFailedSchedulingEvent(pod, `running Bind plugin "DefaultBinder": ${message}`), context)
}

function runSchedulingCycle(actor: KubeSchedulerActor, context: ActorContext): void {
  const outcome = scheduleOne(actor.scheduler, context.now)
  if (!outcome) return
  const { pod } = outcome
  if (outcome.kind === 'assumed') {
    actor.bindings[sendRequest(actor.connection, buildBindingRequest(pod, outcome.node), context)] = {
      pod,
      node: outcome.node,
    }
    return
  }
  const { decision, victims, nominated } = outcome
  const time = actor.epoch + context.now
  for (const victim of victims.filter(({ metadata }) => !metadata.deletionTimestamp)) {
    sendRequest(actor.connection, buildDisruptionPatch(victim, time), context)
    sendRequest(actor.connection, buildVictimDeletion(victim), context)
    emitEvent(actor, createPreemptedEvent(victim, pod, nominated!), context)
  }
  emitEvent(actor, createFailedSchedulingEvent(pod, decision.message!), context)
  const status = buildUnschedulablePatch(pod, decision.message!, nominated, time)
  if (status) sendRequest(actor.connection, status, context)
}

/** Starts the next cycle if a pod is ready. Otherwise waits for the next backoff to expire. */
function scheduleNextCycle(actor: KubeSchedulerActor, context: ActorContext): void {
  const { queue } = actor.scheduler
  if (actor.cycling || !haveAllSynced(actor.informers)) return
  const next = getNextFlushTime(queue)
  if (queue.active.length || queue.backoff.some(({ failed }) => !failed)) {
    actor.cycling = true
    context.setTimer('cycle', actor.cycleTime)
  } else if (next !== undefined) {
    context.setTimer('flush', Math.max(0, next - context.now))
  }
}

function handleTimer(actor: KubeSchedulerActor, name: string, context: ActorContext): void {
  if (name === 'cycle') {
    actor.cycling = false
    runSchedulingCycle(actor, context)
  } else if (name === 'flush') {
    actor.cycling = true
    context.setTimer('cycle', 0)
  } else if (name === 'series') {
    finishSeries(actor.events, context.now).forEach(request => sendRequest(actor.connection, request, context))
    context.setTimer('series', SERIES_FLUSH_INTERVAL_MS)
  }
}

function openWatchesFor(pod: Pod, { informers, connection }: KubeSchedulerActor, context: ActorContext): void {
  for (const [resource, { isNeededBy }] of Object.entries(watchedOnDemand)) {
    if (informers[resource] || !isNeededBy(pod)) continue

    informers[resource] = createInformer(resource)
    openInformer(informers[resource], connection, context)
  }
}

/** Actor handler for kube-scheduler. */
const handleKubeScheduler: ActorHandler<KubeSchedulerActor> = (actor, input, context) => {
  if (input.type === 'start') {
    Object.assign(actor, createVolatileState(actor))
    Object.values(actor.informers).forEach(informer => openInformer(informer, actor.connection, context))
    context.setTimer('series', SERIES_FLUSH_INTERVAL_MS)
  }
  const changes = handleInformerInput(actor.informers, actor.connection, input, context)
  if (changes) {
    for (const change of changes) {
      handleChange(actor, change, context)
      if (change.resource === 'pods' && change.object) openWatchesFor(change.object as Pod, actor, context)
    }
  } else if (input.type === 'reset') {
    // The connection was reset, so pending bindings will get no response.
    Object.values(actor.bindings).forEach(({ pod }) =>
      handleBindingFailure(actor.scheduler, getObjectKey(pod), context.now),
    )
    actor.bindings = {}
  } else if (input.type === 'timer') {
    handleTimer(actor, input.name, context)
  } else if (input.type === 'message' && input.message.kind === 'Response') {
    handleBindingResponse(actor, input.message.payload.id, input.message.payload.response, context)
  }
  scheduleNextCycle(actor, context)
}

export const schedulerHandlers = { scheduler: handleKubeScheduler }
