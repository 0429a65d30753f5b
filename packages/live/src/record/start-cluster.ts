import type { ClusterOptions, Simulation } from '#cluster/simulation'
import { getApiServer } from '#cluster/apiserver'
import { setLatency, startCluster } from '#cluster/simulation'
import { getSwitches } from '../switches.ts'

/**
 * One-way delays in ms. They keep the stages of a command apart: kubectl finishes before the controllers react, they
 * finish before the scheduler binds, and one round of a rollout ends before the next begins.
 */
const LATENCY = { controllers: 20, scheduler: 120, runtime: 200 }

export function setRuntimeLatency(cluster: Simulation, node: string): void {
  setLatency(cluster, [`kubelet/${node}`, `containerd/${node}`], LATENCY.runtime)
}

/** Starts the empty cluster of a scene block, a watch or a lab. */
export function startRecordedCluster(options: Pick<ClusterOptions, 'nodes' | 'scheduler' | 'drawn'>): Simulation {
  const cluster = startCluster(options)
  setLatency(cluster, ['kube-controller-manager', 'kube-apiserver'], LATENCY.controllers)
  setLatency(cluster, ['kube-scheduler', 'kube-apiserver'], LATENCY.scheduler)
  for (const { id } of getSwitches(cluster).filter(({ isNode }) => isNode)) setRuntimeLatency(cluster, id)

  // Controllers break ties by name and UID, which mustn't depend on how long a picture took to set up.
  getApiServer(cluster).nameGenerator = { random: 0 }

  return cluster
}
