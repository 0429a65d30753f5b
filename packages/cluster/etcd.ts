/** The simulated etcd. */
export {
  addEtcdClient,
  addEtcdCluster,
  etcdHandlers,
  findEtcdLeader,
  getEtcdClient,
  getEtcdMember,
  sendEtcdCommand,
  waitForEtcdLeader,
} from './src/etcd/cluster.ts'
export { createEtcdError, EtcdError } from './src/etcd/errors.ts'
export type { Compare, KeyRange, KeyValue, RequestOp, ResponseOp, TxnRequest } from './src/etcd/kv.ts'
export { getPrefixRangeEnd } from './src/etcd/kv.ts'
export { getRemainingSeconds, listLeasesByExpiry, renewLease } from './src/etcd/lease.ts'
export { isKeyInRange } from './src/etcd/mvcc-store.ts'
export type { RaftEntry } from './src/etcd/raft/state.ts'
export { tickInterval } from './src/etcd/raft/state.ts'
export type { EtcdServer } from './src/etcd/server.ts'
export {
  closeStream,
  createEtcdServer,
  drainWatchResponses,
  openStream,
  serveCompaction,
  serveLeaseGrant,
  serveLeaseRevoke,
  serveTxn,
  serveWatchCreate,
} from './src/etcd/server.ts'
