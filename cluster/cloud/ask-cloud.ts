/** How a controller asks the cloud. */
import type { Sync } from '../controllers/controller.ts'
import type { CloudCall, CloudCalls } from './cloud.ts'
import { RequestError } from '../controllers/controller.ts'

/**
 * Calls the cloud and waits.
 * @throws RequestError with the cloud's words when it refuses or is away: the key comes again
 */
export function* askCloud<C extends CloudCall>(call: C, payload: CloudCalls[C][0]): Sync<CloudCalls[C][1]> {
  const answer: CloudCalls[C][1] & { error?: string, status?: number, body?: { message: string } } = yield {
    ask: 'call',
    to: 'cloud',
    kind: call,
    payload,
  }
  if (answer.error || answer.status === 0)
    throw new RequestError({ message: answer.error ?? answer.body!.message })
  return answer
}
