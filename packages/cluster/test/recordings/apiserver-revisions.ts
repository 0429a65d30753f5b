import type { ApiRequest } from '../../src/apiserver/request-info.ts'
import type { WatchEvent } from '../../src/apiserver/watchers.ts'
import type { DirectServer } from '../apiserver/direct-server.ts'
import type { GeneratedValues } from './apiserver-compare.ts'
import type { UnmodelledState } from './apiserver-unmodelled-state.ts'
import { handleDirectRequest } from '../apiserver/direct-server.ts'
import { servePut } from '../etcd/call-etcd.ts'

export type SessionLine =
  | {
      k: 'note'
      sleep_s?: number
      server?: { 'authorization-mode': string; 'anonymous-auth': boolean; 'extra-flags': string[] }
    }
  | {
      k: 'request'
      method: string
      path: string
      headers?: Record<string, string>
      body?: unknown
      status: number
      response: any
      response_headers?: Record<string, string | string[]>
    }
  | { k: 'watch'; id: string; path: string; headers?: Record<string, string>; status: number; response?: any }
  | { k: 'event'; id: string; event: any }
  | { k: 'closed'; id: string; by: string }

export interface OpenWatch {
  /** The model's watch ID, or undefined if the watch isn't modelled. */
  own?: string
  events: WatchEvent[]
  bookmarks: string[]
  /** Whether it was opened while the model's revision differed from the recording's. */
  adrift: boolean
  closed: boolean
}

export interface ApiServerReplay {
  direct: DirectServer
  now: number
  chosen: GeneratedValues
  taint: UnmodelledState
  /** Whether the next revision must come from the recording: at the start, and after an unmodelled write. */
  adrift: boolean
  watches: Map<string, OpenWatch>
}

function advanceToRevision(replay: ApiServerReplay, revision: number): void {
  while (replay.direct.etcd.store.revision < revision) servePut(replay.direct.etcd, { key: 'elsewhere', value: '' })
}

/** The response to a delete or binding has no revision, but a watch event may have it. */
function alignByEvent(
  replay: ApiServerReplay,
  line: SessionLine & { k: 'request' },
  next: readonly SessionLine[],
): void {
  const name = line.path
    .split('?')[0]!
    .split('/')
    .find((_, index, parts) => index === parts.length - (/\/(?:binding|status)$/.test(line.path) ? 2 : 1))
  const eventLine = next.find(
    each => each.k !== 'event' || (each.event.type !== 'BOOKMARK' && each.event.object?.metadata?.name === name),
  )
  if (line.method === 'GET' || eventLine?.k !== 'event' || line.path.endsWith('/eviction')) return
  const target = Number(eventLine.event.object.metadata.resourceVersion) - 1
  if (target < replay.direct.etcd.store.revision) return
  advanceToRevision(replay, target)
  replay.chosen.firstRevision ||= target + 1
  replay.adrift = false
}

/** Advances the model to the recording's revision before a request, if it can't know that revision. */
export function alignRevision(
  replay: ApiServerReplay,
  request: ApiRequest,
  line: SessionLine & { k: 'request' },
  next: readonly SessionLine[],
): void {
  const recorded = Number(line.response?.metadata?.resourceVersion)
  if (!replay.adrift || line.status >= 300) return
  if (!(recorded > 0)) return alignByEvent(replay, line, next)
  const write = line.method !== 'GET'
  const isList = Array.isArray(line.response.items)
  if (!write && (!isList || line.path.includes('resourceVersion=') || line.path.includes('continue='))) return
  const before = replay.direct.etcd.store.revision
  let target = recorded
  if (write && !isList) {
    const trial = handleDirectRequest(structuredClone(replay.direct), request, replay.now)
    if (
      trial.status !== line.status ||
      typeof trial.body === 'string' ||
      trial.body.metadata?.resourceVersion === undefined ||
      Number(trial.body.metadata.resourceVersion) <= before
    ) {
      return
    }
    target = recorded - (Number(trial.body.metadata.resourceVersion) - before)
  }
  if (target < before) return
  advanceToRevision(replay, target)
  replay.chosen.firstRevision ||= target + 1
  replay.adrift = false
}
