import type { Browser, BrowserContextOptions, Page } from 'playwright-chromium'
import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { COMPLETE_MARKER } from '../../packages/client/src/site/offline-copies.ts'
import { getSmallSite } from './built-site.ts'
import { runCommands, waitForSolved } from './exercise-page.ts'
import { test } from './fixtures.ts'
import { waitForSlide } from './geometry.ts'
import { serveFolder, serveWithCleanUrls } from './serve.ts'

/** The service worker downloads the files, one at a time. */
const CACHE_POLL_OPTIONS = { timeout: 240_000, interval: 500 }

/** Slides of `tests/fixtures/small-site/pods.en.md`. */
const BUILT_IN_SCENE = { number: 3, title: 'The scheduler picks a node' }
const LAST_SCENE = { number: 5, title: 'Start a pod' }

let browser: Browser
let folder: string

test.beforeAll(async ({ chromium }) => {
  folder = await getSmallSite()
  browser = chromium
})

/** Visits the site, stops its server, then inspects the site offline. */
async function visitThenGoOffline(
  options: BrowserContextOptions,
  visit: (page: Page, url: string) => Promise<void>,
  inspect: (page: Page, url: string) => Promise<void>,
  serve = serveFolder,
): Promise<void> {
  const server = await serve(folder, '/~teacher/k8s/')
  const context = await browser.newContext({ reducedMotion: 'reduce', ...options })
  try {
    const page = await context.newPage()
    await visit(page, server.url).finally(server.close)
    await inspect(page, server.url)
  } finally {
    await context.close()
  }
}

/** Lists the URLs of the files in all of the site's caches. */
async function listCachedUrls(page: Page): Promise<string[]> {
  const urls = await page.evaluate(async () => {
    const requests = await Promise.all((await caches.keys()).map(async name => (await caches.open(name)).keys()))
    // Each worker has its own copy of the header's files.
    return [...new Set(requests.flat().map(({ url }) => url))]
  })
  return urls.filter(url => !url.endsWith(COMPLETE_MARKER))
}

/** Waits until these URLs are cached. The service worker stores pages without their extension. */
async function waitForCache(page: Page, urls: string[]): Promise<void> {
  const findMissing = async () => {
    const cached = await listCachedUrls(page)
    return urls.filter(url => !cached.includes(url.replace(/\.html$/, '')))
  }
  await expect.poll(findMissing, CACHE_POLL_OPTIONS).toEqual([])
}

/** Waits until the service worker of the cluster's page has precached its files. */
async function waitForPlaygroundCache(page: Page, url: string): Promise<void> {
  const serviceWorker = await readFile(join(folder, 'play/sw.js'), 'utf8')
  const files = JSON.parse(/^const files = (.*)$/m.exec(serviceWorker)![1]!) as string[]
  const urls = files.map(file => new URL(file, `${url}play/`).href)
  await waitForCache(page, urls)
}

/** Lists the URLs that a visit to one language saves, besides the playground's. */
async function listLessonUrls(url: string, language: string): Promise<string[]> {
  const names = (await readdir(folder, { recursive: true })).filter(
    name =>
      /\.\w+$/.test(name) &&
      !['.podium-manifest.json', '.nojekyll', '404.html'].includes(name) &&
      !/^play\/|^desk(?:\/|\.html$)|(?:^|\/)(?:sw\.js|cover\.png|share(?:\.\w+)?\.png|(?:slides|handout|handout-letter)\.pdf|scenes\/.*\.svg|assets\/(?:worker|link-baselines)-.*)$/.test(
        name,
      ),
  )
  const isOtherLanguage = (name: string) => /^(?:en|fr)\//.test(name) && !name.startsWith(`${language}/`)
  return names.filter(name => !isOtherLanguage(name)).map(name => url + name.replace(/index\.html$/, ''))
}

it('works offline to the end, with the home page and the exercises, but saves no other language', async () => {
  const scene = LAST_SCENE
  await visitThenGoOffline(
    { locale: 'fr' },
    async (page, url) => {
      await page.goto(`${url}en/`)
      await waitForSlide(page)
      const lessonUrls = await listLessonUrls(url, 'en')
      await waitForCache(page, lessonUrls)
      await waitForPlaygroundCache(page, url)

      const cached = (await listCachedUrls(page)).filter(name => !name.startsWith(`${url}play/`))
      expect(cached).toHaveLength(lessonUrls.length)
    },
    async (page, url) => {
      await page.goto(`${url}en/#/${scene.number}`)
      await page.reload()
      await page.locator(`[data-slidev-no="${scene.number}"] .scene:visible`).waitFor()
      expect(await page.locator(`[data-slidev-no="${scene.number}"] h1`).textContent()).toBe(scene.title)
      await page.goto(url)
      await page.locator('main:visible a[href="fr/"]').first().waitFor()

      await page.goto(`${url}play/en.html#tasks`)
      await page.getByRole('link', { name: 'Start a pod' }).click()
      await page.locator('.live-cluster[data-ready]').waitFor()
      await runCommands(page, ['kubectl run hello --image=nginx'])
      await waitForSolved(page, { title: 'Start a pod' })
    },
  )
})

it('keeps a language that was saved earlier', { tags: 'full' }, async () => {
  await visitThenGoOffline(
    {},
    async (page, url) => {
      for (const language of ['fr', 'en']) {
        await page.goto(`${url}${language}/`)
        await waitForCache(page, await listLessonUrls(url, language))
      }
    },
    async (page, url) => {
      await page.goto(`${url}fr/`)
      await waitForSlide(page)
      expect(await page.locator('#slide-content h1:visible').textContent()).toBe('Les pods')
    },
  )
})

it('caches the pages of a visit that lasts a few seconds', { tags: 'full' }, async () => {
  await visitThenGoOffline(
    {},
    async (page, url) => {
      // Data saver turns precaching off, as if the visit had ended before it starts.
      await page.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }))
      await page.goto(`${url}fr/`)
      await waitForSlide(page)
      const loaded = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name))
      await waitForCache(page, [`${url}fr/`, ...loaded])
    },
    async (page, url) => {
      await page.goto('about:blank')
      await page.goto(`${url}fr/`)
      await waitForSlide(page)
      expect(await page.locator('#slide-content h1:visible').textContent()).toBe('Les pods')
    },
  )
})

it('loads a slide’s cluster from the playground’s files, and caches it', { tags: 'full' }, async () => {
  const scene = BUILT_IN_SCENE
  await visitThenGoOffline(
    {},
    async (page, url) => {
      await page.goto(`${url}en/#/${scene.number}`)
      await page.locator(`[data-slidev-no="${scene.number}"] .scene:visible`).waitFor()
      await page.keyboard.press('t')
      await page.getByRole('button', { name: 'Terminal' }).click()
      await page.locator('.live-cluster[data-ready]').waitFor()
      await expect
        .poll(() => listCachedUrls(page), CACHE_POLL_OPTIONS)
        .toContainEqual(expect.stringContaining(`${url}play/assets/checkpoint-`))
    },
    async page => {
      const checkpoint = (await listCachedUrls(page)).find(name => name.includes('/checkpoint-'))!
      expect(await page.evaluate(async url => (await fetch(url)).text(), checkpoint)).toMatch(/^export default/)
    },
  )
  // The deck has its own clusters only for its scene blocks, which the playground doesn't know.
  const assets = await readdir(join(folder, 'en/assets'))
  const count = (pattern: RegExp) => assets.filter(name => pattern.test(name)).length
  expect(count(/^block-/)).toBe(1)
  expect([count(/^checkpoint/), count(/^cluster-0-/)]).toEqual([0, count(/^block-/)])
})

it('reopens the interactive cluster offline on a host with clean URLs', { tags: 'full' }, async () => {
  const openCluster = async (page: Page, address: string) => {
    await page.goto('about:blank')
    await page.goto(address)
    await page.locator('.live-cluster[data-ready]').waitFor()
  }
  await visitThenGoOffline(
    {},
    async (page, url) => {
      await openCluster(page, `${url}play/en.html`)
      await waitForPlaygroundCache(page, url)
      await expect
        .poll(async () => (await listCachedUrls(page)).filter(name => /\/(?:worker|checkpoint)-/.test(name)))
        .toHaveLength(2)
      await openCluster(page, `${url}play/en.html`)
    },
    async (page, url) => {
      for (const name of ['', 'en.html', 'en', 'fr.html']) await openCluster(page, `${url}play/${name}`)
    },
    serveWithCleanUrls,
  )
})

it('runs an exercise offline after a visit to the exercise list only', { tags: 'full' }, async () => {
  await visitThenGoOffline(
    {},
    async (page, url) => {
      await page.goto(`${url}play/en.html#tasks`)
      await waitForPlaygroundCache(page, url)
    },
    async page => {
      await page.reload()
      await page.getByRole('link', { name: 'Start a pod' }).click()
      await page.locator('.live-cluster[data-ready]').waitFor()
      await runCommands(page, ['kubectl run hello --image=nginx'])
      await waitForSolved(page, { title: 'Start a pod' })
    },
  )
})
