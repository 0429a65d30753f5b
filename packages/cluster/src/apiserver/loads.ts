import type { Simulation } from '../simulation.ts'
/** The demand for CPU on Deployments. It is the only source of the cluster's metrics. */
import type { CpuLoad } from './request-context.ts'
import { getApiServer } from './server.ts'

/** Lists the loads above zero. */
export function listLoads(cluster: Simulation): readonly CpuLoad[] {
  return getApiServer(cluster).options.loads ?? []
}

/** Replaces a Deployment's load. Like real traffic, it outlasts the Deployment. */
export function setLoad(cluster: Simulation, { namespace, name, milliCpu }: CpuLoad): void {
  const others = listLoads(cluster).filter(load => load.namespace !== namespace || load.name !== name)
  const loads = milliCpu > 0 ? [...others, { namespace, name, milliCpu }] : others

  // The options outlast a restart, and are part of a link.
  const apiServer = getApiServer(cluster)
  apiServer.options = { ...apiServer.options, loads }
  apiServer.server.config = { ...apiServer.server.config, loads }
}
