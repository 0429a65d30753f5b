import type { RandomOverrides } from './random-overrides.ts'
/** The server's own state: plain data, changed in place. */
import type { ApiServerConfig } from './request-context.ts'
import type { CachedObject, FlowEffect } from './request-effects.ts'
import type { WatchCache } from './watch-cache.ts'
import type { Watcher, WatchEvent } from './watchers.ts'
import { getStorageKey } from './etcd-storage.ts'
import { takeOverride } from './random-overrides.ts'
import { getResourceType, resourceTypes } from './registry/resources.ts'
import { administrator } from './request-context.ts'
import { createWatchCache, getSnapshot, listByPrefix } from './watch-cache.ts'
import { addWatcher } from './watcher-index.ts'
import { openWatcher } from './watchers.ts'

/** Caches by resource, watchers by id. */
export interface ApiServerState {
  config: ApiServerConfig
  caches: Record<string, WatchCache>
  watchers: Record<string, Watcher>
  watches: number
  /** Remaining overrides for random values. */
  drawn: RandomOverrides
}

const defaultConfig: ApiServerConfig = {
  authorization: 'AlwaysAllow',
  anonymous: false,
  tokens: {},
  certificate: administrator,
  // Real caches start at 100 events and grow while those are under a minute old. This exceeds what any session needs.
  cacheCapacity: 10_000,
  compactionInterval: 300_000,
}

/** Creates a server with empty caches at an etcd revision. */
export function createApiServerState(
  config: Partial<ApiServerConfig> = {},
  revision = 1,
  drawn: RandomOverrides = {},
): ApiServerState {
  const full = { ...defaultConfig, ...config }
  return {
    config: full,
    caches: Object.fromEntries(
      resourceTypes.map(({ resource }) => [resource, createWatchCache(resource, revision, full.cacheCapacity)]),
    ),
    watchers: {},
    watches: 0,
    drawn: structuredClone(drawn),
  }
}

function findCachedObject({ objects }: WatchCache, key: string): CachedObject[] {
  const object = objects.get(key)
  return object ? [{ key, object }] : []
}

const nameAlphabet = 'bcdfghjklmnpqrstvwxz2456789'

/** Resolves an effect from the server's own state. Returns undefined for etcd calls, waits and stages. */
export function resolveLocalEffect(
  state: ApiServerState,
  effect: FlowEffect,
  now: number,
  nextRandom: () => number,
  onWatchOpened: (watcher: Watcher, events: WatchEvent[]) => void,
): { answer: unknown } | undefined {
  switch (effect.ask) {
    case 'cached': {
      const { namespace, name } = effect
      const cache = state.caches[effect.resource]
      if (!cache) return { answer: [] }
      const found: CachedObject[] =
        name === undefined
          ? listByPrefix(cache, '').filter(({ object: { metadata } }) => !namespace || metadata.namespace === namespace)
          : findCachedObject(cache, getStorageKey(getResourceType(effect.resource), namespace ?? '', name))
      return { answer: found }
    }
    case 'serve':
      return state.caches[effect.resource] && { answer: undefined }
    case 'snapshot':
      return { answer: getSnapshot(state.caches[effect.resource]!, effect.revision) }
    case 'random': {
      const alphabet = effect.hex ? '0123456789abcdef' : nameAlphabet
      return {
        answer: Array.from({ length: effect.length }, () => alphabet[Math.floor(nextRandom() * alphabet.length)]).join(
          '',
        ),
      }
    }
    case 'override':
      return { answer: takeOverride(state.drawn, effect.kind, effect.key) }
    case 'loads':
      return { answer: state.config.loads ?? [] }
    case 'note':
      return { answer: undefined }
    case 'watch': {
      const id = `watch-${++state.watches}`
      const { watcher, events } = openWatcher(id, effect.watch, state.caches[effect.watch.resource]!, now)
      addWatcher(state.watchers, watcher)
      onWatchOpened(watcher, events)
      return { answer: id }
    }
    default:
      return undefined
  }
}
