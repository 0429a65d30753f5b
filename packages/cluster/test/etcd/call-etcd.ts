/** Calls a standalone server or a simulated cluster directly. */
import type { EtcdCallResult } from '../../src/etcd/client.ts'
import type { DeleteRangeRequest, DeleteRangeResponse, PutRequest, PutResponse } from '../../src/etcd/kv.ts'
import type { EtcdServer } from '../../src/etcd/server.ts'
import type { ActorHandlers, Simulation } from '../../src/simulation.ts'
import { getEtcdClient, sendEtcdCommand } from '../../src/etcd/cluster.ts'
import { executeRequest, getExpiredLeases, serveLeaseRevoke } from '../../src/etcd/server.ts'
import { tickProgress } from '../../src/etcd/watch.ts'
import { runUntil } from '../../src/simulation.ts'

/** @throws EtcdError emptyKey, valueProvided, leaseProvided, keyNotFound, leaseNotFound, requestTooLarge */
export function servePut(server: EtcdServer, request: PutRequest): PutResponse {
  return executeRequest(server, { put: request })
}

/** @throws EtcdError emptyKey */
export function serveDeleteRange(server: EtcdServer, request: DeleteRangeRequest): DeleteRangeResponse {
  return executeRequest(server, { deleteRange: request }) as DeleteRangeResponse
}

/** Runs the timed work of a standalone server: lease expiry and progress notifications. */
export function tickServer(server: EtcdServer, now: number): void {
  for (const id of getExpiredLeases(server, now)) serveLeaseRevoke(server, { id })
  for (const stream of server.streams.values()) tickProgress(server.store, stream, now)
}

/** Makes a call through a client, and runs until it is answered or the connection breaks. */
export function callAndWait(
  simulation: Simulation,
  handlers: ActorHandlers,
  client: string,
  call: string,
  request: object,
  endpoint?: string,
): EtcdCallResult {
  const { calls } = getEtcdClient(simulation, client)
  sendEtcdCommand(simulation, client, endpoint ? { call, request, endpoint } : { call, request })
  runUntil(
    simulation,
    handlers,
    () => getEtcdClient(simulation, client).outcomes[calls]?.answered !== undefined,
    20_000,
  )
  return getEtcdClient(simulation, client).outcomes[calls]!
}
