import type { RandomOverrides } from '../../src/apiserver/random-overrides.ts'
import type { ApiServerConfig } from '../../src/apiserver/request-context.ts'
import type { FlowEffect } from '../../src/apiserver/request-effects.ts'
import type { ApiRequest } from '../../src/apiserver/request-info.ts'
import type { ApiServerState } from '../../src/apiserver/state.ts'
import type { ApiResponse } from '../../src/apiserver/status-errors.ts'
import type { Watcher, WatchEvent } from '../../src/apiserver/watchers.ts'
/**
 * A synchronous API server over an in-memory etcd, for replays, tests and scripts. It runs the same flows as server.ts,
 * without messages.
 */
import type { EtcdServer } from '../../src/etcd/server.ts'
import { createBootstrapObjects, createVirtualObjects } from '../../src/apiserver/bootstrap.ts'
import { handleRequest } from '../../src/apiserver/handle-request.ts'
import { resourceTypes } from '../../src/apiserver/registry/resources.ts'
import { formatTimestamp } from '../../src/apiserver/request-context.ts'
import { createApiServerState, resolveLocalEffect } from '../../src/apiserver/state.ts'
import { throwNotModelled } from '../../src/apiserver/status-errors.ts'
import { advanceRevision, createWatchCache, processEtcdEvent } from '../../src/apiserver/watch-cache.ts'
import { findCandidateWatchers, removeWatcher } from '../../src/apiserver/watcher-index.ts'
import { advanceWatcher, convertWatchEvent, toWatchEvent } from '../../src/apiserver/watchers.ts'
import { getPrefixRangeEnd } from '../../src/etcd/kv.ts'
import {
  createEtcdServer,
  drainWatchResponses,
  openStream,
  serveCompaction,
  serveRange,
  serveTxn,
  serveWatchCreate,
} from '../../src/etcd/server.ts'
import { servePut } from '../etcd/call-etcd.ts'

/** The server, its etcd, and undelivered events by watch id. */
export interface DirectServer {
  server: ApiServerState
  etcd: EtcdServer
  pending: Record<string, WatchEvent[]>
  /** State of the random number generator. */
  seed: number
  /** When the next compaction is due, ms, and up to which revision. */
  compactAt: number
  compactTo: number
}

const stream = 'kube-apiserver'

/** The linear congruential generator of Numerical Recipes. Names and UIDs only need to differ. */
function nextRandom(direct: DirectServer): number {
  direct.seed = (direct.seed * 1664525 + 1013904223) % 2 ** 32
  return direct.seed / 2 ** 32
}

/** Creates a server with the bootstrap objects. `now` is Unix time in ms. */
export function createDirectServer(
  config: Partial<ApiServerConfig> = {},
  now = 0,
  seed = 1,
  drawn: RandomOverrides = {},
): DirectServer {
  const etcd = createEtcdServer()
  const server = createApiServerState(config, etcd.store.revision, drawn)
  const direct: DirectServer = {
    server,
    etcd,
    pending: {},
    seed,
    compactAt: now + server.config.compactionInterval,
    compactTo: 0,
  }
  openStream(etcd, stream, now)
  resourceTypes.forEach(({ prefix }, index) =>
    serveWatchCreate(etcd, stream, {
      key: prefix,
      rangeEnd: getPrefixRangeEnd(prefix),
      watchId: index + 1,
      prevKv: true,
    }),
  )
  for (const resource of ['clusterroles', 'clusterrolebindings']) {
    const objects = createVirtualObjects(resource, server.config, formatTimestamp(now))
    server.caches[resource] = createWatchCache(resource, etcd.store.revision, server.config.cacheCapacity, objects)
  }
  for (const { key, object } of createBootstrapObjects(formatTimestamp(now))) servePut(etcd, { key, value: object })
  drain(direct, now)
  return direct
}

/** Applies etcd's events to the caches and queues them for watchers. */
function drain(direct: DirectServer, now: number): void {
  for (const { watchId, events } of drainWatchResponses(direct.etcd, stream)) {
    const cache = direct.server.caches[resourceTypes[watchId - 1]?.resource ?? '']
    for (const event of cache ? events : []) {
      const change = processEtcdEvent(cache!, event)
      for (const watcher of findCandidateWatchers(direct.server.watchers, cache!.resource, change)) {
        const watchEvent = toWatchEvent(watcher, change)
        if (watchEvent) direct.pending[watcher.id]!.push(convertWatchEvent(watcher, watchEvent, now))
      }
    }
  }
}

function resolveEffect(direct: DirectServer, effect: FlowEffect, now: number): unknown {
  const local = resolveLocalEffect(
    direct.server,
    effect,
    now,
    () => nextRandom(direct),
    (watcher, events) => {
      direct.pending[watcher.id] = events.map(event => convertWatchEvent(watcher, event, now))
    },
  )
  if (local) return local.answer
  switch (effect.ask) {
    case 'range':
      return serveRange(direct.etcd, effect.request)
    case 'txn': {
      const response = serveTxn(direct.etcd, effect.request)
      drain(direct, now)
      return response
    }
    case 'fresh': {
      const cache = direct.server.caches[effect.resource]!
      if (cache.revision < effect.revision) advanceRevision(cache, direct.etcd.store.revision)
      return cache.revision
    }
    case 'kubelet':
      return throwNotModelled('logs of a server without kubelets')
    default:
      return undefined
  }
}

/** Handles a request that arrives at `now`. Watch events are available immediately. */
export function handleDirectRequest(direct: DirectServer, request: ApiRequest, now: number): ApiResponse {
  advanceDirectServer(direct, now)
  const flow = handleRequest(request, direct.server.config, now)
  let step = flow.next()
  while (!step.done) {
    try {
      step = flow.next(resolveEffect(direct, step.value, now))
    } catch (error) {
      step = flow.throw(error)
    }
  }
  return step.value
}

/** Runs due compactions, bookmarks and watch timeouts. */
export function advanceDirectServer(direct: DirectServer, now: number): void {
  const { server, etcd } = direct
  while (direct.compactAt <= now) {
    // Compact up to the revision of one interval ago, and record that in compact_rev_key.
    const previous = direct.compactTo
    servePut(etcd, { key: 'compact_rev_key', value: String(previous) })
    direct.compactTo = etcd.store.revision
    if (previous > etcd.store.compactRevision) {
      serveCompaction(etcd, { revision: previous })
      for (const cache of Object.values(server.caches)) cache.compacted = previous
    }
    direct.compactAt += server.config.compactionInterval
  }
  for (const watcher of Object.values(server.watchers)) {
    direct.pending[watcher.id]!.push(
      ...advanceWatcher(watcher, server.caches[watcher.resource]!, now).map(event =>
        convertWatchEvent(watcher, event, now),
      ),
    )
  }
}

/** Returns a watch's pending events and whether it is closed. */
export function takeEvents(direct: DirectServer, id: string): { events: WatchEvent[]; closed: boolean } {
  const watcher: Watcher | undefined = direct.server.watchers[id]
  return { events: direct.pending[id]?.splice(0) ?? [], closed: !watcher || watcher.closed }
}

/** Closes a watch from the client's side. */
export function closeWatch(direct: DirectServer, id: string): void {
  removeWatcher(direct.server.watchers, id)
  delete direct.pending[id]
}
