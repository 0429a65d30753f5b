import type { Browser, BrowserContextOptions, Page } from 'playwright-chromium'
import { test as base } from 'vitest'
import { launchBrowser } from './browser.ts'
import { getBuiltSite, getSceneSite, getSmallSite } from './built-site.ts'
import { serveFolder } from './serve.ts'

export interface ServedSite {
  folder: string
  /** The base URL, with a trailing slash. */
  url: string
}

async function serveSite(
  folder: string,
  onCleanup: (cleanup: () => Promise<void>) => void,
  basePath?: string,
): Promise<ServedSite> {
  const server = await serveFolder(folder, basePath)
  onCleanup(() => server.close())
  return { folder, url: server.url }
}

/* oxlint-disable no-empty-pattern -- Vitest reads a fixture's dependencies from this pattern. */
/** Each worker starts the browser and a site's server once, when a test or a hook first asks for it. */
export const test = base
  .extend('workerBrowser', { scope: 'worker' }, async ({}, { onCleanup }) => {
    const browser = await launchBrowser()
    onCleanup(() => browser.close())
    return browser
  })
  .extend('chromium', { scope: 'file' }, ({ workerBrowser }, { onCleanup }) => {
    // A page left open would take CPU time from later files.
    onCleanup(async () => {
      await Promise.all(workerBrowser.contexts().map(context => context.close()))
    })
    return workerBrowser
  })
  .extend('talkSite', { scope: 'worker' }, async ({}, { onCleanup }) =>
    serveSite(await getBuiltSite(), onCleanup, '/~teacher/k8s/'),
  )
  .extend('smallSite', { scope: 'worker' }, async ({}, { onCleanup }) => serveSite(await getSmallSite(), onCleanup))
  .extend('sceneSite', { scope: 'worker' }, async ({}, { onCleanup }) => serveSite(await getSceneSite(), onCleanup))
/* oxlint-enable no-empty-pattern */

interface SiteFixture {
  folder: () => string
  url: () => string
  /** Opens a page in a new browser context. Service workers are blocked by default, since they download the whole site. */
  open: <T>(path: string, options: BrowserContextOptions, inspect: (page: Page) => Promise<T>) => Promise<T>
}

/** Gives a file the talk's site. It is built in a hook, which has a longer timeout than a test. */
export function useBuiltSite(): SiteFixture {
  let browser: Browser
  let site: ServedSite

  test.beforeAll(({ chromium, talkSite }) => {
    browser = chromium
    site = talkSite
  })

  return {
    folder: () => site.folder,
    url: () => site.url,
    async open(path, options, inspect) {
      const context = await browser.newContext({ serviceWorkers: 'block', ...options })
      try {
        const page = await context.newPage()
        await page.goto(site.url + path)
        return await inspect(page)
      } finally {
        await context.close()
      }
    },
  }
}
