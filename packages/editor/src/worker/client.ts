import type { WorkerMethods, WorkerResponse } from './types.ts'
import DeckWorker from './deck.worker.ts?worker'

const worker = new DeckWorker()
const pendingRequests = new Map<number, PromiseWithResolvers<unknown>>()
let lastRequestId = 0

worker.onmessage = ({ data }: MessageEvent<WorkerResponse>) => {
  const pending = pendingRequests.get(data.id)!
  pendingRequests.delete(data.id)
  if ('error' in data) pending.reject(data.error)
  else pending.resolve(data.result)
}

/**
 * Sends a request to the compiler worker.
 * @throws {EditorDiagnostic} if the request fails, for example on an invalid article
 */
export function callWorker<Kind extends keyof WorkerMethods>(
  kind: Kind,
  payload: WorkerMethods[Kind]['params'],
): Promise<WorkerMethods[Kind]['result']> {
  const pending = Promise.withResolvers<unknown>()
  pendingRequests.set(++lastRequestId, pending)
  worker.postMessage({ id: lastRequestId, kind, ...payload })
  return pending.promise as Promise<WorkerMethods[Kind]['result']>
}
