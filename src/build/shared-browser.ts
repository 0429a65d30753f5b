import type { Browser, BrowserContextOptions, Page } from 'playwright-core'
import { AsyncLocalStorage } from 'node:async_hooks'
import { UserError } from '../errors.ts'
import { withIsolatedTmpdir } from './temporary-folder.ts'

const scope = new AsyncLocalStorage<{ browser?: Promise<Browser> }>()

/** Makes all {@link withPage} calls inside `work` use one browser, which starts when the first of them does. */
export async function shareBrowser<T>(work: () => Promise<T>): Promise<T> {
  if (scope.getStore()) return work()
  const shared: { browser?: Promise<Browser> } = {}
  return withIsolatedTmpdir(async () => {
    try {
      return await scope.run(shared, work)
    } finally {
      // A failed launch has already been reported to the callers that waited for it.
      const browser = await shared.browser?.catch(() => undefined)
      await browser?.close()
    }
  })
}

/**
 * Starts the shared browser early, so that it boots while the command does other work. It doesn't install one, and
 * errors are left for {@link withPage} to report.
 */
export async function preloadBrowser(): Promise<void> {
  const shared = scope.getStore()
  const { findChromium } = await import('../slidev/node/find-chromium.ts')
  const { launchChromium } = await import('./chromium.ts')
  try {
    if (!shared || !findChromium()) return
  } catch (error) {
    if (error instanceof UserError) return
    throw error
  }
  shared.browser ??= launchChromium()
  shared.browser.catch(() => {})
}

/** Runs work with a page in a browser context of its own, and closes it afterwards. */
export function withPage<T>(options: BrowserContextOptions, work: (page: Page) => Promise<T>): Promise<T> {
  return shareBrowser(async () => {
    const shared = scope.getStore()!
    shared.browser ??= import('./chromium.ts').then(({ launchChromium }) => launchChromium())
    const context = await (await shared.browser).newContext(options)
    try {
      return await work(await context.newPage())
    } finally {
      await context.close()
    }
  })
}
