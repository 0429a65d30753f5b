import type { Page } from 'playwright-chromium'
import { launchChromium } from '../src/build/chromium.ts'
import { serveFolder } from '../src/build/site/serve-folder.ts'

/** Load metrics of a site on a slow phone and network. Times are in ms from the request. */
export interface FirstLoad {
  firstPaint: number
  /** Largest contentful paint of the first slide. */
  largestPaint: number
  /** When the second slide appeared, if the arrow key was pressed at the first paint. */
  secondSlide: number
  /** When Slidev itself rendered the first slide. */
  slidev: number
  /** Bytes transferred, and requests finished, by the time the second slide appeared. */
  bytes: number
  requests: number
  /** URLs requested from other hosts. They are blocked and not counted in `bytes`. */
  foreign: string[]
  /** The files loaded by the time Slidev rendered the first slide. */
  files: { name: string; bytes: number; time: number }[]
}

const SLOW_4G = { offline: false, latency: 150, downloadThroughput: 1.6e6 / 8, uploadThroughput: 0.75e6 / 8 }
const CPU_SLOWDOWN = 4

/** Opens a page with a throttled network and CPU and an empty cache, and inspects it. */
async function visit<T>(
  url: string,
  inspect: (page: Page, load: Pick<FirstLoad, 'foreign' | 'files'>) => Promise<T>,
  path = '',
): Promise<T> {
  const browser = await launchChromium()
  try {
    const page = await browser.newPage({ viewport: { width: 980, height: 552 }, serviceWorkers: 'block' })
    const session = await page.context().newCDPSession(page)
    await session.send('Network.enable')
    await session.send('Network.emulateNetworkConditions', SLOW_4G)
    await session.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN })
    const load: Pick<FirstLoad, 'foreign' | 'files'> = { foreign: [], files: [] }
    await page.route(
      address => !address.href.startsWith(url) && address.protocol.startsWith('http'),
      async route => {
        load.foreign.push(route.request().url())
        await route.abort()
      },
    )
    const names = new Map<string, string>()
    let start = 0
    session.on('Network.requestWillBeSent', ({ requestId, request, timestamp }) => {
      start ||= timestamp
      names.set(requestId, request.url)
    })
    session.on('Network.loadingFinished', ({ requestId, encodedDataLength, timestamp }) => {
      const name = names.get(requestId) ?? ''
      if (name.startsWith(url)) {
        load.files.push({
          name: name.slice(url.length),
          bytes: encodedDataLength,
          time: Math.round((timestamp - start) * 1000),
        })
      }
    })
    await page.goto(url + path, { waitUntil: 'commit' })
    return await inspect(page, load)
  } finally {
    await browser.close()
  }
}

const getFirstPaintTime = () => performance.getEntriesByName('first-contentful-paint').length > 0 && performance.now()
function getSecondSlideTime() {
  return (
    [...document.querySelectorAll('.slidev-page[data-slidev-no="2"] .slidev-layout')].some(slide =>
      slide.checkVisibility({ visibilityProperty: true }),
    ) && performance.now()
  )
}
function getSlidevReadyTime() {
  return (
    [...document.querySelectorAll('#slide-content .slidev-page .slidev-layout')].some(slide =>
      slide.checkVisibility(),
    ) && performance.now()
  )
}

/** Waits until `time`, evaluated in the page, returns a timestamp. */
async function waitForTime(page: Page, time: () => number | false): Promise<number> {
  return (await (await page.waitForFunction(time, undefined, { timeout: 60_000 })).jsonValue()) as number
}

function readPaintTimes(page: Page): Promise<Pick<FirstLoad, 'firstPaint' | 'largestPaint'>> {
  return page.evaluate(
    () =>
      new Promise(resolve => {
        new PerformanceObserver(list =>
          resolve({
            firstPaint: performance.getEntriesByName('first-contentful-paint')[0]!.startTime,
            largestPaint: list.getEntries().at(-1)!.startTime,
          }),
        ).observe({ type: 'largest-contentful-paint', buffered: true })
      }),
  )
}

/**
 * Measures when a page's first screen appears and the bytes loaded by then. Fonts are excluded: they load later and
 * cause no reflow.
 */
export async function measureFirstScreen(
  folder: string,
  path: string,
): Promise<Pick<FirstLoad, 'firstPaint' | 'largestPaint' | 'bytes'>> {
  const server = await serveFolder(folder)
  try {
    return await visit(
      server.url,
      async (page, load) => {
        await page.waitForLoadState('load')
        await page.waitForTimeout(1000)
        const paints = await readPaintTimes(page)
        const files = load.files.filter(({ name, time }) => time <= paints.largestPaint && !name.endsWith('.woff2'))
        return { ...paints, bytes: files.reduce((sum, { bytes }) => sum + bytes, 0) }
      },
      path,
    )
  } finally {
    await server.close()
  }
}

/** Loads a site twice: once to time the first slide, and once to advance as early as possible. */
export async function measureFirstLoad(folder: string): Promise<FirstLoad> {
  const server = await serveFolder(folder)
  try {
    const firstSlide = await visit(server.url, async (page, load) => {
      const slidev = await waitForTime(page, getSlidevReadyTime)
      await page.waitForTimeout(1000)
      const files = load.files.filter(({ time }) => time <= slidev).sort((a, b) => b.bytes - a.bytes)
      return { ...(await readPaintTimes(page)), slidev, files, foreign: load.foreign }
    })
    const navigation = await visit(server.url, async (page, load) => {
      await waitForTime(page, getFirstPaintTime)
      await page.keyboard.press('ArrowRight')
      const secondSlide = await waitForTime(page, getSecondSlideTime)
      const files = load.files.filter(({ time }) => time <= secondSlide)
      return { secondSlide, requests: files.length, bytes: files.reduce((sum, { bytes }) => sum + bytes, 0) }
    })
    return { ...firstSlide, ...navigation }
  } finally {
    await server.close()
  }
}
