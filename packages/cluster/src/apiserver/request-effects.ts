/**
 * A flow handles a request as a generator that yields plain-data effects. Its driver resolves them, either directly or
 * by messaging etcd (server.ts). An in-flight request is stored as the results so far, and replaying them restores its
 * position.
 */
import type { RangeRequest, RangeResponse, TxnRequest, TxnResponse } from '../etcd/kv.ts'
import type { HttpRequest } from '../http.ts'
import type { RandomOverrides } from './random-overrides.ts'
import type { CpuLoad, UserInfo } from './request-context.ts'
import type { Unstructured } from './status-errors.ts'
import type { ResponseFormat } from './tables/convert-to-table.ts'

/** The stages that a request passes, in their order. */
export type RequestStage =
  | 'authentication'
  | 'authorization'
  | 'mutating-admission'
  | 'validation'
  | 'validating-admission'
  | 'storage'

/** What the server has determined about a request so far. */
export interface RequestDetails {
  user?: UserInfo
  /** The authorizer's reason for allowing it, or ''. */
  reason?: string
  /** The submitted object, with the changes made so far. */
  object?: Unstructured
}

/** An effect that a flow yields. */
export type FlowEffect =
  | { ask: 'stage'; stage: RequestStage }
  | { ask: 'range'; request: RangeRequest }
  | { ask: 'txn'; request: TxnRequest }
  /** Reads a watch cache: all objects, one namespace or one object. */
  | { ask: 'cached'; resource: string; namespace?: string; name?: string }
  /** Waits up to three seconds for the cache to reach a revision. Returns the cache's revision. */
  | { ask: 'fresh'; resource: string; revision: number }
  /** Fills an on-demand cache on first use. */
  | { ask: 'serve'; resource: string }
  /** Reads a cache at a revision. Returns undefined if that revision is too old. */
  | { ask: 'snapshot'; resource: string; revision: number }
  /** Calls a node's kubelet. Returns a KubeletResponse. */
  | { ask: 'kubelet'; node: string; call: 'Logs'; request: LogsRequest }
  | { ask: 'kubelet'; node: string; call: 'Exec'; request: ExecRequest }
  | { ask: 'kubelet'; node: string; call: 'PortForward'; request: PortForwardRequest }
  /** Sends an HTTP request to a pod. Returns a NetworkReply. */
  | { ask: 'pod'; node: string; address: string; port: number; http: HttpRequest }
  /** Opens a watch. Returns its id. */
  | { ask: 'watch'; watch: WatchRequest }
  /** Records request details. Returns nothing. */
  | { ask: 'loads' }
  | { ask: 'note'; known: RequestDetails }
  /** Takes a fixed value for something random (random-overrides.ts). Returns undefined if there is none. */
  | { ask: 'override'; kind: keyof RandomOverrides; key: string }
  /** Returns random characters, from the generated-name alphabet or hexadecimal. */
  | { ask: 'random'; length: number; hex?: boolean }

/** Payload of the kubelet's `Logs` call. */
interface LogsRequest {
  namespace: string
  name: string
  container: string
  previous?: boolean
  tailLines?: number
  timestamps?: boolean
  since?: number
}
/** Payload of the kubelet's `Exec` call: the command, its whole input, and shell state from earlier commands. */
interface ExecRequest {
  namespace: string
  name: string
  container: string
  command: readonly string[]
  input?: string
  state?: Unstructured
  attached?: true
}
/** Payload of the kubelet's `PortForward` call, which returns a NetworkReply. */
export interface PortForwardRequest {
  namespace: string
  name: string
  port: number
  http: HttpRequest
}
/** Payload of `LogsResponse` and `ExecResponse`: text, a Status or a command's result. */
export interface KubeletResponse {
  status: number
  body: string | Unstructured
}

/** Options of a watch. */
export interface WatchRequest {
  resource: string
  namespace: string
  labels: string
  fields: string
  /** Starts after this revision. If undefined, starts with ADDED events for the current state. */
  after?: number
  bookmarks: boolean
  /** A bookmark marks the end of the initial events. */
  initialEventsEnd: boolean
  timeoutSeconds?: number
  /** The requested response format. */
  form?: ResponseFormat
  /** Converts events to events.k8s.io. */
  newerGroup?: boolean
}

export type Flow<T> = Generator<FlowEffect, T, any>

/** One object in a cache. */
export interface CachedObject<T = Unstructured> {
  key: string
  object: T
}

export function* enterStage(stage: RequestStage): Flow<void> {
  yield { ask: 'stage', stage }
}

export function* recordDetails(known: RequestDetails): Flow<void> {
  yield { ask: 'note', known }
}

export function* readRange(request: RangeRequest): Flow<RangeResponse> {
  return yield { ask: 'range', request }
}

export function* runTxn(request: TxnRequest): Flow<TxnResponse> {
  return yield { ask: 'txn', request }
}

/** Starts an on-demand cache and waits until it is filled. */
export function* ensureCache(resource: string): Flow<void> {
  yield { ask: 'serve', resource }
  yield { ask: 'fresh', resource, revision: 1 }
}

/** Lists a resource's cached objects by key, optionally within a namespace. */
export function* listCached<T = Unstructured>(resource: string, namespace?: string): Flow<CachedObject<T>[]> {
  return yield { ask: 'cached', resource, ...(namespace && { namespace }) }
}

export function* getCached<T = Unstructured>(resource: string, namespace: string, name: string): Flow<T | undefined> {
  const found: CachedObject<T>[] = yield { ask: 'cached', resource, ...(namespace && { namespace }), name }
  return found[0]?.object
}

export function* readLoads(): Flow<readonly CpuLoad[]> {
  return yield { ask: 'loads' }
}

export function* generateRandomString(length: number, hex = false): Flow<string> {
  return yield { ask: 'random', length, ...(hex && { hex }) }
}

/** Returns the fixed value for something random, if one is configured. */
export function* getOverride(kind: keyof RandomOverrides, key: string): Flow<string | undefined> {
  return yield { ask: 'override', kind, key }
}

export function* generateUuid(): Flow<string> {
  const digits = yield* generateRandomString(32, true)
  return `${digits.slice(0, 8)}-${digits.slice(8, 12)}-4${digits.slice(13, 16)}-a${digits.slice(17, 20)}-${digits.slice(20)}`
}
