import type { Page } from 'playwright-core'
import { UserError } from '#base/errors'

const IDLE_TIMEOUT_MS = 180_000

const ACTIVITY_EVENTS = ['request', 'requestfinished', 'console', 'domcontentloaded', 'load'] as const

/**
 * Waits for work on a page for as long as the page makes requests or logs, so a busy machine causes no timeout.
 * @throws UserError after {@link IDLE_TIMEOUT_MS} without activity
 */
export async function withIdleTimeout<T>(page: Page, work: () => Promise<T>, limit = IDLE_TIMEOUT_MS): Promise<T> {
  const { promise: idle, reject } = Promise.withResolvers<never>()
  let timer: NodeJS.Timeout | undefined
  const restart = () => {
    clearTimeout(timer)
    timer = setTimeout(
      () =>
        reject(
          new UserError(
            `the browser made no progress for ${limit / 1000} seconds. Try again when the machine is less busy`,
          ),
        ),
      limit,
    )
  }
  restart()
  ACTIVITY_EVENTS.forEach(event => page.on(event as 'load', restart))
  try {
    return await Promise.race([work(), idle])
  } finally {
    // A closing page still emits events, and a timer started then would keep the process alive.
    ACTIVITY_EVENTS.forEach(event => page.off(event as 'load', restart))
    clearTimeout(timer)
  }
}
