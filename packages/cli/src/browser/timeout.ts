import { UserError } from '#base/errors'

const PRINT_TIMEOUT_SECONDS = 300
const PRINT_SECONDS_PER_PAGE = 5

export class TimeoutError extends UserError {}

/**
 * Limits work that reports no progress. The work goes on until the caller closes its page.
 * @throws TimeoutError
 */
export async function withTimeout<T>(work: Promise<T>, seconds: number, activity: string, fix: string): Promise<T> {
  const { promise: expired, reject } = Promise.withResolvers<never>()
  const expire = () => reject(new TimeoutError(`${activity} took more than ${seconds} seconds. ${fix}`))
  const timer = setTimeout(expire, seconds * 1000)
  try {
    return await Promise.race([work, expired])
  } finally {
    clearTimeout(timer)
  }
}

/** Limits a step of printing, in which the browser reports no progress. */
export function withPrintTimeout<T>(work: Promise<T>, pages = 0): Promise<T> {
  const seconds = PRINT_TIMEOUT_SECONDS + pages * PRINT_SECONDS_PER_PAGE
  return withTimeout(work, seconds, 'printing', 'Try again when the machine is less busy')
}
