import type { Page } from 'playwright-chromium'
import type { GeometryFinding } from './geometry.ts'
import { checkSlideGeometry, waitForSlide } from './geometry.ts'

/** One state of a deck: a slide after a number of clicks. */
export interface DeckStep {
  /** 1-based. */
  slide: number
  clicks: number
  findings: GeometryFinding[]
  /** The visible words, excluding those hidden by CSS or until a later click. */
  words: string[]
  /** The results of the `inspect` option. */
  found: string[]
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

/**
 * Waits until only the slide in the URL is visible, and returns its position.
 * @param page shows the deck
 * @param names the slides' route aliases, in order
 */
async function waitForPosition(page: Page, names: string[]): Promise<{ slide: number; clicks: number }> {
  const [path, query] = (await readRoute(page)).split('?')
  const name = decodeURIComponent(path!.split('/').at(-1)!) || '1'
  const slide = names.includes(name) ? names.indexOf(name) + 1 : Number(name)
  await page.waitForFunction(
    slide => {
      const shown = [...document.querySelectorAll<HTMLElement>('#slide-content .slidev-page')].filter(element =>
        element.checkVisibility(),
      )
      return shown.length === 1 && Number(shown[0]!.dataset.slidevNo) === slide
    },
    slide,
    { polling: 20 },
  )
  return { slide, clicks: Number(new URLSearchParams(query).get('clicks') ?? 0) }
}

async function readVisibleWords(page: Page): Promise<string[]> {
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
  inspect?: (page: Page) => Promise<string[]>
  skip?: 'within scenes' | 'all but the last'
}

/**
 * Steps through a deck with Page Down, after one click on its Next button, and inspects every state.
 * @param page shows the first slide
 * @param names the slides' route aliases, in order; the walk ends after the last click of the last one
 * @param options how thorough to be
 * @param options.inspect an extra check for every state
 * @param options.skip the steps to skip: those between a scene's first and last, or all but the last of each slide
 */
export async function walkDeck(
  page: Page,
  names: string[],
  { inspect = async () => [], skip }: WalkOptions = {},
): Promise<DeckStep[]> {
  const steps: DeckStep[] = []
  const goToLastClick = () => page.evaluate(() => (location.hash += '?clicks=99'))
  for (;;) {
    let at = await waitForPosition(page, names)
    if (skip === 'all but the last' && at.clicks === 0) {
      await goToLastClick()
      at = await waitForPosition(page, names)
    }
    await waitForSlide(page)
    steps.push({
      ...at,
      findings: await checkSlideGeometry(page, { ignore: CONTROLS }),
      words: await readVisibleWords(page),
      found: await inspect(page),
    })
    const before = await readRoute(page)
    if (at.slide === names.length && (await page.locator(NEXT_BUTTON).isDisabled())) return steps
    if (
      skip === 'within scenes' &&
      at.clicks === 0 &&
      (await page.locator('#slide-content .scene:visible').count()) > 0
    )
      await goToLastClick()
    else if (steps.length === 1) await page.locator(NEXT_BUTTON).click()
    else await page.keyboard.press('PageDown')
    await page
      .waitForFunction(before => (location.hash || location.pathname + location.search) !== before, before, {
        polling: 20,
      })
      .catch(cause => {
        throw new Error(`Slide ${at.slide} after ${at.clicks} clicks: Page Down leads nowhere`, { cause })
      })
  }
}
