/**
 * Events as kubelet and controllers record them: the same one again is counted, many that differ only in their message
 * are combined, and who records too many about one object is throttled.
 *
 * Models staging/src/k8s.io/client-go/tools/record (event.go, events_cache.go)
 */
import type { ApiRequest } from '../apiserver/requests.ts'
import type { CoreEvent, KubernetesObject } from '../objects.ts'
import { timestamp } from '../apiserver/context.ts'
import { pathOf } from './requests.ts'

/** An event that is to be recorded. `fieldPath` names a part of the object: `spec.containers{web}`. */
export interface Occurrence {
  object: KubernetesObject
  type: 'Normal' | 'Warning'
  reason: string
  message: string
  fieldPath?: string
}

interface Logged { name: string, count: number }

/** Plain data. Times in ms of the virtual clock. */
export interface EventRecorder {
  /** Who reports, and on which node. */
  component: string
  host?: string
  /** ms since 1970 at the clock's zero. */
  epoch: number
  recorded: number
  /** Messages by what their events have in common, and when the last one came. */
  similar: Map<string, { messages: Set<string>, at: number }>
  logged: Map<string, Logged>
  /** What is left of each object's allowance, and when it was. */
  allowance: Map<string, { tokens: number, at: number }>
}

const combineFrom = 10
const forgetAfter = 600_000
const allowed = { burst: 25, every: 300_000 }

export function newEventRecorder(component: string, epoch: number, host?: string): EventRecorder {
  return {
    component,
    ...(host && { host }),
    epoch,
    recorded: 0,
    similar: new Map(),
    logged: new Map(),
    allowance: new Map(),
  }
}

function isAllowed({ allowance }: EventRecorder, about: string, now: number): boolean {
  const { tokens, at } = allowance.get(about) ?? { tokens: allowed.burst, at: now }
  const left = Math.min(allowed.burst, tokens + (now - at) / allowed.every)
  allowance.set(about, { tokens: left < 1 ? left : left - 1, at: now })
  return left >= 1
}

/** Whether this is the tenth (or a later) different message about the same thing. */
function isCombined({ similar }: EventRecorder, about: string, message: string, now: number): boolean {
  const known = similar.get(about)
  const messages = known && now - known.at <= forgetAfter ? known.messages : new Set<string>()
  messages.add(message)
  similar.set(about, { messages, at: now })
  return messages.size >= combineFrom
}

function patch(event: Logged, namespace: string, message: string | undefined, now: string): ApiRequest {
  const body = { count: event.count, lastTimestamp: now, ...(message && { message }) }
  return {
    method: 'PATCH',
    path: pathOf('events', namespace, event.name),
    headers: { 'content-type': 'application/strategic-merge-patch+json' },
    body,
  }
}

/**
 * Records what happened at `now` (ms of the virtual clock).
 *
 * @returns the request that tells the API server; undefined where nothing is told
 */
export function record(
  recorder: EventRecorder,
  { object, type, reason, message, fieldPath }: Occurrence,
  now: number,
): ApiRequest | undefined {
  const { component, host, epoch, logged } = recorder
  const { apiVersion, kind, metadata: { name = '', namespace, uid, resourceVersion } } = object
  const place = namespace ?? 'default'
  const source = `${kind}/${place}/${name}/${uid}`
  const about = `${source}/${fieldPath ?? ''}/${type}/${reason}`
  const combined = isCombined(recorder, about, message, now)
  const key = combined ? about : `${about}/${message}`
  if (!isAllowed(recorder, source, now))
    return undefined
  const text = combined ? `(combined from similar events): ${message}` : message
  const time = timestamp(epoch + now)
  const before = logged.get(key)
  if (before) {
    const event = Object.freeze({ ...before, count: before.count + 1 })
    logged.set(key, event)
    return patch(event, place, combined ? text : undefined, time)
  }
  // Nanoseconds, as upstream's names have them; the count keeps those of one millisecond apart.
  const id = (BigInt(Math.trunc(epoch + now)) * 1_000_000n + BigInt(++recorder.recorded)).toString(16)
  logged.set(key, Object.freeze({ name: `${name}.${id}`, count: 1 }))
  const body: CoreEvent = {
    apiVersion: 'v1',
    kind: 'Event',
    metadata: { name: `${name}.${id}`, namespace: place },
    involvedObject: {
      apiVersion,
      kind,
      ...(namespace && { namespace }),
      name,
      uid,
      resourceVersion,
      ...(fieldPath && { fieldPath }),
    },
    reason,
    message: text,
    source: { component, ...(host && { host }) },
    firstTimestamp: time,
    lastTimestamp: time,
    count: 1,
    type,
    reportingComponent: component,
    reportingInstance: host ?? '',
  }
  return { method: 'POST', path: pathOf('events', place), body }
}
