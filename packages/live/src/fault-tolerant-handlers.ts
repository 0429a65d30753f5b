/**
 * Actor handlers for interactive clusters. If a handler throws, its actor misses one message and the rest keeps
 * running.
 */
import type { ActorHandler } from '#cluster/simulation'
import { clusterHandlers } from '#cluster/simulation'

/** Each fault is reported once; otherwise an actor that retries would flood the terminal. */
const reportedFaults = new Set<string>()

function catchFaults(handler: ActorHandler): ActorHandler {
  return (state, input, context) => {
    try {
      handler(state, input, context)
    } catch (error) {
      const fault = `${context.name}: ${error instanceof Error ? error.stack : error}`
      if (!reportedFaults.has(fault)) console.error(`Error in the simulated cluster, which keeps running: ${fault}`)
      reportedFaults.add(fault)
    }
  }
}

export const faultTolerantHandlers = Object.fromEntries(
  Object.entries(clusterHandlers).map(([kind, handler]) => [kind, catchFaults(handler)]),
)
