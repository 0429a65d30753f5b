// @module-tag full
import type { Browser, BrowserContextOptions, Page } from 'playwright-chromium'
import type { ServedSite } from './fixtures.ts'
import { Buffer } from 'node:buffer'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { describe, expect, it } from 'vitest'
import { BUDGETS } from '../budgets.ts'
import { test } from './fixtures.ts'
import { waitForSlide } from './geometry.ts'
import { decksToTest, readSourceSlides } from './source-slides.ts'

let browser: Browser
let server: ServedSite
let site: string

test.beforeAll(({ chromium, talkSite }) => {
  site = talkSite.folder
  server = talkSite
  browser = chromium
})

/** Opens a page of the site. Requests that match `delayedFiles` wait for `release`, by default forever. */
async function open<T>(
  path: string,
  options: BrowserContextOptions,
  inspect: (page: Page) => Promise<T>,
  delayedFiles?: RegExp,
  release = new Promise<void>(() => {}),
): Promise<T> {
  const context = await browser.newContext({
    viewport: { width: 980, height: 620 },
    reducedMotion: 'reduce',
    serviceWorkers: 'block',
    ...options,
  })
  try {
    const page = await context.newPage()
    if (delayedFiles) await page.route(delayedFiles, route => release.then(() => route.continue()))
    await page.goto(server.url + path, { waitUntil: 'commit' })
    return await inspect(page)
  } finally {
    await context.close()
  }
}

/** Slidev's scripts. */
const SCRIPTS = /\/assets\/.*\.js$/
/** Everything except the HTML page. */
const ASSETS = /\/assets\//

/** The header isn't prerendered. A mask keeps its place and size in the comparison. */
const maskHeader = (page: Page) => ({ mask: [page.locator('#site-header')] })

const findTitle = (page: Page) => page.locator('#prerendered h1:visible')

it('has the styles of only the layouts that the deck uses', () => {
  const assets = join(site, 'en', 'assets')
  const sheets = readdirSync(assets).filter(name => name.endsWith('.css'))
  const css = sheets.map(name => readFileSync(join(assets, name), 'utf8')).join('')

  expect(['picture', 'timeline'].filter(layout => css.includes(`.podium.${layout}`))).toEqual(['picture'])
})

it('loads few files to start Slidev and show the second slide', () => {
  const html = readFileSync(join(site, 'en', 'index.html'), 'utf8')
  const files = html.match(/<(?:link|script) [^>]*"\.\/assets\//g)

  expect(files!.length).toBeLessThanOrEqual(BUDGETS.secondSlideRequests)
})

it('explains that navigation needs a web server when opened from disk, and links to the PDF', async () => {
  const page = await browser.newPage()
  await page.goto(pathToFileURL(join(site, 'en', 'index.html')).href)
  await page.getByText('These slides need a web server').waitFor()
  await page.keyboard.press('ArrowRight')
  expect(await findTitle(page).isVisible()).toBe(true)
  expect(
    existsSync(new URL((await page.locator('#prerendered a', { hasText: 'PDF' }).getAttribute('href'))!, page.url())),
  ).toBe(true)
  await page.close()
})

/** Counts the pixels whose brightness differs by more than an eighth. Smaller differences are antialiasing. */
async function countDifferentPixels(one: Buffer, other: Buffer): Promise<number> {
  const page = await browser.newPage()
  try {
    return await page.evaluate(
      async images => {
        const [a, b] = await Promise.all(
          images.map(async data => {
            const image = await createImageBitmap(await (await fetch(`data:image/png;base64,${data}`)).blob())
            const context = new OffscreenCanvas(image.width, image.height).getContext('2d')!
            context.drawImage(image, 0, 0)
            return context.getImageData(0, 0, image.width, image.height).data
          }),
        )
        let count = 0
        for (let at = 0; at < a!.length; at += 4) count += Math.abs(a![at + 1]! - b![at + 1]!) > 32 ? 1 : 0
        return count
      },
      [one, other].map(image => Buffer.from(image).toString('base64')),
    )
  } finally {
    await page.close()
  }
}

describe.each(decksToTest)('the first slide in $language', ({ language, entry }) => {
  const phone = { viewport: { width: 390, height: 700 }, isMobile: true, hasTouch: true }

  it.each([
    ['light', 'a laptop', {}],
    ['dark', 'a laptop', {}],
    ['light', 'a phone', phone],
    ['dark', 'a phone', phone],
  ] as const)("is prerendered (%s, on %s) and doesn't change when Slidev loads", async (colorScheme, _, device) => {
    const [cover] = await readSourceSlides(entry)
    const before = await open(
      `${language}/`,
      { colorScheme, ...device },
      async page => {
        await findTitle(page).waitFor()
        expect(await findTitle(page).textContent()).toBe(cover!.title)
        await page.evaluate(() => document.fonts.ready)
        return page.screenshot(maskHeader(page))
      },
      ASSETS,
    )
    const after = await open(`${language}/`, { colorScheme, ...device }, async page => {
      await waitForSlide(page)
      return page.screenshot(maskHeader(page))
    })
    expect(await countDifferentPixels(before, after)).toBeLessThan(300)
  })

  it('stays until Slidev loads, which then replays the key presses', async () => {
    const [cover, second] = await readSourceSlides(entry)
    const { promise: release, resolve: arrive } = Promise.withResolvers<void>()
    await open(
      `${language}/`,
      {},
      async page => {
        const errors: Error[] = []
        page.on('pageerror', error => errors.push(error))
        await findTitle(page).waitFor()
        for (const key of ['ArrowRight', ' ', 'ArrowLeft', 'PageDown']) await page.keyboard.press(key)
        expect(await findTitle(page).textContent()).toBe(cover!.title)
        arrive()
        // The second slide has clicks of its own.
        await page.waitForURL(url => url.hash === `#/${second!.alias}?clicks=1`)
        // The previous slide may still be fading out.
        await expect.poll(() => page.locator('#slide-content h1:visible').allTextContents()).toEqual([second!.title])
        expect(errors).toEqual([])
      },
      SCRIPTS,
      release,
    )
  })

  it('never appears when the URL names another slide', async () => {
    const slides = await readSourceSlides(entry)
    const target = slides.find(({ hasScene }) => hasScene)!
    await open(`${language}/#/${target.alias}`, {}, async page => {
      const seen = await page.evaluate(
        () =>
          new Promise<string[]>(resolve => {
            const titles = new Set<string>()
            const inspect = () => {
              const shown = [...document.querySelectorAll('h1')].filter(title =>
                title.checkVisibility({ opacityProperty: true, visibilityProperty: true }),
              )
              shown.forEach(({ textContent }) => titles.add(textContent))
              if (document.querySelector('#slide-content h1') && !document.getElementById('prerendered'))
                resolve([...titles])
              else requestAnimationFrame(inspect)
            }
            inspect()
          }),
      )
      expect(seen).toEqual([target.title])
    })
  })

  it('shows the title and a PDF link without JavaScript', async () => {
    const [cover] = await readSourceSlides(entry)
    await open(`${language}/`, { javaScriptEnabled: false }, async page => {
      await findTitle(page).waitFor()
      expect(await findTitle(page).textContent()).toBe(cover!.title)
      const link = page.locator('#prerendered a', { hasText: 'PDF' })
      await link.click({ trial: true })
      const response = await page.request.get(new URL((await link.getAttribute('href'))!, page.url()).href)
      expect((await response.body()).subarray(0, 5).toString()).toBe('%PDF-')
    })
  })

  it('is where an invalid slide number redirects', async () => {
    const [cover] = await readSourceSlides(entry)
    await open(`${language}/#/99`, {}, async page => {
      await page.waitForURL(url => url.hash === '#/1')
      await waitForSlide(page)
      expect(await page.locator('#slide-content h1:visible').textContent()).toBe(cover!.title)
    })
  })

  it('stays when the URL has more clicks than the slide', async () => {
    const [cover] = await readSourceSlides(entry)
    await open(`${language}/#/1?clicks=99`, {}, async page => {
      await waitForSlide(page)
      expect(await page.locator('#slide-content h1:visible').textContent()).toBe(cover!.title)
    })
  })

  it('provides link preview metadata in plain text', async () => {
    await open(`${language}/`, {}, async page => {
      await waitForSlide(page)
      const meta = Object.fromEntries(
        await page
          .locator('head meta[content]')
          .evaluateAll(tags =>
            tags.map(tag => [tag.getAttribute('name') ?? tag.getAttribute('property'), tag.getAttribute('content')!]),
          ),
      )
      expect(meta['og:title']).toBe(await page.title())
      expect(meta['og:description']).toBe(meta.description)
      expect(meta.description).toMatch(/^[^"“].*Pierre Baconnier.*[^"”]$/)
      // He wrote the article that the talk is based on, not the talk.
      expect(meta.author).toBeUndefined()
      const image = await page.request.get(new URL(meta['og:image']!, page.url()).href)
      expect(image.headers()['content-type']).toBe('image/png')
    })
  })

  it('offers no presenter controls', async () => {
    await open(`${language}/`, {}, async page => {
      await waitForSlide(page)
      const buttons = page.locator('#page-root nav [title]')
      await buttons.first().waitFor({ state: 'attached' })
      const titles = await buttons.evaluateAll(found => found.map(button => button.getAttribute('title')))
      expect(titles).toContain({ en: 'Go to next slide', fr: 'Diapositive suivante' }[language])
      expect(titles.filter(name => /presenter|présentateur|sync/i.test(name!))).toEqual([])
    })
  })
})
