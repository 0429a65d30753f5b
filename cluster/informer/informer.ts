/**
 * One list and watch of the API server, and what it has told so far.
 * Every component that works with objects stands on this.
 *
 * Models staging/src/k8s.io/client-go/tools/cache (reflector.go, shared_informer.go): one watch that begins with
 * everything there is (`sendInitialEvents`), and goes on from the last version known when it ends.
 */
import type { WatchEvent } from '../apiserver/watchers.ts'
import type { KubernetesObject } from '../objects.ts'
import type { Context, Input } from '../simulation.ts'
import type { Connection } from './requests.ts'
import type { Store } from './store.ts'
import { pathOf, sendRequest } from './requests.ts'
import { keyOf, newStore, replace } from './store.ts'

/** What changed: `before` is absent of a new object, `object` of one that is gone. */
export interface Change {
  resource: string
  key: string
  before?: KubernetesObject
  object?: KubernetesObject
}

/** Plain data. */
export interface Informer {
  resource: string
  /** Only objects that these select: a query as the API takes it, `fieldSelector=spec.nodeName%3Dnode-1`. */
  selection: string
  /** ms after which all that is known is told again as if it had changed; absent: never. */
  resync?: number
  store: Store
  /** The version up to which everything is known. */
  version: number
  /** Whether the store has been filled once. */
  synced: boolean
  /** The request of the open watch. */
  watch?: number
  /** While a watch tells everything anew: what it has told so far. */
  initial?: Map<string, KubernetesObject>
  /** Failures in a row, and when the last one was, ms. */
  failures: number
  failedAt: number
}

/** Informers by their resource. */
export type Informers = Record<string, Informer>

export function newInformer(
  resource: string,
  { selection = '', resync }: { selection?: string, resync?: number } = {},
): Informer {
  return {
    resource,
    selection,
    ...(resync && { resync }),
    store: newStore(),
    version: 0,
    synced: false,
    failures: 0,
    failedAt: 0,
  }
}

/** ms: the first and the longest wait after a failure, and the quiet time after which counting begins anew. */
const backOff = { first: 800, longest: 30_000, forgottenAfter: 120_000 }

/** A watch lasts from five to ten minutes. */
const watchSeconds = (random: number) => Math.floor(300 * (1 + random))

/** Opens the watch: from the version known, or with everything there is. */
export function openInformer(informer: Informer, connection: Connection, context: Context): void {
  const anew = informer.version === 0
  const query = [
    informer.selection,
    'watch=true&allowWatchBookmarks=true',
    anew ? 'sendInitialEvents=true&resourceVersionMatch=NotOlderThan' : `resourceVersion=${informer.version}`,
    `timeoutSeconds=${watchSeconds(context.random())}`,
  ]
  if (anew)
    informer.initial = new Map()
  else
    delete informer.initial
  informer.watch = sendRequest(
    connection,
    { method: 'GET', path: `${pathOf(informer.resource)}?${query.filter(Boolean).join('&')}` },
    context,
  )
}

/**
 * The watch ended with an error: it is opened again after a while that doubles, and is up to doubled again by chance.
 */
function fail(informer: Informer, context: Context): void {
  delete informer.watch
  if (context.now - informer.failedAt > backOff.forgottenAfter)
    informer.failures = 0
  const wait = Math.min(backOff.first * 2 ** informer.failures, backOff.longest) * (1 + context.random())
  informer.failures += 1
  informer.failedAt = context.now
  context.setTimer(`informer ${informer.resource}`, wait, informer.resource)
}

/** Everything has been told: the store is replaced as a whole, and the differences are what changed. */
function fill(informer: Informer, context: Context): Change[] {
  if (informer.resync && !informer.synced)
    context.setTimer(`resync ${informer.resource}`, informer.resync, informer.resource)
  const { initial, resource, store } = informer
  const gone = [...store.objects.keys()].filter(key => !initial!.has(key))
  const changes: Change[] = gone.map(key => ({ resource, key, before: replace(store, key)! }))
  for (const [key, object] of initial!) {
    const before = replace(store, key, object)
    if (before?.metadata.resourceVersion !== object.metadata.resourceVersion)
      changes.push({ resource, key, before, object })
  }
  delete informer.initial
  informer.synced = true
  return changes
}

/** Hands out all that is known again. */
function again({ resource, store, resync }: Informer, context: Context): Change[] {
  context.setTimer(`resync ${resource}`, resync!, resource)
  return [...store.objects].map(([key, object]) => ({ resource, key, before: object, object }))
}

function takeEvent(informer: Informer, { type, object }: WatchEvent, context: Context): Change[] {
  const { resource, store, initial } = informer
  if (type === 'ERROR') {
    // Too old (410) or anything else: all is asked for anew.
    informer.version = 0
    fail(informer, context)
    return []
  }
  informer.version = Math.max(informer.version, Number(object.metadata.resourceVersion))
  if (type === 'BOOKMARK')
    return initial && object.metadata.annotations?.['k8s.io/initial-events-end'] ? fill(informer, context) : []
  // Frozen, an object is shared by all copies of the simulation.
  const known = Object.freeze(object) as KubernetesObject
  const key = keyOf(known)
  if (initial) {
    initial.set(key, known)
    return []
  }
  const before = replace(store, key, type === 'DELETED' ? undefined : known)
  return [type === 'DELETED' ? { resource, key, before: known } : { resource, key, before, object: known }]
}

/**
 * Gives an input to the informers if it is theirs.
 *
 * @returns what changed, in order; undefined if the input is somebody else's
 */
export function takeInformerInput(
  informers: Informers,
  connection: Connection,
  input: Input,
  context: Context,
): Change[] | undefined {
  if (input.type === 'timer' && input.name.startsWith('informer ')) {
    openInformer(informers[input.payload]!, connection, context)
    return []
  }
  if (input.type === 'timer' && input.name.startsWith('resync '))
    return again(informers[input.payload]!, context)
  if (input.type === 'reset' && input.peer === connection.server) {
    Object.values(informers).filter(({ watch }) => watch !== undefined).forEach(informer => fail(informer, context))
    return undefined
  }
  if (input.type !== 'message')
    return undefined
  const { kind, payload } = input.message
  const informer = Object.values(informers).find(({ watch }) => watch !== undefined && watch === payload.id)
  if (!informer)
    return kind === 'WatchEvent' || kind === 'WatchClosed' ? [] : undefined
  if (kind === 'WatchEvent')
    return takeEvent(informer, payload.event, context)
  if (kind === 'WatchClosed' && !informer.initial) {
    openInformer(informer, connection, context)
  }
  else if (kind === 'WatchClosed' || payload.response.status >= 400) {
    if (payload.response?.status === 410)
      informer.version = 0
    fail(informer, context)
  }
  return []
}

/** Whether all have been filled once. */
export function allSynced(informers: Informers): boolean {
  return Object.values(informers).every(({ synced }) => synced)
}
