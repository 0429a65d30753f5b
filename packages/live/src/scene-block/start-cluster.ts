import type { ClusterRun } from '../cluster-run.ts'
import { setLatency, startCluster } from '#cluster/simulation'
import { createRun } from '../cluster-run.ts'

/**
 * One-way delays in ms. They keep the stages of a command apart: kubectl finishes before the controllers react, they
 * finish before the scheduler binds, and one round of a rollout ends before the next begins.
 */
const LATENCY = { controllers: 20, scheduler: 120, runtime: 200 }

/** Starts the empty cluster of a scene block. */
export function startSceneRun(nodes: number): ClusterRun {
  const cluster = startCluster({ nodes })
  setLatency(cluster, ['kube-controller-manager', 'kube-apiserver'], LATENCY.controllers)
  setLatency(cluster, ['kube-scheduler', 'kube-apiserver'], LATENCY.scheduler)
  for (let node = 1; node <= nodes; node++)
    setLatency(cluster, [`kubelet/node-${node}`, `containerd/node-${node}`], LATENCY.runtime)
  return createRun('scene', cluster)
}
