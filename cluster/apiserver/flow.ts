/**
 * A request's way through the server, written as one straight function that asks for what it needs by yielding plain
 * data.
 * Whoever runs it answers: at once from a store at hand, or by a message to etcd (server.ts). A request in flight
 * is then the list of answers so far: running the function again over that list brings it to where it stood.
 */
import type { RangeRequest, RangeResponse, TxnRequest, TxnResponse } from '../etcd/kv.ts'
import type { HttpRequest } from '../http.ts'
import type { User } from './context.ts'
import type { Drawn } from './drawn.ts'
import type { Doc } from './status.ts'
import type { Form } from './tables/table.ts'

/** The stages that a request passes, in their order. */
export type Stage
  = 'authentication' | 'authorization' | 'mutating-admission' | 'validation' | 'validating-admission' | 'storage'

/** What the server has found out about a request so far. */
export interface Known {
  user?: User
  /** Why it was allowed, in the authorizer's words; '' where it gives no reason. */
  reason?: string
  /** The object as it is now: what was sent, and what has been added. */
  object?: Doc
}

/** What a flow asks for. */
export type Effect
  = | { ask: 'stage', stage: Stage }
    | { ask: 'range', request: RangeRequest }
    | { ask: 'txn', request: TxnRequest }
    /** Objects of a watch cache, all or those of a namespace, or one. */
    | { ask: 'cached', resource: string, namespace?: string, name?: string }
    /** Wait (at most three seconds) until the cache has seen a revision; answers with the one that it has. */
    | { ask: 'fresh', resource: string, revision: number }
    /** A cache that isn't made at the start: it is filled if nobody has asked before. */
    | { ask: 'serve', resource: string }
    /** Keys and objects of a cache as they were at a revision; undefined when it doesn't go back that far. */
    | { ask: 'snapshot', resource: string, revision: number }
    /** What the kubelet of a node knows or does; answers with KubeletAnswer. */
    | { ask: 'kubelet', node: string, call: 'Logs', request: LogsRequest }
    | { ask: 'kubelet', node: string, call: 'Exec', request: ExecRequest }
    | { ask: 'kubelet', node: string, call: 'PortForward', request: PortForwardRequest }
    /** What a pod's program says to HTTP, over the network; answers with Reply. */
    | { ask: 'pod', node: string, address: string, port: number, http: HttpRequest }
    /** A watch is to be opened: answers with its id. */
    | { ask: 'watch', watch: WatchRequest }
    /** Nothing: it tells what it has found out. */
    | { ask: 'note', known: Known }
    /** What is given for something that is else drawn by chance (drawn.ts); undefined: nothing. */
    | { ask: 'given', kind: keyof Drawn, key: string }
    /** Random characters: letters and digits as in generated names, or hexadecimal ones. */
    | { ask: 'random', length: number, hex?: boolean }

/** What a kubelet is asked for, as `Logs`. */
interface LogsRequest {
  namespace: string
  name: string
  container: string
  previous?: boolean
  tailLines?: number
  timestamps?: boolean
  since?: number
}
/**
 * A command in a container, as `Exec`: with all that it reads, and what an earlier command of the same shell has left.
 */
interface ExecRequest {
  namespace: string
  name: string
  container: string
  command: readonly string[]
  input?: string
  state?: Doc
  attached?: true
}
/** HTTP to a port of a pod, as `PortForward`. Answered with a Reply. */
export interface PortForwardRequest { namespace: string, name: string, port: number, http: HttpRequest }
/** What it answers, as `LogsResponse` or `ExecResponse`: a text, a Status, or what the command came to. */
export interface KubeletAnswer { status: number, body: string | Doc }

/** A watch as asked for. */
export interface WatchRequest {
  resource: string
  namespace: string
  labels: string
  fields: string
  /** Events after this one; undefined: the present state first, as ADDED. */
  after?: number
  bookmarks: boolean
  /** A bookmark marks the end of the initial events. */
  initialEventsEnd: boolean
  timeoutSeconds?: number
  /** Objects are wanted in this form. */
  form?: Form
  /** Events in the words of events.k8s.io. */
  newerGroup?: boolean
}

export type Flow<T> = Generator<Effect, T, any>

/** One object in a cache. */
export interface CachedObject {
  key: string
  object: Doc
}

export function* enter(stage: Stage): Flow<void> {
  yield { ask: 'stage', stage }
}

export function* note(known: Known): Flow<void> {
  yield { ask: 'note', known }
}

export function* range(request: RangeRequest): Flow<RangeResponse> {
  return yield { ask: 'range', request }
}

export function* txn(request: TxnRequest): Flow<TxnResponse> {
  return yield { ask: 'txn', request }
}

/** Has a resource's objects cached that are cached only on demand. */
export function* serve(resource: string): Flow<void> {
  yield { ask: 'serve', resource }
  yield { ask: 'fresh', resource, revision: 1 }
}

/** All objects of a resource (of a namespace) that the server's own cache holds, in the order of their keys. */
export function* cachedList(resource: string, namespace?: string): Flow<CachedObject[]> {
  return yield { ask: 'cached', resource, ...(namespace && { namespace }) }
}

export function* cachedOne(resource: string, namespace: string, name: string): Flow<Doc | undefined> {
  const found: CachedObject[] = yield { ask: 'cached', resource, ...(namespace && { namespace }), name }
  return found[0]?.object
}

export function* random(length: number, hex = false): Flow<string> {
  return yield { ask: 'random', length, ...(hex && { hex }) }
}

/** What the input gives for something drawn by chance, if it does. */
export function* given(kind: keyof Drawn, key: string): Flow<string | undefined> {
  return yield { ask: 'given', kind, key }
}

/** A random UUID. */
export function* uuid(): Flow<string> {
  const digits = yield* random(32, true)
  return `${digits.slice(0, 8)}-${digits.slice(8, 12)}-4${digits.slice(13, 16)}-a${digits.slice(17, 20)}-${digits.slice(20)}`
}
