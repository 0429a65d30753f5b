/**
 * Open watches: event filtering, bookmarks and timeouts.
 * Models staging/src/k8s.io/apiserver/pkg/storage/cacher/cache_watcher.go
 */
import type { WatchRequest } from './request-effects.ts'
import type { Unstructured } from './status-errors.ts'
import type { CacheEvent, WatchCache, WatchEventType } from './watch-cache.ts'
import { matchesSelector } from '../selectors.ts'
import { copyWithRevision, getStorageKey } from './etcd-storage.ts'
import { toEventsV1 } from './event-conversion.ts'
import { getApiVersion } from './registry/resource-type.ts'
import { getResourceType } from './registry/resources.ts'
import { decodeObject } from './schema/decode.ts'
import { matchesFieldSelector, parseFieldSelector } from './selectors/field-selector.ts'
import { parseLabelSelector } from './selectors/label-selector.ts'
import { createTooOldStatus } from './status-errors.ts'
import { convertWatchObject } from './tables/convert-to-table.ts'
import { getEventsSince, listByPrefix } from './watch-cache.ts'

/** An event as a watcher gets it. */
export interface WatchEvent {
  type: WatchEventType | 'BOOKMARK' | 'ERROR'
  object: Unstructured
}

/** An open watch. `reached` is the last revision sent to its client. */
export interface Watcher extends WatchRequest {
  id: string
  prefix: string
  reached: number
  /** Events up to this revision are skipped. */
  from: number
  bookmarkAt?: number
  closesAt?: number
  closed: boolean
  /** Whether an event has been sent. Only the first Table includes the columns. */
  hasSentEvent?: boolean
}

/** Bookmark interval, and how long before the timeout the last bookmark is sent, in ms. */
const bookmarkInterval = 60_000
const lastBookmark = 2_000

/** Compiled selectors per watcher. Not simulation state: recompiled when missing. */
const selections = new WeakMap<Watcher, (object: Unstructured) => boolean>()

/** Returns a test for a watch's label and field selectors. */
export function compileWatchSelectors(
  request: Pick<WatchRequest, 'resource' | 'labels' | 'fields'>,
): (object: Unstructured) => boolean {
  const type = getResourceType(request.resource)
  const labels = parseLabelSelector(request.labels)
  const fields = parseFieldSelector(request.fields, type)
  return object => matchesFieldSelector(fields, object, type) && matchesSelector(labels, object.metadata.labels)
}

function matchesWatcher(watcher: Watcher, object: Unstructured): boolean {
  const matches = selections.get(watcher) ?? compileWatchSelectors(watcher)
  selections.set(watcher, matches)
  return matches(object)
}

/**
 * Converts a cache event for a watcher. An object that starts matching is ADDED, and one that stops matching is
 * DELETED.
 */
export function toWatchEvent(
  watcher: Watcher,
  { type, key, revision, object, previous }: CacheEvent,
): WatchEvent | undefined {
  if (watcher.closed || revision <= watcher.from || !key.startsWith(watcher.prefix)) return undefined
  const before = previous !== undefined && matchesWatcher(watcher, previous)
  const after = type !== 'DELETED' && matchesWatcher(watcher, object)
  if (!before && !after) return undefined
  watcher.reached = revision
  if (!after) return { type: 'DELETED', object: type === 'DELETED' ? object : copyWithRevision(previous!, revision) }
  return { type: before ? 'MODIFIED' : 'ADDED', object }
}

/** Converts an event to the requested format (events.k8s.io or a Table). `now` is Unix time in ms. */
export function convertWatchEvent(watcher: Watcher, event: WatchEvent, now: number): WatchEvent {
  const { form, newerGroup, resource } = watcher
  if (!form && !newerGroup) return event
  const { type, object } = event
  const first = !watcher.hasSentEvent
  watcher.hasSentEvent = true
  return {
    type,
    object: form
      ? convertWatchObject(object, type, resource, form, now, first)
      : type === 'ERROR'
        ? object
        : toEventsV1(object),
  }
}

/** A bookmark is an empty object with only a resourceVersion. */
function createBookmark({ resource }: Watcher, revision: number, initialEventsEnd = false): WatchEvent {
  const type = getResourceType(resource)
  const { object } = (type.read ?? decodeObject)({ metadata: {} }, type.kind, getApiVersion(type))
  const annotations = initialEventsEnd && { annotations: { 'k8s.io/initial-events-end': 'true' } }
  return { type: 'BOOKMARK', object: { ...object, metadata: { resourceVersion: String(revision), ...annotations } } }
}

function scheduleBookmark(watcher: Watcher, now: number): void {
  if (!watcher.bookmarks) return
  const last = watcher.closesAt === undefined ? Infinity : watcher.closesAt - lastBookmark
  const due = Math.min(now + bookmarkInterval, last > now ? last : Infinity)
  delete watcher.bookmarkAt
  if (due < Infinity) watcher.bookmarkAt = due
}

/** Opens a watch on a cache. Returns the watcher and its initial events. */
export function openWatcher(
  id: string,
  request: WatchRequest,
  cache: WatchCache,
  now: number,
): { watcher: Watcher; events: WatchEvent[] } {
  const { resource, namespace, after, timeoutSeconds, initialEventsEnd } = request
  const prefix = getStorageKey(getResourceType(resource), namespace, '').replace(/\/\/$/, '/')
  const watcher: Watcher = {
    ...request,
    id,
    prefix,
    from: after ?? cache.revision,
    reached: after ?? cache.revision,
    closed: false,
    ...(timeoutSeconds && { closesAt: now + timeoutSeconds * 1000 }),
  }
  scheduleBookmark(watcher, now)
  if (after === undefined) {
    const present = listByPrefix(cache, prefix)
      .filter(({ object }) => matchesWatcher(watcher, object))
      .map(({ object }): WatchEvent => ({ type: 'ADDED', object }))
    return {
      watcher,
      events: [...present, ...(initialEventsEnd ? [createBookmark(watcher, cache.revision, true)] : [])],
    }
  }
  const history = getEventsSince(cache, after)
  if ('oldest' in history) {
    watcher.closed = true
    return { watcher, events: [{ type: 'ERROR', object: createTooOldStatus(after, history.oldest) }] }
  }
  return { watcher, events: history.flatMap(event => toWatchEvent(watcher, event) ?? []) }
}

/** Returns due bookmarks if the revision has advanced, and closes the watcher on timeout. */
export function advanceWatcher(watcher: Watcher, cache: WatchCache, now: number): WatchEvent[] {
  const events: WatchEvent[] = []
  while (!watcher.closed && watcher.bookmarkAt !== undefined && watcher.bookmarkAt <= now) {
    if (cache.revision > watcher.reached) {
      events.push(createBookmark(watcher, cache.revision))
      watcher.reached = cache.revision
    }
    scheduleBookmark(watcher, watcher.bookmarkAt)
  }
  if (watcher.closesAt !== undefined && watcher.closesAt <= now) watcher.closed = true
  return events
}
