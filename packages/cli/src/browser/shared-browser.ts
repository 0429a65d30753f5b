import type { Browser, BrowserContext, BrowserContextOptions, Page } from 'playwright-core'
import { AsyncLocalStorage } from 'node:async_hooks'
import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { setImmediate } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import { UserError } from '#base/errors'
import { withIsolatedTmpdir } from '../safe-write/temporary-folder.ts'
import { explainCrash } from './explain-crash.ts'
import { withTimeout } from './timeout.ts'

interface SharedBrowser {
  browser?: Promise<Browser>
  /** Opened by {@link preloadPage}, and not used yet. */
  preloaded?: { options: BrowserContextOptions; page: Promise<Page> }
  closing?: Promise<unknown>
}

const OPEN_TIMEOUT_SECONDS = 180

const scope = new AsyncLocalStorage<SharedBrowser>()

/** Makes all {@link withPage} calls inside `work` use one browser, which starts when the first of them does. */
export async function shareBrowser<T>(work: () => Promise<T>): Promise<T> {
  if (scope.getStore()) return work()
  const shared: SharedBrowser = {}
  return withIsolatedTmpdir(async () => {
    try {
      return await scope.run(shared, work)
    } finally {
      await close(shared)
    }
  })
}

function close(shared: SharedBrowser): Promise<unknown> {
  return (shared.closing ??= Promise.resolve(shared.browser).then(
    browser => browser?.close(),
    // A failed launch has already been reported to the callers that waited for it.
    () => {},
  ))
}

/** Lets the shared browser exit while the command finishes. No page may be used afterwards. */
export async function releaseBrowser(): Promise<void> {
  // `shareBrowser` awaits the same promise, and reports its error.
  close(scope.getStore() ?? {}).catch(() => {})
  await setImmediate()
}

/** Playwright does some I/O before it spawns the browser, so code that blocks the thread would delay the start. */
async function waitForSpawn(launch: Promise<unknown>): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<unknown>()
  subscribe('child_process', resolve)
  await Promise.race([promise, launch.catch(() => {})])
  unsubscribe('child_process', resolve)
}

/**
 * Starts the shared browser early, so that it boots while the command does other work. It doesn't install one, and
 * errors are left for {@link withPage} to report.
 */
export async function preloadBrowser(): Promise<void> {
  const shared = scope.getStore()
  const { findChromium } = await import('../slidev/find-chromium.ts')
  const { launchChromium } = await import('./chromium.ts')
  try {
    if (!shared || !findChromium()) return
  } catch (error) {
    if (error instanceof UserError) return
    throw error
  }
  if (!shared.browser) await waitForSpawn((shared.browser = launchChromium()))
}

/** Playwright limits the launch, but would wait forever for a context or a page. */
function withOpenTimeout<T>(opening: Promise<T>): Promise<T> {
  return withTimeout(opening, OPEN_TIMEOUT_SECONDS, 'opening a page', 'Try again when the machine is less busy')
}

async function createContext(browser: Browser, options: BrowserContextOptions): Promise<BrowserContext> {
  const context = await browser.newContext(options)
  // Chromium's offline mode sometimes lets a request through just after the browser has started.
  if (options.offline) await context.route(/^https?:/, route => route.abort('internetdisconnected'))
  return context
}

/** Starts opening a page in the preloaded browser. The next {@link withPage} with the same options gets it. */
export async function preloadPage(options: BrowserContextOptions): Promise<void> {
  const shared = scope.getStore()
  const context = await shared?.browser
    ?.then(browser => withOpenTimeout(createContext(browser, options)))
    .catch(() => undefined)
  if (!shared || !context) return
  shared.preloaded = { options, page: context.newPage() }
  shared.preloaded.page.catch(() => {})
  // Lets Playwright send the command before the caller blocks the thread.
  await setImmediate()
}

async function openPage(shared: SharedBrowser, options: BrowserContextOptions): Promise<Page> {
  const { preloaded } = shared
  if (preloaded && isDeepStrictEqual(preloaded.options, options)) {
    shared.preloaded = undefined
    return withOpenTimeout(preloaded.page)
  }

  shared.browser ??= import('./chromium.ts').then(({ launchChromium }) => launchChromium())
  const browser = await shared.browser
  return withOpenTimeout(createContext(browser, options).then(context => context.newPage()))
}

/** Runs work with a page in a browser context of its own, and closes it afterwards. */
export function withPage<T>(options: BrowserContextOptions, work: (page: Page) => Promise<T>): Promise<T> {
  return shareBrowser(async () => {
    const shared = scope.getStore()!
    const page = await openPage(shared, options)
    try {
      return await work(page)
    } finally {
      if (!shared.closing) await page.context().close()
    }
  }).catch(error => {
    throw explainCrash(error)
  })
}
