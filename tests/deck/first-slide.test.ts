import type { Browser, BrowserContextOptions, Page } from 'playwright-chromium'
import type { FileServer } from './serve.ts'
import { Buffer } from 'node:buffer'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { launchBrowser } from './browser.ts'
import { builtSite } from './built-site.ts'
import { settle } from './geometry.ts'
import { serveFolder } from './serve.ts'
import { decksToTry, sourceSlides } from './source.ts'

let browser: Browser
let server: FileServer
let site: string

beforeAll(async () => {
  site = await builtSite()
  server = await serveFolder(site)
  browser = await launchBrowser()
})
afterAll(async () => {
  await browser?.close()
  await server?.close()
})

/** Opens a page of the site; files whose names match `missing` come when `late` has resolved, if ever. */
async function open<T>(
  path: string,
  options: BrowserContextOptions,
  look: (page: Page) => Promise<T>,
  missing?: RegExp,
  late = new Promise<void>(() => {}),
): Promise<T> {
  const context = await browser.newContext({
    viewport: { width: 980, height: 620 },
    reducedMotion: 'reduce',
    serviceWorkers: 'block',
    ...options,
  })
  try {
    const page = await context.newPage()
    if (missing)
      await page.route(missing, route => late.then(() => route.continue()))
    await page.goto(server.url + path, { waitUntil: 'commit' })
    return await look(page)
  }
  finally {
    await context.close()
  }
}

/** Slidev's own files. */
const SCRIPTS = /\/assets\/.*\.js$/
/** All but the page itself. */
const OTHERS = /\/assets\//

const title = (page: Page) => page.locator('#prerendered h1:visible')

it('says why there is no second one where the site was opened from the disk, and links to the PDF', async () => {
  const page = await browser.newPage()
  await page.goto(pathToFileURL(join(site, 'en', 'index.html')).href)
  await page.getByText('going on needs a web server').waitFor()
  await page.keyboard.press('ArrowRight')
  expect(await title(page).isVisible()).toBe(true)
  expect(
    existsSync(new URL((await page.locator('#prerendered a', { hasText: 'PDF' }).getAttribute('href'))!, page.url())),
  ).toBe(true)
  await page.close()
})

/**
 * How many of two pictures' points differ by more than an eighth of their brightness:
 * fewer are the edge of a letter or two.
 */
async function differentPoints(one: Buffer, other: Buffer): Promise<number> {
  const page = await browser.newPage()
  try {
    return await page.evaluate(async (pictures) => {
      const [a, b] = await Promise.all(pictures.map(async (data) => {
        const image = await createImageBitmap(await (await fetch(`data:image/png;base64,${data}`)).blob())
        const context = new OffscreenCanvas(image.width, image.height).getContext('2d')!
        context.drawImage(image, 0, 0)
        return context.getImageData(0, 0, image.width, image.height).data
      }))
      let count = 0
      for (let at = 0; at < a!.length; at += 4)
        count += Math.abs(a![at + 1]! - b![at + 1]!) > 32 ? 1 : 0
      return count
    }, [one, other].map(picture => Buffer.from(picture).toString('base64')))
  }
  finally {
    await page.close()
  }
}

describe.each(decksToTry)('the first slide in $language', ({ language, entry }) => {
  const phone = { viewport: { width: 390, height: 700 }, isMobile: true, hasTouch: true }

  it.each([
    ['light', 'a laptop', {}],
    ['dark', 'a laptop', {}],
    ['light', 'a phone', phone],
    ['dark', 'a phone', phone],
  ] as const)(
    'stands before any other file has come, %s on %s, and stays as it is when Slidev comes',
    async (colorScheme, _, device) => {
      const [cover] = await sourceSlides(entry)
      const before = await open(`${language}/`, { colorScheme, ...device }, async (page) => {
        await title(page).waitFor()
        expect(await title(page).textContent()).toBe(cover!.title)
        await page.evaluate(() => document.fonts.ready)
        return page.screenshot()
      }, OTHERS)
      const after = await open(`${language}/`, { colorScheme, ...device }, async (page) => {
        await settle(page)
        return page.screenshot()
      })
      expect(await differentPoints(before, after)).toBeLessThan(300)
    },
  )

  it('stays until Slidev is there, which then makes the steps that were asked for', async () => {
    const [cover, second] = await sourceSlides(entry)
    const { promise: late, resolve: arrive } = Promise.withResolvers<void>()
    await open(`${language}/`, {}, async (page) => {
      const mistakes: Error[] = []
      page.on('pageerror', error => mistakes.push(error))
      await title(page).waitFor()
      for (const key of ['ArrowRight', ' ', 'ArrowLeft', 'PageDown'])
        await page.keyboard.press(key)
      expect(await title(page).textContent()).toBe(cover!.title)
      arrive()
      // The second slide has steps of its own.
      await page.waitForURL(url => url.hash === `#/${second!.alias}?clicks=1`)
      // The slide before it may still be fading.
      await expect
        .poll(() => page.locator('#slide-content h1:visible').allTextContents(), { timeout: 10_000 })
        .toEqual([second!.title])
      expect(mistakes).toEqual([])
    }, SCRIPTS, late)
  })

  it('is never seen by who asked for another one', async () => {
    const slides = await sourceSlides(entry)
    const wanted = slides.find(({ hasScene }) => hasScene)!
    await open(`${language}/#/${wanted.alias}`, {}, async (page) => {
      const seen = await page.evaluate(() => new Promise<string[]>((resolve) => {
        const titles = new Set<string>()
        const look = () => {
          const shown = [...document.querySelectorAll('h1')].filter(title =>
            title.checkVisibility({ opacityProperty: true, visibilityProperty: true }))
          shown.forEach(({ textContent }) => titles.add(textContent))
          if (document.querySelector('#slide-content h1') && !document.getElementById('prerendered'))
            resolve([...titles])
          else
            requestAnimationFrame(look)
        }
        look()
      }))
      expect(seen).toEqual([wanted.title])
    })
  })

  it('says what this is without JavaScript, and links to the PDF', async () => {
    const [cover] = await sourceSlides(entry)
    await open(`${language}/`, { javaScriptEnabled: false }, async (page) => {
      await title(page).waitFor()
      expect(await title(page).textContent()).toBe(cover!.title)
      const link = page.locator('#prerendered a', { hasText: 'PDF' })
      await link.click({ trial: true })
      const answer = await page.request.get(new URL((await link.getAttribute('href'))!, page.url()).href)
      expect((await answer.body()).subarray(0, 5).toString()).toBe('%PDF-')
    })
  })

  it('is what a wrong address leads to, under its own', async () => {
    const [cover] = await sourceSlides(entry)
    await open(`${language}/#/99`, {}, async (page) => {
      await page.waitForURL(url => url.hash === '#/1')
      await settle(page)
      expect(await page.locator('#slide-content h1:visible').textContent()).toBe(cover!.title)
    })
  })

  it('isn’t left by an address with more steps than it has', async () => {
    const [cover] = await sourceSlides(entry)
    await open(`${language}/#/1?clicks=99`, {}, async (page) => {
      await settle(page)
      expect(await page.locator('#slide-content h1:visible').textContent()).toBe(cover!.title)
    })
  })

  it('is what others see of a link to it, in plain words', async () => {
    await open(`${language}/`, {}, async (page) => {
      await settle(page)
      const told = Object.fromEntries(
        await page
          .locator('head meta[content]')
          .evaluateAll(tags =>
            tags.map(tag => [tag.getAttribute('name') ?? tag.getAttribute('property'), tag.getAttribute('content')!])),
      )
      expect(told['og:title']).toBe(await page.title())
      expect(told['og:description']).toBe(told.description)
      for (const text of [told.description, told.author])
        expect(text).toMatch(/^[^"“].*[^"”]$/)
      const picture = await page.request.get(new URL(told['og:image']!, page.url()).href)
      expect(picture.headers()['content-type']).toBe('image/png')
    })
  })

  it('offers readers nothing that is for the speaker', async () => {
    await open(`${language}/`, {}, async (page) => {
      await settle(page)
      const buttons = page.locator('#page-root nav [title]')
      await buttons.first().waitFor({ state: 'attached' })
      const titles = await buttons.evaluateAll(found => found.map(button => button.getAttribute('title')))
      expect(titles).toContain({ en: 'Go to next slide', fr: 'Diapositive suivante' }[language])
      expect(titles.filter(name => /presenter|présentateur|sync/i.test(name!))).toEqual([])
    })
  })
})
