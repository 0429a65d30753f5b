import type { Page } from 'playwright-chromium'
import { launchChromium } from '../packages/cli/src/browser/chromium.ts'
import { SITE_SCRIPT } from '../packages/cli/src/site/site-paths.ts'
import { serveFolder } from '../tests/e2e/serve.ts'

/** The time from the first request until something appeared, and what had been loaded by then. */
export interface Load {
  seconds: number
  kilobytes: number
  requests: number
}

interface LoadedFile {
  url: string
  bytes: number
  /** In ms from the first request. */
  time: number
}

const SLOW_4G = { offline: false, latency: 150, downloadThroughput: 1.6e6 / 8, uploadThroughput: 0.75e6 / 8 }
const CPU_SLOWDOWN = 4

/**
 * Opens a page of a site with a throttled network and CPU and an empty cache. Requests to other hosts are blocked.
 * @param folder the site
 * @param path the page
 * @param measure returns a time in ms
 * @param isCounted selects the files that count
 */
async function visit(
  folder: string,
  path: string,
  measure: (page: Page) => Promise<number>,
  isCounted = (_url: string) => true,
): Promise<Load> {
  await using server = await serveFolder(folder)
  await using browser = await launchChromium()
  const page = await browser.newPage({ viewport: { width: 980, height: 552 }, serviceWorkers: 'block' })
  const session = await page.context().newCDPSession(page)
  await session.send('Network.enable')
  await session.send('Network.emulateNetworkConditions', SLOW_4G)
  await session.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN })
  await page.route(
    ({ href, protocol }) => !href.startsWith(server.url) && protocol.startsWith('http'),
    route => route.abort(),
  )
  const urls = new Map<string, string>()
  const files: LoadedFile[] = []
  let start = 0
  session.on('Network.requestWillBeSent', ({ requestId, request, timestamp }) => {
    start ||= timestamp
    urls.set(requestId, request.url)
  })
  session.on('Network.loadingFinished', ({ requestId, encodedDataLength, timestamp }) => {
    files.push({ url: urls.get(requestId) ?? '', bytes: encodedDataLength, time: (timestamp - start) * 1000 })
  })
  await page.goto(server.url + path, { waitUntil: 'commit' })
  const end = await measure(page)
  const loaded = files.filter(({ url, time }) => time <= end && url.startsWith(server.url) && isCounted(url))
  const bytes = loaded.reduce((sum, file) => sum + file.bytes, 0)
  return { seconds: end / 1000, kilobytes: bytes / 1000, requests: loaded.length }
}

const getFirstPaintTime = () => performance.getEntriesByName('first-contentful-paint').length > 0 && performance.now()

function getSecondSlideTime() {
  const slides = [...document.querySelectorAll('.slidev-page[data-slidev-no="2"] .slidev-layout')]
  return slides.some(slide => slide.checkVisibility({ visibilityProperty: true })) && performance.now()
}

/** Waits until `time`, evaluated in the page, returns a timestamp. */
async function waitForTime(page: Page, time: () => number | false): Promise<number> {
  return (await (await page.waitForFunction(time, undefined, { timeout: 60_000 })).jsonValue()) as number
}

async function measureLargestPaint(page: Page): Promise<number> {
  // A locator runs Playwright's scripts in the page, which would delay the first paint.
  await page.waitForLoadState('load', { timeout: 60_000 })
  // A page of slides is complete when Slidev has rendered, which is after the load event.
  await page.locator('#slide-content .slidev-layout:visible, .passage:visible').first().waitFor({ timeout: 60_000 })
  await page.waitForTimeout(1000)
  return page.evaluate(
    () =>
      new Promise<number>(resolve => {
        const observer = new PerformanceObserver(list => resolve(list.getEntries().at(-1)!.startTime))
        observer.observe({ type: 'largest-contentful-paint', buffered: true })
      }),
  )
}

/**
 * Measures a page's largest contentful paint. Fonts and site.js don't count: the paint doesn't wait for them, so whether
 * they arrive first is a race.
 */
export function measureFirstScreen(folder: string, path: string): Promise<Load> {
  return visit(folder, path, measureLargestPaint, url => !url.endsWith('.woff2') && !url.endsWith(SITE_SCRIPT))
}

/** Measures when the second slide appears, if the arrow key is pressed at the first paint. */
export function measureSecondSlide(folder: string, path: string): Promise<Load> {
  return visit(folder, path, async page => {
    await waitForTime(page, getFirstPaintTime)
    await page.keyboard.press('ArrowRight')
    return waitForTime(page, getSecondSlideTime)
  })
}
