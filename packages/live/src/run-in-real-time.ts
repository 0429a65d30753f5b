import type { ClusterConnection, Simulation } from '#cluster/simulation'
/** Runs a cluster in real time. */
import { getApiServer } from '#cluster/apiserver'
import { runTo, step, truncateTrace } from '#cluster/simulation'
import { faultTolerantHandlers } from './fault-tolerant-handlers.ts'

/** CPU time per tick. Under load, requests are handled between ticks and the simulated clock catches up later. */
const TIME_SLICE_MS = 20

const MAX_TRACE_LENGTH = 1_000

/**
 * Advances a cluster with the wall clock and delivers responses to the connection, sleeping until the next event is
 * due. Call `wake` after sending a request, and `stop` to end it.
 */
export function followWallClock(
  cluster: Simulation,
  connection: ClusterConnection,
): { wake: () => void; stop: () => void } {
  const { epoch } = getApiServer(cluster)
  let timer: NodeJS.Timeout | undefined
  let isStopped = false
  let isSoon = true
  const isDue = (time: number) => cluster.queue.length > 0 && cluster.queue[0]!.at <= time
  const tick = () => {
    const now = Date.now() - epoch
    const end = performance.now() + TIME_SLICE_MS
    while (isDue(now) && performance.now() < end) step(cluster, faultTolerantHandlers)
    if (!isDue(now)) runTo(cluster, faultTolerantHandlers, now)
    connection.deliver()
    truncateTrace(cluster.trace, MAX_TRACE_LENGTH)
    const delay = Math.min(Math.max((cluster.queue[0]?.at ?? Infinity) - now, 1), 1_000)
    isSoon = delay === 1
    timer = setTimeout(tick, delay)
  }
  const wake = () => {
    // A burst of requests must not keep postponing the tick that answers them.
    if (isStopped || isSoon) return
    clearTimeout(timer)
    isSoon = true
    timer = setTimeout(tick, 1)
  }
  timer = setTimeout(tick, 1)
  return {
    wake,
    stop: () => {
      isStopped = true
      clearTimeout(timer)
    },
  }
}
