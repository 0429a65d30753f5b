// Models server/etcdserver/v3_server.go and apply.go: request handling on a single member
import type {
  CompactionRequest,
  DeleteRangeRequest,
  KeyValue,
  PutRequest,
  RangeRequest,
  RangeResponse,
  ResponseHeader,
  TxnRequest,
  TxnResponse,
} from './kv.ts'
import type {
  LeaseGrantRequest,
  LeaseGrantResponse,
  LeaseKeepAliveResponse,
  LeaseLeasesResponse,
  LeaseRevokeResponse,
  LeaseTimeToLiveRequest,
  LeaseTimeToLiveResponse,
} from './lease.ts'
import type { MvccStore } from './mvcc-store.ts'
import type { WatchCreateRequest, WatchResponse, WatchStream } from './watch.ts'
import { createEtcdError } from './errors.ts'
import { toByteString } from './kv.ts'
import { getRemainingSeconds, grantLease, listLeasesByExpiry, renewLease, revokeLease } from './lease.ts'
import { beginWrite, compactTo, createMvccStore, endWrite } from './mvcc-store.ts'
import { readRange } from './range.ts'
import { applyDelete, applyPath, applyPut, checkPath, choosePath } from './txn.ts'
import { checkKey, checkPut, checkRange, checkTxn } from './validation.ts'
import { cancelWatch, createWatch, createWatchStream, notifyWatchers, requestProgress } from './watch.ts'

/** A member's store and watch streams. Plain data, mutated in place. */
export interface EtcdServer {
  store: MvccStore
  /** By the name that the caller chose. */
  streams: Map<string, WatchStream>
  clusterId: string
  memberId: string
  raftTerm: number
  /** Index of the last applied entry. */
  raftIndex: number
  /** The ID for the next lease that is granted without one. */
  nextLeaseId: number
}

/** A request that every member applies in log order. */
export type RaftRequest =
  | { put: PutRequest }
  | { deleteRange: DeleteRangeRequest }
  | { txn: TxnRequest }
  | { compaction: CompactionRequest }
  | { leaseGrant: LeaseGrantRequest & { id: string } }
  | { leaseRevoke: { id?: string } }

const MAX_REQUEST_BYTES = 1.5 * 1024 * 1024

/** Creates a server with an empty store. IDs are decimal 64-bit numbers. */
export function createEtcdServer(ids: { clusterId?: string; memberId?: string; raftTerm?: number } = {}): EtcdServer {
  const { clusterId = '1', memberId = '1', raftTerm = 2 } = ids
  return {
    store: createMvccStore(),
    streams: new Map(),
    clusterId,
    memberId,
    raftTerm,
    raftIndex: 4,
    nextLeaseId: 1_000_001,
  }
}

/** Estimates a request's size on the wire, in bytes. */
function estimateSize(request: unknown): number {
  if (typeof request === 'string') return request.length + 2
  if (Array.isArray(request)) return request.reduce((sum: number, item) => sum + estimateSize(item), 0)
  if (request && typeof request === 'object') {
    return Object.entries(request).reduce(
      (sum, [name, value]) =>
        sum + (name === 'value' ? toByteString(value as string).length + 4 : estimateSize(value) + 2),
      0,
    )
  }
  return 2
}

/**
 * Validates a request before it is proposed.
 * @throws EtcdError see validation.ts; requestTooLarge
 */
export function checkRequest(request: RaftRequest): void {
  if ('put' in request) checkPut(request.put)
  else if ('deleteRange' in request) checkKey(request.deleteRange)
  else if ('txn' in request) checkTxn(request.txn)
  if (estimateSize(request) > MAX_REQUEST_BYTES) throw createEtcdError('requestTooLarge')
}

function runWrite<T>(server: EtcdServer, change: (txn: ReturnType<typeof beginWrite>) => T): T {
  const txn = beginWrite(server.store)
  const response = change(txn)
  endWrite(txn)
  notifyAll(server, txn.changes)
  return response
}

function notifyAll(server: EtcdServer, changes: KeyValue[]): void {
  if (changes.length === 0) return
  for (const stream of server.streams.values()) notifyWatchers(server.store, stream, changes)
}

/** Applies a validated request and returns its response. @throws EtcdError if the store rejects it */
export function applyRequest(server: EtcdServer, request: RaftRequest, now: number): { header: ResponseHeader } {
  const { store } = server
  server.raftIndex += 1
  if ('put' in request) return runWrite(server, txn => applyPut(txn, request.put))
  if ('deleteRange' in request) return runWrite(server, txn => applyDelete(txn, request.deleteRange))
  if ('txn' in request) {
    const path = choosePath(store, request.txn)
    checkPath(store, path)
    const response = runWrite(server, txn => applyPath(txn, path))
    return { ...response, header: { revision: store.revision } }
  }
  if ('compaction' in request) {
    compactTo(store, request.compaction.revision ?? 0)
    return { header: { revision: store.revision } }
  }
  if ('leaseGrant' in request) {
    const { id, ttl = 0 } = request.leaseGrant
    const lease = grantLease(store, id, ttl, now)
    return { header: { revision: store.revision }, id, ttl: lease.ttl } as LeaseGrantResponse
  }
  notifyAll(server, revokeLease(store, request.leaseRevoke.id ?? '0'))
  return { header: { revision: store.revision } }
}

export function executeRequest(server: EtcdServer, request: RaftRequest, now = 0): { header: ResponseHeader } {
  checkRequest(request)
  return applyRequest(server, request, now)
}

/** @throws EtcdError emptyKey, invalidSortOption, compacted, futureRevision */
export function serveRange(server: EtcdServer, request: RangeRequest): RangeResponse {
  checkRange(request)
  return readRange(server.store, request)
}

/** @throws EtcdError see validation.ts and txn.ts; nothing is written in that case */
export function serveTxn(server: EtcdServer, request: TxnRequest): TxnResponse {
  return executeRequest(server, { txn: request }) as TxnResponse
}

/** @throws EtcdError compacted, futureRevision */
export function serveCompaction(server: EtcdServer, request: CompactionRequest): { header: ResponseHeader } {
  return executeRequest(server, { compaction: request })
}

/** Returns the request with a generated lease ID if it has none. */
export function assignLeaseId(server: EtcdServer, request: LeaseGrantRequest): LeaseGrantRequest & { id: string } {
  const id = request.id ?? '0'
  return { ...request, id: id === '0' ? String(server.nextLeaseId++) : id }
}

/** `ttl` in seconds, `now` in ms. @throws EtcdError leaseTTLTooLarge, leaseExists */
export function serveLeaseGrant(server: EtcdServer, request: LeaseGrantRequest, now: number): LeaseGrantResponse {
  return executeRequest(server, { leaseGrant: assignLeaseId(server, request) }, now) as LeaseGrantResponse
}

/** Deletes the lease's keys too. @throws EtcdError leaseNotFound */
export function serveLeaseRevoke(server: EtcdServer, request: { id?: string }): LeaseRevokeResponse {
  return executeRequest(server, { leaseRevoke: request })
}

/** Renews a lease. The returned TTL is 0 if it doesn't exist. */
export function serveLeaseKeepAlive(server: EtcdServer, request: { id?: string }, now: number): LeaseKeepAliveResponse {
  const id = request.id ?? '0'
  const header = { revision: server.store.revision }
  return { header, id, ttl: server.store.leases.has(id) ? renewLease(server.store, id, now).ttl : 0 }
}

/** The returned TTL is in whole seconds, or -1 if the lease doesn't exist. */
export function serveLeaseTimeToLive(
  server: EtcdServer,
  request: LeaseTimeToLiveRequest,
  now: number,
): LeaseTimeToLiveResponse {
  const id = request.id ?? '0'
  const header = { revision: server.store.revision }
  const lease = server.store.leases.get(id)
  if (!lease) return { header, id, ttl: -1, grantedTTL: 0, keys: [] }
  return {
    header,
    id,
    ttl: getRemainingSeconds(lease, now),
    grantedTTL: lease.ttl,
    keys: request.keys ? [...lease.keys] : [],
  }
}

export function serveLeaseLeases(server: EtcdServer): LeaseLeasesResponse {
  return {
    header: { revision: server.store.revision },
    leases: listLeasesByExpiry(server.store).map(({ id }) => ({ id })),
  }
}

/** Returns the IDs of the leases that have expired by `now` (ms). */
export function getExpiredLeases(server: EtcdServer, now: number): string[] {
  return listLeasesByExpiry(server.store)
    .filter(lease => lease.expiry <= now)
    .map(lease => lease.id)
}

/** Opens a watch stream under a name of the caller's choice. */
export function openStream(server: EtcdServer, name: string, now = 0): void {
  server.streams.set(name, createWatchStream(now))
}

export function closeStream(server: EtcdServer, name: string): void {
  server.streams.delete(name)
}

/** Adds a watch to an open stream. Its first response has `created` set. */
export function serveWatchCreate(server: EtcdServer, name: string, request: WatchCreateRequest): void {
  createWatch(server.store, getStream(server, name), request)
}

export function serveWatchCancel(server: EtcdServer, name: string, watchId: number): void {
  cancelWatch(server.store, getStream(server, name), watchId)
}

export function serveWatchProgress(server: EtcdServer, name: string): void {
  requestProgress(server.store, getStream(server, name))
}

/** Removes and returns the queued responses of a stream. */
export function drainWatchResponses(server: EtcdServer, name: string): WatchResponse[] {
  return getStream(server, name).responses.splice(0)
}

function getStream(server: EtcdServer, name: string): WatchStream {
  const stream = server.streams.get(name)
  if (!stream) throw new Error(`no watch stream ${name} is open`)
  return stream
}
