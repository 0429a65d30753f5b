/** The simulation engine, and functions that start and drive a whole cluster. */
export { getMachineAddress, getPodCIDR } from './src/addresses.ts'
export { listLoads, setLoad } from './src/apiserver/loads.ts'
export type { CpuLoad } from './src/apiserver/request-context.ts'
export type { ClusterOptions } from './src/cluster.ts'
export {
  clusterHandlers,
  createFromManifest,
  getObjectPaths,
  joinNode,
  kubectl,
  list,
  pass,
  RefusedError,
  startCluster,
} from './src/cluster.ts'
export type { ClusterConnection, RemoteConnection } from './src/connection.ts'
export { connect } from './src/connection.ts'
export { followLog } from './src/follow-log.ts'
export type { HttpRequest, NetworkReply } from './src/http.ts'
export { getResponseHeaders } from './src/http.ts'
export type { TracedMessage } from './src/message-trace.ts'
export { truncateTrace } from './src/message-trace.ts'
export { nextRandom } from './src/random.ts'
export type { ActorHandler, ActorHandlers, ActorMessage, Operation, Simulation } from './src/simulation.ts'
export { createSimulation, operate, runTo, runUntil, setLatency, step } from './src/simulation.ts'
export { skipTime } from './src/skip-time.ts'
