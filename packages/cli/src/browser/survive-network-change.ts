/**
 * Chromium aborts all requests, even to localhost, when the machine's network changes. Without these workarounds, a
 * container that starts would fail or hang a build.
 */
import type { Page, Route } from 'playwright-core'
import { DROPPED_REQUEST_KEY } from '#client/slidev'

/** On a busy machine, the server can close an idle connection just as a request reuses it. */
const MAX_RETRIES = 3
const RELOAD_DELAY_MS = 1_000

async function proxyRequest(route: Route): Promise<void> {
  // Compression would only cost time on the way to this same process.
  const headers = { ...route.request().headers(), 'accept-encoding': 'identity' }
  // Playwright's 30 seconds are too few on a busy machine.
  const response = await route.fetch({ headers, maxRetries: MAX_RETRIES, timeout: 0 }).catch(() => undefined)

  // A page waits forever for a request that is neither fulfilled nor aborted.
  await (response ? route.fulfill({ response }) : route.abort())
}

/** Fetches the page's requests in Node, which network changes don't affect. */
export async function proxyPageRequests(page: Page): Promise<void> {
  // Requests fail if the page has been closed, and then nothing waits for them.
  await page.route('**/*', route => proxyRequest(route).catch(() => {}))
}

/** Reloads the page once a network change has stopped aborting its requests. */
export function reloadAfterNetworkChange(page: Page, onReload: () => void): void {
  let timer: NodeJS.Timeout | undefined
  function reload(): void {
    onReload()
    page.reload().catch(() => {})
  }

  page.on('requestfailed', request => {
    if (request.failure()?.errorText !== 'net::ERR_NETWORK_CHANGED') return
    clearTimeout(timer)
    timer = setTimeout(reload, RELOAD_DELAY_MS)
  })
}

/** Opens a page of the dev server, retrying after a network change. A service worker retries the later requests. */
export async function gotoWithRetry(page: Page, url: string): Promise<void> {
  await page.addInitScript(
    dropped => location.origin === 'null' || sessionStorage.setItem(dropped, 'yes'),
    DROPPED_REQUEST_KEY,
  )
  for (;;) {
    try {
      await page.goto(url)
      return
    } catch (error) {
      if (!String(error).includes('ERR_NETWORK_CHANGED')) throw error
    }
  }
}
