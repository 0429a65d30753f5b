import type { HostMessage, HostRequest } from './protocol.ts'
import { HMR_CHANNEL } from './protocol.ts'

/** The page's connection to the cluster host. */
export interface HostConnection {
  send: (message: HostRequest) => void
  end: () => void
}

/**
 * `dev --cluster`: all windows share one cluster, which the dev server runs and serves to kubectl
 * (`packages/kubernetes/src/vite/served-cluster-plugin.ts`).
 */
export const isServed = import.meta.hot !== undefined && import.meta.env.VITE_PODIUM_SERVED !== undefined

/** `dev --context`: interactive mode shows a real cluster (`packages/kubernetes/src/vite/real-cluster-plugin.ts`). */
export const isRealCluster = import.meta.hot !== undefined && import.meta.env.VITE_PODIUM_CONTEXT !== undefined

/** Connects to a new worker, or to the dev server. Calls `onError` if the worker fails to load or throws. */
export function connectToHost(onMessage: (message: HostMessage) => void, onError: () => void): HostConnection {
  const hot = import.meta.hot
  if (isServed && hot) {
    hot.on(HMR_CHANNEL, onMessage)
    return { send: message => hot.send(HMR_CHANNEL, message), end: () => hot.off(HMR_CHANNEL, onMessage) }
  }
  const worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })
  worker.addEventListener('message', ({ data }: MessageEvent<HostMessage>) => onMessage(data))
  worker.addEventListener('error', onError)
  return { send: message => worker.postMessage(message), end: () => worker.terminate() }
}
