import type { TimelineCache } from '#scenes/frames'
import type { KnownItem } from '../create-cache.ts'
import type { EtcdDelivery } from './recording-types.ts'
import { createCache } from '../create-cache.ts'
import { formatKey } from './describe-action.ts'

/** Whether a watch has missed a change since it was last open. */
function hasMissedChange(history: readonly EtcdDelivery[]): boolean {
  const lastOpen = history.findLastIndex(({ state }) => state === 'open')
  return history.slice(lastOpen + 1).some(({ isMatch, error }) => isMatch || error)
}

/** `histories` has the deliveries so far to each of a lane's watches. A watch on etcd starts without a list. */
export function describeKeyCache(histories: readonly EtcdDelivery[][]): TimelineCache {
  const events = histories
    .flat()
    .flatMap(delivery => delivery.events)
    .sort((a, b) => a.revision - b.revision)

  const keys = new Map<string, KnownItem>()
  for (const { type, revision, change } of events) {
    if (type === 'DELETE') keys.delete(change.key)
    else keys.set(change.key, { name: formatKey(change), revision })
  }

  return { ...createCache([...keys.values()]), isStale: histories.some(hasMissedChange) }
}
