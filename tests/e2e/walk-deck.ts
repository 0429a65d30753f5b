import type { Page } from 'playwright-chromium'
import type { SourceSlide } from './source-slides.ts'
import { checkSlideGeometry } from './geometry.ts'

interface DeckPosition {
  slide: SourceSlide
  clicks: number
}

/** The player's controls, which only appear on hover. */
const CONTROLS = '.view-controls'
const NEXT_BUTTON = '.reader-edges button:last-child'

/** Problems that the browser reported while showing a deck. */
export interface PageErrors {
  /** Console errors and warnings, and uncaught exceptions. */
  console: string[]
  /** Requests that failed or got an error status. */
  failed: string[]
  /** Requests to other origins. */
  foreign: string[]
}

/** Starts collecting a page's errors, and blocks requests to other origins. */
export async function collectPageErrors(page: Page, url: string): Promise<PageErrors> {
  const errors: PageErrors = { console: [], failed: [], foreign: [] }
  const { origin } = new URL(url)
  const isOwn = (address: string) => address.startsWith(`${origin}/`) || /^(?:data|blob):/.test(address)
  page.on('console', message => ['error', 'warning'].includes(message.type()) && errors.console.push(message.text()))
  page.on('pageerror', error => errors.console.push(error.message))
  // Navigating away aborts pending requests, which isn't a failure.
  const isAborted = (error?: string) => error === 'net::ERR_ABORTED'
  page.on(
    'requestfailed',
    request =>
      isOwn(request.url()) &&
      !isAborted(request.failure()?.errorText) &&
      errors.failed.push(`${request.url()} ${request.failure()?.errorText}`),
  )
  page.on(
    'response',
    response => response.status() >= 400 && errors.failed.push(`${response.url()} ${response.status()}`),
  )
  await page.route(
    address => !isOwn(address.href),
    async route => {
      errors.foreign.push(route.request().url())
      await route.abort()
    },
  )
  return errors
}

/** Returns the part of the URL that holds the slide and its clicks. */
async function readRoute(page: Page): Promise<string> {
  return page.evaluate(() => location.hash || location.pathname + location.search)
}

/** Waits until only the slide in the URL is visible, and returns its position. */
export async function waitForPosition(page: Page, slides: SourceSlide[]): Promise<DeckPosition> {
  const [path, query] = (await readRoute(page)).split('?')
  const name = decodeURIComponent(path!.split('/').at(-1)!) || '1'
  const slide = slides.find(({ alias }) => alias === name) ?? slides[Number(name) - 1]!
  await page.waitForFunction(
    slide => {
      const shown = [...document.querySelectorAll<HTMLElement>('#slide-content .slidev-page')].filter(element =>
        element.checkVisibility(),
      )
      return shown.length === 1 && Number(shown[0]!.dataset.slidevNo) === slide
    },
    slide.number,
    { polling: 20 },
  )
  return { slide, clicks: Number(new URLSearchParams(query).get('clicks') ?? 0) }
}

export async function findIllegibleText(page: Page): Promise<string[]> {
  const findings = await checkSlideGeometry(page, { ignore: CONTROLS })
  return findings.map(({ kind, text, where, detail }) => `${kind}: "${text}" ${detail} (${where})`)
}

export async function readVisibleWords(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const [slide] = [...document.querySelectorAll<HTMLElement>('#slide-content .slidev-page')].filter(element =>
      element.checkVisibility(),
    )
    const texts: string[] = []
    const walker = document.createTreeWalker(slide!, NodeFilter.SHOW_TEXT)
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      const element = node.parentElement!
      if (!element.closest('.slidev-vclick-hidden') && element.checkVisibility({ visibilityProperty: true }))
        texts.push(node.textContent!)
    }
    return texts
      .join(' ')
      .split(/[^\p{L}\p{N}]+/u)
      .filter(word => word !== '')
  })
}

export interface WalkOptions {
  /** Skips the steps between a scene's first and last. */
  skipsSceneSteps: boolean
}

/** Steps through a deck with Page Down, after one click on its Next button. Yields as soon as each step begins. */
export async function* walkDeck(
  page: Page,
  slides: SourceSlide[],
  { skipsSceneSteps }: WalkOptions,
): AsyncGenerator<DeckPosition> {
  for (;;) {
    const { slide, clicks } = await waitForPosition(page, slides)
    yield { slide, clicks }
    if (slide === slides.at(-1) && (await page.locator(NEXT_BUTTON).isDisabled())) return

    const before = await readRoute(page)
    if (skipsSceneSteps && clicks === 0 && (await page.locator('#slide-content .scene:visible').count()) > 0)
      await page.evaluate(() => (location.hash += '?clicks=99'))
    else if (slide.number === 1 && clicks === 0) await page.locator(NEXT_BUTTON).click()
    else await page.keyboard.press('PageDown')

    await page
      .waitForFunction(before => (location.hash || location.pathname + location.search) !== before, before, {
        polling: 20,
      })
      .catch(cause => {
        throw new Error(`Slide ${slide.number} after ${clicks} clicks: Page Down leads nowhere`, { cause })
      })
  }
}
