/** A watcher's cache, from nothing but the lists and events that it has received. */
import type { Unstructured } from '#cluster/apiserver'
import type { WatchResponse } from './watch-client.ts'
import { getObjectId } from './name-objects.ts'

/** Objects by their ID. */
export type ObjectCache = ReadonlyMap<string, Unstructured>

/** `kind` is that of the objects, which the items of a list lack. */
export function replayResponses(kind: string, responses: readonly WatchResponse[]): ObjectCache {
  const cache = new Map<string, Unstructured>()

  for (const { type, objects } of responses) {
    if (type === 'LIST') cache.clear()

    for (const item of objects) {
      const object = { ...item, kind }
      if (type === 'DELETED') cache.delete(getObjectId(object))
      else cache.set(getObjectId(object), object)
    }
  }

  return cache
}

/** The objects that are new in `after`, those that have another version there, and those that it lacks. */
export function compareCaches(
  before: ObjectCache,
  after: ObjectCache,
): Record<'added' | 'updated' | 'dropped', Unstructured[]> {
  const isUpdated = (id: string) => before.get(id)!.metadata.resourceVersion !== after.get(id)!.metadata.resourceVersion
  const select = (cache: ObjectCache, test: (id: string) => boolean) =>
    [...cache].filter(([id]) => test(id)).map(([, object]) => object)

  return {
    added: select(after, id => !before.has(id)),
    updated: select(after, id => before.has(id) && isUpdated(id)),
    dropped: select(before, id => !after.has(id)),
  }
}
