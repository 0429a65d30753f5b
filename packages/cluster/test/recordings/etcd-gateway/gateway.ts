import type { RangeRequest, ResponseHeader } from '../../../src/etcd/kv.ts'
import type { EtcdServer } from '../../../src/etcd/server.ts'
import type { WatchCreateRequest } from '../../../src/etcd/watch.ts'
// Models etcd's JSON gateway (grpc-gateway over api/etcdserverpb/rpc.proto)
import type { JsonNode } from './json.ts'
import type { ProtoMessage } from './protojson.ts'
import { EtcdError, grpcCodes } from '../../../src/etcd/errors.ts'
import { toByteString } from '../../../src/etcd/kv.ts'
import {
  closeStream,
  drainWatchResponses,
  openStream,
  serveCompaction,
  serveLeaseGrant,
  serveLeaseKeepAlive,
  serveLeaseLeases,
  serveLeaseRevoke,
  serveLeaseTimeToLive,
  serveRange,
  serveTxn,
  serveWatchCancel,
  serveWatchCreate,
  serveWatchProgress,
} from '../../../src/etcd/server.ts'
import { serveDeleteRange, servePut } from '../../etcd/call-etcd.ts'
import { JsonSyntaxError, parseJson } from './json.ts'
import { decode, encode } from './protojson.ts'

/** An HTTP status and JSON body. */
export interface GatewayResponse {
  status: number
  response: ProtoMessage
}

type MethodHandler = (server: EtcdServer, request: never, now: number) => { header: ResponseHeader }

const methods: Record<string, [message: string, call: MethodHandler]> = {
  'kv/range': ['Range', (server, request: RangeRequest) => serveRange(server, request)],
  'kv/put': ['Put', servePut],
  'kv/deleterange': ['DeleteRange', serveDeleteRange],
  'kv/txn': ['Txn', serveTxn],
  'kv/compaction': ['Compaction', serveCompaction],
  'lease/grant': ['LeaseGrant', serveLeaseGrant],
  'lease/revoke': ['LeaseRevoke', serveLeaseRevoke],
  'kv/lease/revoke': ['LeaseRevoke', serveLeaseRevoke],
  'lease/keepalive': ['LeaseKeepAlive', serveLeaseKeepAlive],
  'lease/timetolive': ['LeaseTimeToLive', serveLeaseTimeToLive],
  'kv/lease/timetolive': ['LeaseTimeToLive', serveLeaseTimeToLive],
  'lease/leases': ['LeaseLeases', serveLeaseLeases],
  'kv/lease/leases': ['LeaseLeases', serveLeaseLeases],
  'maintenance/status': ['Status', getStatus],
}

/** Paths that etcd serves and this model doesn't. */
const notModelled = /^(?:auth|cluster|election|lock|maintenance)\//

const httpStatus: Record<number, number> = {
  [grpcCodes.unknown]: 500,
  [grpcCodes.invalidArgument]: 400,
  [grpcCodes.deadlineExceeded]: 504,
  [grpcCodes.notFound]: 404,
  [grpcCodes.resourceExhausted]: 429,
  [grpcCodes.failedPrecondition]: 400,
  [grpcCodes.outOfRange]: 400,
  [grpcCodes.unimplemented]: 501,
  [grpcCodes.unavailable]: 503,
}

/** Returns the member's status. The database size is the stored data, rounded up to whole pages. */
function getStatus(server: EtcdServer): ProtoMessage & { header: ResponseHeader } {
  const { store, raftTerm, memberId, raftIndex } = server
  const bytes = store.log.reduce((sum, kv) => sum + kv.key.length + toByteString(kv.value).length + 64, 0)
  const dbSize = (5 + Math.ceil(bytes / 4096)) * 4096
  const raft = { raftIndex, raftTerm, raftAppliedIndex: raftIndex }
  return {
    header: { revision: store.revision },
    version: '3.5.30',
    dbSize,
    leader: memberId,
    ...raft,
    dbSizeInUse: dbSize,
  }
}

/** Converts an etcd or JSON error to a response, and rethrows any other. */
function toErrorResponse(error: unknown): GatewayResponse {
  if (error instanceof EtcdError)
    return { status: httpStatus[error.code] ?? 500, response: { code: error.code, message: error.message } }
  if (error instanceof JsonSyntaxError)
    return { status: 400, response: { code: grpcCodes.invalidArgument, message: error.message } }
  throw error
}

/** Returns a string as is, and anything else as JSON. */
function toBodyText(body: unknown): string {
  return typeof body === 'string' ? body : JSON.stringify(body ?? {})
}

/** @throws EtcdError, JsonSyntaxError */
function decodeBody(body: unknown, type: string): ProtoMessage {
  const text = toBodyText(body)
  const json: JsonNode | undefined = parseJson(text)
  return json ? decode(text, json, type) : {}
}

/** Encodes a response and fills in its header. */
function encodeResponse(server: EtcdServer, response: { header: ResponseHeader }, type: string): ProtoMessage {
  const { clusterId, memberId, raftTerm } = server
  return encode({ ...response, header: { clusterId, memberId, raftTerm, ...response.header } }, type)
}

/**
 * Handles a POST of `body` (a JSON value or raw text) to a path such as /v3/kv/range, as etcd's gateway does: keys and
 * values in base64, and 64-bit numbers as strings. `now` is in ms. Never throws for bad input. Unmodelled paths return
 * 501.
 */
export function callGateway(server: EtcdServer, path: string, body: unknown, now: number): GatewayResponse {
  const name = /^\/v3\/(.*)$/.exec(path)?.[1] ?? ''
  const method = Object.hasOwn(methods, name) ? methods[name] : undefined
  if (!method) {
    if (notModelled.test(name))
      return { status: 501, response: { code: grpcCodes.unimplemented, message: `not modelled: ${path}` } }
    return { status: 404, response: { code: grpcCodes.notFound, message: 'Not Found' } }
  }
  try {
    const [message, handler] = method
    const request = decodeBody(body, `${message}Request`)
    const response = encodeResponse(server, handler(server, request as never, now), `${message}Response`)
    return { status: 200, response: message === 'LeaseKeepAlive' ? { result: response } : response }
  } catch (error) {
    return toErrorResponse(error)
  }
}

/**
 * Opens a stream with its first message, like a POST to /v3/watch. An invalid message closes the stream and returns the
 * error as its first response.
 */
export function openWatch(server: EtcdServer, name: string, body: unknown, now: number): ProtoMessage[] {
  openStream(server, name, now)
  return sendWatch(server, name, body)
}

/** Sends a message on an open stream, and returns the immediate responses. */
export function sendWatch(server: EtcdServer, name: string, body: unknown): ProtoMessage[] {
  try {
    const { create, cancel, progress } = decodeBody(body, 'WatchRequest') as {
      create?: WatchCreateRequest
      cancel?: { watchId?: number }
      progress?: object
    }
    if (create) serveWatchCreate(server, name, create)
    else if (cancel) serveWatchCancel(server, name, cancel.watchId ?? 0)
    else if (progress) serveWatchProgress(server, name)
  } catch (error) {
    closeStream(server, name)
    return [{ error: toErrorResponse(error).response }]
  }
  return drainMessages(server, name)
}

/** Removes and returns a stream's queued messages in their HTTP form, each wrapped in `result`. */
export function drainMessages(server: EtcdServer, name: string): ProtoMessage[] {
  return drainWatchResponses(server, name).map(response => ({
    result: encodeResponse(server, response, 'WatchResponse'),
  }))
}
