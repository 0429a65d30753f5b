/**
 * Which watchers a change may concern, found without asking all of them:
 * by resource, and pods by their node, as most watches of pods are kubelets'.
 *
 * Models the trigger index in staging/src/k8s.io/apiserver/pkg/storage/cacher/cacher.go
 */
import type { CacheEvent } from './watch-cache.ts'
import type { Watcher } from './watchers.ts'

/** Watchers of one resource: those of a node's pods, and all others. */
interface Group { byNode: Map<string, Set<Watcher>>, others: Set<Watcher> }

type Watchers = Record<string, Watcher>

/** Not state: made from the watchers where it is missing. */
const indexes = new WeakMap<Watchers, Map<string, Group>>()

function nodeOf({ resource, fields }: Watcher): string | undefined {
  return resource === 'pods' ? /^spec\.nodeName==?([^,!=]+)$/.exec(fields)?.[1] : undefined
}

/** The set that a watcher belongs to. */
function setOf(index: Map<string, Group>, watcher: Watcher): Set<Watcher> {
  let group = index.get(watcher.resource)
  if (!group)
    index.set(watcher.resource, group = { byNode: new Map(), others: new Set() })
  const node = nodeOf(watcher)
  if (node === undefined)
    return group.others
  let own = group.byNode.get(node)
  if (!own)
    group.byNode.set(node, own = new Set())
  return own
}

function indexOf(watchers: Watchers): Map<string, Group> {
  let index = indexes.get(watchers)
  if (!index) {
    index = new Map()
    for (const watcher of Object.values(watchers))
      setOf(index, watcher).add(watcher)
    indexes.set(watchers, index)
  }
  return index
}

export function addWatcher(watchers: Watchers, watcher: Watcher): void {
  const index = indexOf(watchers)
  watchers[watcher.id] = watcher
  setOf(index, watcher).add(watcher)
}

export function removeWatcher(watchers: Watchers, id: string): void {
  const watcher = watchers[id]
  if (watcher)
    setOf(indexOf(watchers), watcher).delete(watcher)
  delete watchers[id]
}

/** The watchers of a resource that a change may concern. */
export function concerned(watchers: Watchers, resource: string, { object, previous }: CacheEvent): Watcher[] {
  const group = indexOf(watchers).get(resource)
  if (!group)
    return []
  if (!group.byNode.size)
    return [...group.others]
  const nodes = new Set<string>([object.spec?.nodeName, previous?.spec?.nodeName])
  return [...group.others, ...[...nodes].flatMap(node => [...group.byNode.get(node) ?? []])]
}
