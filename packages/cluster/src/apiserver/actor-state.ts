/** State and message types of the API server actor. */
import type { RangeRequest, TxnRequest } from '../etcd/kv.ts'
import type { MessageSummary } from '../message-trace.ts'
import type { RandomOverrides } from './random-overrides.ts'
import type { ApiServerConfig, UserInfo } from './request-context.ts'
import type { RequestStage } from './request-effects.ts'
import type { ApiRequest } from './request-info.ts'
import type { ApiServerState } from './state.ts'
import type { ApiResponse } from './status-errors.ts'
import type { WatchEvent } from './watchers.ts'
import { createApiServerState } from './state.ts'

/**
 * Clients send `Request` and `CloseWatch`. The server replies with `Response`, and for a watch with `WatchEvent`s until
 * `WatchClosed`. The client chooses `id`.
 */
/** `by` is the subcomponent to show in the trace, e.g. `deployment-controller`. */
export interface RequestMessage {
  id: number
  request: ApiRequest
  by?: string
}
export interface ResponseMessage {
  id: number
  response: ApiResponse
}
export interface WatchEventMessage {
  id: number
  event: WatchEvent
}
export interface WatchEndMessage {
  id: number
}

/** The result of a flow's effect: a value or an etcd error. */
export type EffectResult = { value: unknown } | { error: string }

/** A request being processed. Replaying its flow over `log` restores its position. */
export interface InFlightRequest {
  key: string
  client: string
  id: number
  request: ApiRequest
  /** Shown in the trace. */
  summary: MessageSummary
  /** Simulated time in ms. */
  arrived: number
  /** When it times out, in ms. */
  deadline: number
  log: EffectResult[]
  stage?: RequestStage
  /** The pending call to etcd or a kubelet. */
  asked?:
    | { call: 'Range' | 'Txn'; request: RangeRequest | TxnRequest; endpoint: string; number: number }
    | { call: 'kubelet'; endpoint: string; number: number }
  /** The cache revision that it is waiting for. */
  fresh?: { resource: string; revision: number }
}

/** State of the etcd watch for one resource. */
export interface CacheFeed {
  phase: 'listing' | 'watching' | 'lost'
  /** Sequence number of the current list or watch, to detect stale responses. */
  number: number
  endpoint: string
  /** When the watch was lost, ms. */
  lostAt?: number
}

/** Actor state (plain data). */
export interface ApiServerActor {
  endpoints: string[]
  endpoint: number
  /** Unix time in ms at which the simulation started. */
  epoch: number
  options: Partial<ApiServerConfig>
  /** Client certificate users, by client name. */
  users: Record<string, UserInfo>
  server: ApiServerState
  flights: Record<string, InFlightRequest>
  /** Request keys by call number. */
  calls: Record<number, string>
  /** Requests waiting for a cache to catch up, by resource. */
  waiting: Record<string, string[]>
  feeds: Record<string, CacheFeed>
  /** Number of pending bootstrap writes. */
  bootstrap: number
  /** Whether all caches have been filled. */
  serving: boolean
  /** Requests received before the server was ready. */
  early: { client: string; message: RequestMessage }[]
  /** Clients by watch id. */
  clients: Record<string, { client: string; id: number }>
  numbers: number
  /** Whether request stages take time and are sent as messages. */
  stages: boolean
  /** A generator for names and UIDs. Heartbeats draw from the simulation's, so its values depend on the time. */
  nameGenerator?: { random: number }
  /** On-demand caches that existed before a restart. */
  demanded?: string[]
  /** The deadline timer's time in ms, or Infinity if it isn't set. */
  deadline: number
  /** Unix time in ms of the next watch bookmark or timeout, or Infinity if no timer is set. */
  watchersDue: number
  /** The revision that the next compaction goes up to. */
  compactTo: number
}

/** Creates the state of a server that uses the given etcd members. */
export function createApiServerActor(
  endpoints: string[],
  options: Partial<ApiServerConfig>,
  users: Record<string, UserInfo>,
  epoch: number,
  drawn: RandomOverrides = {},
): ApiServerActor {
  return {
    endpoints,
    endpoint: 0,
    epoch,
    options,
    users,
    server: createApiServerState(options, 1, drawn),
    flights: {},
    calls: {},
    waiting: {},
    feeds: {},
    bootstrap: 0,
    serving: false,
    early: [],
    clients: {},
    numbers: 0,
    stages: true,
    deadline: Infinity,
    watchersDue: Infinity,
    compactTo: 0,
  }
}

export const getCurrentEtcdMember = (actor: ApiServerActor): string => actor.endpoints[actor.endpoint]!

/** Fails over to the next etcd member. */
export function switchEtcdMember(actor: ApiServerActor): void {
  actor.endpoint = (actor.endpoint + 1) % actor.endpoints.length
}

/** Returns a client's certificate user. Components get the names that kubeadm gives them. */
export function getCertificateUser(actor: ApiServerActor, client: string): UserInfo {
  const [component = '', node] = client.split('/')
  const groups = ['system:authenticated']
  const known = actor.users[client] ?? actor.users[component]
  if (known) return known
  if (component === 'kubelet') return { name: `system:node:${node ?? ''}`, groups: ['system:nodes', ...groups] }
  return /^(?:kube-|cloud-)/.test(component)
    ? { name: `system:${component}`, groups }
    : { name: 'kubernetes-admin', groups: ['system:masters', ...groups] }
}
