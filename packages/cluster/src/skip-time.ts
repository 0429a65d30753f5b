import type { Simulation, SimulationEvent } from './simulation.ts'
import { pass } from './cluster.ts'
import { enqueue } from './event-queue.ts'

/** In ms. Every kubelet renews its Lease within this time. */
const CATCH_UP_MS = 15_000

const isControllerTimer = (event: SimulationEvent) => 'timer' in event && event.actor === 'kube-controller-manager'

/** Makes a quiet cluster `ms` older, at least 15 s, without simulating the heartbeats in between. */
export function skipTime(cluster: Simulation, ms: number): void {
  const jump = ms - CATCH_UP_MS

  // The controllers wait for new heartbeats. Otherwise they would find every node unreachable.
  for (const event of cluster.queue.splice(0))
    enqueue(cluster.queue, { ...event, at: event.at + (isControllerTimer(event) ? ms : jump) })

  cluster.now += jump
  pass(cluster, CATCH_UP_MS)
}
