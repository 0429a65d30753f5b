/** Drives each in-flight request until it has to wait for a stage, etcd or a cache. */
import type { NetworkRequestMessage } from '../http.ts'
import type { MessageSummary } from '../message-trace.ts'
import type { ActorContext } from '../simulation.ts'
import type { ApiServerActor, EffectResult, InFlightRequest, RequestMessage } from './actor-state.ts'
import type { Flow, FlowEffect, RequestDetails } from './request-effects.ts'
import type { ApiRequest } from './request-info.ts'
import type { ApiResponse, Unstructured } from './status-errors.ts'
import type { Watcher, WatchEvent } from './watchers.ts'
import { summarizeEtcdMessage } from '../etcd/summarize-message.ts'
import { nextRandom } from '../random.ts'
import { getCertificateUser, getCurrentEtcdMember } from './actor-state.ts'
import { sendEvents, setWatcherTimer } from './dispatch-watch-events.ts'
import { handleRequest } from './handle-request.ts'
import { createHealthResponse, HEALTH_CHECK_TIMEOUT_MS, isHealthCheck } from './health-checks.ts'
import { getRequestInfo, replaceHeaders } from './request-info.ts'
import { resolveLocalEffect } from './state.ts'
import {
  createInternalError,
  createRetryAfterError,
  createSimulatorFault,
  createStatusError,
  StatusError,
} from './status-errors.ts'

/** Request timeouts in ms. */
const writeTimeout = 34_000
const readTimeout = 60_000
/** How long a read waits for its cache, in ms. */
const freshTimeout = 3_000

function summarizeRequest(request: ApiRequest): MessageSummary {
  const { verb, resource, subresource, namespace, name, path } = getRequestInfo(request)
  return {
    verb,
    ...(resource ? { resource: subresource ? `${resource}/${subresource}` : resource } : { path }),
    ...(namespace && { namespace }),
    ...(name && { name }),
  }
}

/** Starts processing a request. */
export function acceptRequest(
  actor: ApiServerActor,
  client: string,
  { id, request, by }: RequestMessage,
  context: ActorContext,
): void {
  const key = `request-${++actor.numbers}`
  // Default the user agent to the client's name, which becomes its field manager.
  const withUserAgent = replaceHeaders(request, { 'user-agent': client, ...request.headers })
  const timeout = isHealthCheck(request.path)
    ? HEALTH_CHECK_TIMEOUT_MS
    : request.method === 'GET'
      ? readTimeout
      : writeTimeout
  const deadline = context.now + timeout
  const flight: InFlightRequest = {
    key,
    client,
    id,
    request: withUserAgent,
    summary: { ...summarizeRequest(withUserAgent), ...(by && { by }) },
    arrived: context.now,
    deadline,
    log: [],
  }
  actor.flights[key] = flight
  if (deadline < actor.deadline) setDeadlineTimer(actor, deadline, context)
  driveFlow(actor, flight, context)
}

function sendResponse(
  actor: ApiServerActor,
  flight: InFlightRequest,
  response: ApiResponse,
  context: ActorContext,
): void {
  delete actor.flights[flight.key]
  clearPendingCall(actor, flight)
  for (const timer of ['retry', 'fresh']) context.clearTimer(`${timer} ${flight.key}`)
  const { body } = response
  const { reason, metadata: { name, resourceVersion } = {} as Unstructured } =
    typeof body === 'string' ? ({} as Unstructured) : body
  const details = { ...(reason && { reason }), ...(name && { name }), ...(resourceVersion && { resourceVersion }) }
  context.send(
    flight.client,
    'Response',
    { id: flight.id, response },
    { ...flight.summary, status: response.status, ...details },
  )
}

/** One timer for all requests: set to the earliest deadline. */
function setDeadlineTimer(actor: ApiServerActor, deadline: number, context: ActorContext): void {
  actor.deadline = deadline
  context.setTimer('deadline', deadline - context.now)
}

export function timeOutRequests(actor: ApiServerActor, context: ActorContext): void {
  for (const flight of Object.values(actor.flights).filter(({ deadline }) => deadline <= context.now)) {
    sendResponse(
      actor,
      flight,
      isHealthCheck(flight.request.path)
        ? createHealthResponse(getRequestInfo(flight.request), false)
        : createStatusError(
            504,
            'Timeout: request did not complete within requested timeout - context deadline exceeded',
            'Timeout',
            {},
          ).response,
      context,
    )
  }
  const next = Math.min(...Object.values(actor.flights).map(({ deadline }) => deadline))
  actor.deadline = Infinity
  if (next < Infinity) setDeadlineTimer(actor, next, context)
}

interface FlowRun {
  flow: Flow<ApiResponse>
  /** Number of log entries fed to the flow. */
  consumed: number
  step: IteratorResult<FlowEffect, ApiResponse>
}

/**
 * Caches each request's live generator to avoid replays. Not simulation state: a missing one is rebuilt from the log.
 */
const runs = new WeakMap<InFlightRequest, FlowRun>()

function startRun(actor: ApiServerActor, { client, request, arrived }: InFlightRequest): FlowRun {
  const config = { ...actor.server.config, certificate: getCertificateUser(actor, client) }
  const flow = handleRequest(request, config, actor.epoch + arrived)
  return { flow, consumed: 0, step: flow.next() }
}

/** An error from etcd or a kubelet. */
class BackendError extends Error {}

function toStatusError(error: unknown): StatusError {
  if (error instanceof StatusError) return error
  return error instanceof BackendError ? createInternalError(error.message) : createSimulatorFault(error)
}

/** Feeds the next log entry to the flow. */
function feedNextResult(run: FlowRun, { log }: InFlightRequest): void {
  const entry = log[run.consumed++]!
  run.step = 'error' in entry ? run.flow.throw(new BackendError(entry.error)) : run.flow.next(entry.value)
}

/** Returns the details determined so far for a client's in-flight request. */
export function getRequestDetails(actor: ApiServerActor, client: string): RequestDetails {
  const known: RequestDetails = {}
  const flight = Object.values(actor.flights).find(each => each.client === client)
  if (!flight) return known
  // Replay in a separate run, so that the returned objects aren't mutated later.
  const run = startRun(actor, flight)
  while (run.consumed < flight.log.length) {
    const effect = run.step.value as FlowEffect
    if (effect.ask === 'note') Object.assign(known, effect.known)
    feedNextResult(run, flight)
  }
  return known
}

/** The number of Events depends on the time too, so they don't use the name generator. */
function drawRandom({ nameGenerator }: ApiServerActor, { request }: InFlightRequest, context: ActorContext): number {
  return nameGenerator && getRequestInfo(request).resource !== 'events' ? nextRandom(nameGenerator) : context.random()
}

/** Catches the flow up with its log, then runs it until it has to wait. */
function driveFlow(actor: ApiServerActor, flight: InFlightRequest, context: ActorContext): void {
  const opened: { watcher: Watcher; events: WatchEvent[] }[] = []
  try {
    const run = runs.get(flight) ?? startRun(actor, flight)
    runs.set(flight, run)
    while (run.consumed < flight.log.length) feedNextResult(run, flight)
    while (!run.step.done) {
      const effect = run.step.value
      const uninitialised = effect.ask === 'watch' && !actor.server.caches[effect.watch.resource]
      if (uninitialised) {
        run.step = run.flow.throw(createRetryAfterError(429, 'storage is (re)initializing', 'TooManyRequests', 2))
        continue
      }
      // Stages that take no time complete immediately and aren't traced.
      if (effect.ask === 'stage' && !actor.stages) {
        flight.stage = effect.stage
        flight.log.push({ value: undefined })
        feedNextResult(run, flight)
        continue
      }
      const local = resolveLocalEffect(
        actor.server,
        effect,
        actor.epoch + context.now,
        () => drawRandom(actor, flight, context),
        (watcher, events) => {
          actor.clients[watcher.id] = { client: flight.client, id: flight.id }
          opened.push({ watcher, events })
        },
      )
      if (!local) return startAsyncEffect(actor, flight, effect, context)
      flight.log.push({ value: local.answer })
      feedNextResult(run, flight)
    }
    sendResponse(actor, flight, run.step.value, context)
    opened.forEach(({ watcher, events }) => sendEvents(actor, watcher, events, context))
    setWatcherTimer(
      actor,
      opened.map(({ watcher }) => watcher),
      context,
    )
  } catch (error) {
    sendResponse(actor, flight, toStatusError(error).response, context)
  }
}

function startAsyncEffect(
  actor: ApiServerActor,
  flight: InFlightRequest,
  effect: FlowEffect,
  context: ActorContext,
): void {
  if (effect.ask === 'stage') {
    flight.stage = effect.stage
    context.send(
      context.name,
      'Stage',
      { key: flight.key },
      { stage: effect.stage, client: flight.client, ...flight.summary },
    )
  } else if (effect.ask === 'range' || effect.ask === 'txn') {
    callEtcd(actor, flight, effect.ask === 'range' ? 'Range' : 'Txn', effect.request, context)
  } else if (effect.ask === 'kubelet') {
    const { number } = (flight.asked = { call: 'kubelet', endpoint: `kubelet/${effect.node}`, number: ++actor.numbers })
    actor.calls[number] = flight.key
    context.send(
      flight.asked.endpoint,
      effect.call,
      { id: number, ...effect.request },
      { name: effect.request.name, ...('container' in effect.request && { container: effect.request.container }) },
    )
  } else if (effect.ask === 'pod') {
    const { node, address, port, http } = effect
    const { number, endpoint } = (flight.asked = {
      call: 'kubelet',
      endpoint: `kernel/${node}`,
      number: ++actor.numbers,
    })
    actor.calls[number] = flight.key
    context.send(
      endpoint,
      'Ask',
      {
        id: number,
        client: context.name,
        source: '192.0.2.1',
        namespace: '',
        question: { host: address, port, http },
      } satisfies NetworkRequestMessage,
      { host: address },
    )
  } else if (effect.ask === 'serve') {
    context.send(context.name, 'Serve', { key: flight.key, resource: effect.resource }, { resource: effect.resource })
  } else if (effect.ask === 'fresh') {
    flight.fresh = { resource: effect.resource, revision: effect.revision }
    ;(actor.waiting[effect.resource] ??= []).push(flight.key)
    if ((actor.server.caches[effect.resource]?.revision ?? 0) >= effect.revision)
      return resumeCacheWaiters(actor, effect.resource, context)
    const feed = actor.feeds[effect.resource]
    if (feed?.phase === 'watching') {
      context.send(
        feed.endpoint,
        'Watch',
        { stream: `${effect.resource} ${feed.number}`, progress: true },
        { progress: effect.resource },
      )
    }
    context.setTimer(`fresh ${flight.key}`, freshTimeout, flight.key)
  }
}

/** Sends a call to the current etcd member. */
export function callEtcd(
  actor: ApiServerActor,
  flight: InFlightRequest,
  call: 'Range' | 'Txn',
  request: object,
  context: ActorContext,
): void {
  const number = ++actor.numbers
  const endpoint = getCurrentEtcdMember(actor)
  flight.asked = { call, request: request as never, endpoint, number }
  actor.calls[number] = flight.key
  const payload = { id: number, request }
  const summary = { client: flight.client, ...flight.summary, ...summarizeEtcdMessage(call, payload) }
  context.send(endpoint, call, payload, summary)
}

function clearPendingCall(actor: ApiServerActor, flight: InFlightRequest): void {
  if (flight.asked) delete actor.calls[flight.asked.number]
  delete flight.asked
  delete flight.fresh
}

/** Resumes a request with the result it was waiting for. */
export function resumeRequest(actor: ApiServerActor, key: string, entry: EffectResult, context: ActorContext): void {
  const flight = actor.flights[key]
  if (!flight) return
  flight.log.push(entry)
  clearPendingCall(actor, flight)
  driveFlow(actor, flight, context)
}

/** Resumes the requests whose cache has reached their revision. */
export function resumeCacheWaiters(actor: ApiServerActor, resource: string, context: ActorContext): void {
  const waiting = actor.waiting[resource]
  if (!waiting) return
  const revision = actor.server.caches[resource]?.revision ?? 0
  delete actor.waiting[resource]
  for (const key of waiting) {
    const fresh = actor.flights[key]?.fresh
    if (fresh?.resource !== resource) continue
    if (fresh.revision > revision) {
      ;(actor.waiting[resource] ??= []).push(key)
      continue
    }
    context.clearTimer(`fresh ${key}`)
    resumeRequest(actor, key, { value: revision }, context)
  }
}
