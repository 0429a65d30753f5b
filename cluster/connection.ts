/**
 * The way into a running cluster from outside: a page's command line, a real kubectl.
 * Requests go through the actor `kubectl`, so the trace tells of them.
 */
import type { ApiRequest } from './apiserver/requests.ts'
import type { ApiResponse } from './apiserver/status.ts'
import type { WatchEvent } from './apiserver/watchers.ts'
import type { Simulation } from './simulation.ts'
import { apiClientOf, ask, hangUp } from './apiserver/client.ts'

const client = 'kubectl'

/** Who is told what comes back. */
interface Listener {
  answer: (response: ApiResponse) => void
  /** Each event of a watch. */
  event?: (event: WatchEvent) => void
  /** The watch is over, or the server is gone: nothing more will come. */
  end?: () => void
}

/** A way in that somebody else serves: `wake` is called after each request, `stop` at the end. */
export interface Line {
  open: Connection['open']
  wake: () => void
  stop: () => void
}

export interface Connection {
  /** Sends a request; `deliver` hands out what comes back. The function returned hangs up. */
  open: (request: ApiRequest, listener: Listener) => () => void
  /** Tells listeners what has come. To be called whenever the cluster has run on. */
  deliver: () => void
  /** Whether somebody waits for an answer. */
  isWaiting: () => boolean
  /** Whether a watch is open. */
  isWatched: () => boolean
}

/** Connects to a cluster that somebody else lets run. */
export function connect(cluster: Simulation): Connection {
  const listeners = new Map<number, Listener & { answered?: true }>()
  return {
    open(request, listener) {
      const id = ask(cluster, client, request)
      listeners.set(id, { ...listener })
      return () => {
        if (listeners.delete(id))
          hangUp(cluster, client, id)
      }
    },
    deliver() {
      const { exchanges } = apiClientOf(cluster, client)
      for (const exchange of [...exchanges]) {
        const listener = listeners.get(exchange.id)
        if (!listener)
          continue
        const { response, events, closed } = exchange
        if (response && !listener.answered) {
          listener.answered = true
          listener.answer(response)
        }
        for (const { event } of events.splice(0))
          listener.event?.(event)
        if (closed !== undefined || (response && !response.watch)) {
          exchanges.splice(exchanges.indexOf(exchange), 1)
          listeners.delete(exchange.id)
          listener.end?.()
        }
      }
    },
    isWaiting: () => [...listeners.values()].some(({ answered }) => !answered),
    isWatched: () => [...listeners.values()].some(({ answered }) => answered),
  }
}
