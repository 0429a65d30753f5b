/** What the caches of both kinds of watch share. */
import type { TimelineCache, TimelineCacheItem } from '#scenes/frames'

/** More lanes leave no room for their caches. */
export const MAX_CACHED_LANES = 2
/** Every frame has every cache, and no column has room for more. */
const MAX_ITEMS = 12

/** `revision` is that of its last change. */
export type KnownItem = Omit<TimelineCacheItem, 'rank'> & { revision: number }

export function createCache(known: readonly KnownItem[], size = known.length): TimelineCache {
  const latestFirst = known.toSorted((a, b) => b.revision - a.revision)
  const items = known.map(item => {
    const { revision, ...fields } = item
    return { ...fields, rank: latestFirst.indexOf(item) }
  })

  return { items: items.filter(({ rank }) => rank < MAX_ITEMS), size }
}
