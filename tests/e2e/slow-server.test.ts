// @module-tag full
/** What a presenter sees while the dev server is slow to answer, as it is after a restart. */
import type { Browser, Page, Route } from 'playwright-chromium'
import type { PresentedArticle } from './present-article.ts'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { launchBrowser } from './browser.ts'
import { waitForSlide } from './geometry.ts'
import { createSampleArticle, presentArticle } from './present-article.ts'

/** Slidev has a page named `clicker`, and takes the rest for a use of addons that aren't installed. */
const APPENDIX = '\n## Bye\n\n<!-- slide: end -->\n\n## Clicker\n\nUse `v-anime`.\n\n```typst\n= Title\n```\n'

let browser: Browser
let talk: PresentedArticle
let page: Page
const requested: string[] = []

beforeAll(async () => {
  browser = await launchBrowser()
  talk = await presentArticle(createSampleArticle('Slow') + APPENDIX)
  // The overview has two columns, and shows two rows.
  page = await browser.newPage({ viewport: { width: 900, height: 400 }, reducedMotion: 'reduce' })
  page.on('request', request => requested.push(request.url()))
  await page.goto(talk.address('4'))
  await waitForSlide(page)
})
afterAll(async () => {
  await browser?.close()
  await talk?.end()
})

/** Reloads the page, and presses keys while one of its requests waits. */
async function pressDuringReload(url: RegExp, keys: string[], beforeAnswer?: () => Promise<void>): Promise<void> {
  let hold: (route: Route) => void = () => {}
  const held = new Promise<Route>(resolve => (hold = resolve))
  await page.route(url, hold)

  const loaded = page.waitForEvent('load')
  await page.evaluate(() => void setTimeout(() => location.reload()))
  const route = await held

  for (const key of keys) await page.keyboard.press(key)
  await beforeAnswer?.()

  await route.continue()
  await loaded
  await waitForSlide(page)
  await page.unroute(url)
}

const readClicks = () => Number(new URL(page.url()).searchParams.get('clicks'))

it('loads a scene’s controls before its slide is shown', async () => {
  await expect.poll(() => requested.some(url => url.includes('SlideControls.vue'))).toBe(true)

  await page.keyboard.press('ArrowDown')
  await page.getByRole('button', { name: 'Change it' }).waitFor()
})

it('loads the styles of all layouts without a request for each', async () => {
  const styles = await page.locator('style').allTextContents()

  expect(styles.join('').includes('.slidev-layout.podium.timeline')).toBe(true)
  expect(requested.filter(url => url.includes('/src/styles/layouts/'))).toEqual([])
})

it('loads only the font subsets that the slides use', () => {
  const fonts = requested.filter(url => url.includes('.woff2'))

  expect(fonts).toContainEqual(expect.stringContaining('inter-latin'))
  expect(fonts.filter(url => /cyrillic|greek|vietnamese/.test(url))).toEqual([])
})

it('asks to install nothing, whatever the slides mention', () => {
  expect(talk.output()).not.toMatch(/install/i)
  expect(requested.filter(url => url.includes('optional-deps'))).toEqual([])
})

it('keeps a step that is taken after a reload has begun', async () => {
  await pressDuringReload(/\/five(?:\?|$)/, ['Space'], () => expect.poll(readClicks).toBe(1))

  await expect.poll(readClicks).toBe(1)
})

it('takes one step for the keys that are pressed on the snapshot of a reloading slide', async () => {
  await pressDuringReload(/pages\/play\.vue(?!\?vue)/, ['Space', 'PageDown'])
  await expect.poll(readClicks).toBe(2)

  await page.keyboard.press('PageDown')
  await expect.poll(readClicks).toBe(3)
})

it('opens the overview at the current slide, and follows the selection', async () => {
  const isInView = (no: number) =>
    page.locator(`.z-modal .slidev-page-${no}`).evaluate(slide => {
      const { top, bottom } = slide.getBoundingClientRect()
      return top >= 0 && bottom <= innerHeight
    })
  // Firefox would also scroll a page that embeds the slides. Chromium doesn't, so this looks for the call.
  await page.evaluate(() => {
    Element.prototype.scrollIntoView = () => void document.body.classList.add('scrolled-into-view')
  })

  await page.keyboard.press('o')
  await expect.poll(() => isInView(5)).toBe(true)

  for (const key of ['ArrowDown', 'ArrowDown']) await page.keyboard.press(key)
  await expect.poll(() => isInView(9)).toBe(true)

  await page.keyboard.press('Escape')
  await page.locator('.z-modal .slidev-page-5').waitFor({ state: 'detached' })
  await page.keyboard.press('o')
  await expect.poll(() => isInView(5)).toBe(true)
  expect(await page.locator('body.scrolled-into-view').count()).toBe(0)
})

it('goes to an appendix slide by its number, before the fuzzy search has loaded', async () => {
  await page.route(/fuse/, () => {})
  await page.reload()
  await waitForSlide(page)

  await page.keyboard.press('g')
  await page.locator('input:focus').waitFor()
  await page.keyboard.type('a1\n')
  await page.waitForURL(/\/clicker$/)

  await page.locator('#slide-content h1:visible', { hasText: 'Clicker' }).waitFor()
})
