/**
 * Events as scheduler and kube-proxy record them, through events.k8s.io: one that comes again while it is remembered
 * becomes a series, whose count is written when the series begins, each half an hour, and when it is over.
 *
 * Models staging/src/k8s.io/client-go/tools/events/event_broadcaster.go
 */
import type { ApiRequest } from '../apiserver/requests.ts'
import type { KubernetesObject, ObjectReference } from '../objects.ts'

/** An event to be recorded. */
export interface Happening {
  regarding: KubernetesObject
  related?: KubernetesObject
  type: 'Normal' | 'Warning'
  reason: string
  action: string
  note: string
}

interface Remembered {
  path: string
  /** When it was last seen and last written, ms of the virtual clock. */
  at: number
  written: number
  /** How often it came again. */
  count: number
}

/** Plain data. */
export interface SeriesRecorder {
  controller: string
  /** ms since 1970 at the clock's zero. */
  epoch: number
  recorded: number
  remembered: Map<string, Remembered>
}

/** ms: a series is over when nothing came for so long; its count is written that often. */
const overAfter = 360_000
const refreshEvery = 1_800_000

export function newSeriesRecorder(controller: string, epoch: number): SeriesRecorder {
  return { controller, epoch, recorded: 0, remembered: new Map() }
}

function reference({
  apiVersion = 'v1',
  kind,
  metadata: { namespace, name, uid, resourceVersion },
}: KubernetesObject): ObjectReference {
  return { kind, ...(namespace && { namespace }), name, uid, apiVersion, ...(resourceVersion && { resourceVersion }) }
}

const microseconds = (time: number) => new Date(time).toISOString().replace('Z', '000Z')

function seriesPatch({ epoch }: SeriesRecorder, { path, count, at }: Remembered): ApiRequest {
  const series = { count, lastObservedTime: microseconds(epoch + at) }
  return {
    method: 'PATCH',
    path,
    headers: { 'content-type': 'application/strategic-merge-patch+json' },
    body: { series },
  }
}

/** Records what happened at `now` (ms of the virtual clock). @returns the request that tells of it, if one does */
export function recordSeries(
  recorder: SeriesRecorder,
  { regarding, related, type, reason, action, note }: Happening,
  now: number,
): ApiRequest | undefined {
  const { controller, epoch, remembered } = recorder
  const about = reference(regarding)
  const other = related && reference(related)
  const key = JSON.stringify([type, action, reason, about, other])
  const before = remembered.get(key)
  if (before) {
    const isNew = before.count === 0
    const again = { ...before, at: now, count: before.count + 1, ...(isNew && { written: now }) }
    remembered.set(key, again)
    return isNew ? seriesPatch(recorder, again) : undefined
  }
  const namespace = about.namespace ?? 'default'
  // Nanoseconds, as upstream's names have them; the count keeps those of one millisecond apart.
  const id = (BigInt(Math.trunc(epoch + now)) * 1_000_000n + BigInt(++recorder.recorded)).toString(16)
  const name = `${about.name}.${id}`
  const path = `/apis/events.k8s.io/v1/namespaces/${namespace}/events`
  remembered.set(key, { path: `${path}/${name}`, at: now, written: now, count: 0 })
  return {
    method: 'POST',
    path,
    body: {
      apiVersion: 'events.k8s.io/v1',
      kind: 'Event',
      metadata: { name, namespace },
      eventTime: microseconds(epoch + now),
      reportingController: controller,
      reportingInstance: `${controller}-control-plane`,
      action,
      reason,
      regarding: about,
      ...(other && { related: other }),
      note,
      type,
    },
  }
}

/** What time brings, to be called now and then: counts are written, and what is over is forgotten. */
export function finishSeries(recorder: SeriesRecorder, now: number): ApiRequest[] {
  const requests: ApiRequest[] = []
  for (const [key, event] of recorder.remembered) {
    const isOver = now - event.at >= overAfter
    if (event.count && (isOver || now - event.written >= refreshEvery)) {
      requests.push(seriesPatch(recorder, event))
      recorder.remembered.set(key, { ...event, written: now })
    }
    if (isOver)
      recorder.remembered.delete(key)
  }
  return requests
}
