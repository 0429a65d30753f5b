import type { Page } from 'playwright-chromium'
import { launchChromium } from '../src/cli/chromium.ts'
import { serveFolder } from '../src/cli/site/serve.ts'

/** What a reader with a slow phone on a slow line gets to see of a site, and when; times in ms from the request on. */
export interface FirstLoad {
  firstPaint: number
  /** when the largest part of the first slide was there */
  largestPaint: number
  /** when the second slide stood, for a reader who pressed the arrow key at the first paint */
  secondSlide: number
  /** when Slidev itself showed the first slide */
  slidev: number
  /** bytes, as sent, and files that had come when the second slide stood */
  bytes: number
  requests: number
  /** addresses on other hosts that it asked for; they were refused and are not counted in the bytes */
  foreign: string[]
  /** all that had come when Slidev itself showed the first slide */
  files: { name: string, bytes: number, time: number }[]
}

/** Slow 4G, and a processor a quarter as fast as this one. */
const LINE = { offline: false, latency: 150, downloadThroughput: 1.6e6 / 8, uploadThroughput: 0.75e6 / 8 }
const SLOWER = 4

/** Opens a page as a reader on a slow line does, with nothing kept from before, and looks at it. */
async function visit<T>(
  url: string,
  look: (page: Page, load: Pick<FirstLoad, 'foreign' | 'files'>) => Promise<T>,
  path = '',
): Promise<T> {
  const browser = await launchChromium()
  try {
    const page = await browser.newPage({ viewport: { width: 980, height: 552 }, serviceWorkers: 'block' })
    const session = await page.context().newCDPSession(page)
    await session.send('Network.enable')
    await session.send('Network.emulateNetworkConditions', LINE)
    await session.send('Emulation.setCPUThrottlingRate', { rate: SLOWER })
    const load: Pick<FirstLoad, 'foreign' | 'files'> = { foreign: [], files: [] }
    await page.route(address => !address.href.startsWith(url) && address.protocol.startsWith('http'), async (route) => {
      load.foreign.push(route.request().url())
      await route.abort()
    })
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
    return await look(page, load)
  }
  finally {
    await browser.close()
  }
}

const isPainted = () => performance.getEntriesByName('first-contentful-paint').length > 0 && performance.now()
function isSecond() {
  return [...document.querySelectorAll('.slidev-page[data-slidev-no="2"] .slidev-layout')].some(slide =>
    slide.checkVisibility({ visibilityProperty: true })) && performance.now()
}
function isSlidev() {
  return (
    [...document.querySelectorAll('#slide-content .slidev-page .slidev-layout')].some(slide =>
      slide.checkVisibility()) && performance.now()
  )
}

/** The time at which the page first answers with one. */
async function when(page: Page, time: () => number | false): Promise<number> {
  return await (await page.waitForFunction(time, undefined, { timeout: 60_000 })).jsonValue() as number
}

function paintsOf(page: Page): Promise<Pick<FirstLoad, 'firstPaint' | 'largestPaint'>> {
  return page.evaluate(() => new Promise((resolve) => {
    new PerformanceObserver(list => resolve({
      firstPaint: performance.getEntriesByName('first-contentful-paint')[0]!.startTime,
      largestPaint: list.getEntries().at(-1)!.startTime,
    })).observe({ type: 'largest-contentful-paint', buffered: true })
  }))
}

/**
 * When the first screen of a page stands, and what had come by then; fonts apart, which come later and change no line.
 */
export async function firstScreen(
  folder: string,
  path: string,
): Promise<Pick<FirstLoad, 'firstPaint' | 'largestPaint' | 'bytes'>> {
  const server = await serveFolder(folder)
  try {
    return await visit(server.url, async (page, load) => {
      await page.waitForLoadState('load')
      await page.waitForTimeout(1000)
      const paints = await paintsOf(page)
      const files = load.files.filter(({ name, time }) => time <= paints.largestPaint && !name.endsWith('.woff2'))
      return { ...paints, bytes: files.reduce((sum, { bytes }) => sum + bytes, 0) }
    }, path)
  }
  finally {
    await server.close()
  }
}

/** Loads the site in a folder twice: once to look at the first slide, once to go on from it as soon as possible. */
export async function firstLoad(folder: string): Promise<FirstLoad> {
  const server = await serveFolder(folder)
  try {
    const looked = await visit(server.url, async (page, load) => {
      const slidev = await when(page, isSlidev)
      await page.waitForTimeout(1000)
      const files = load.files.filter(({ time }) => time <= slidev).sort((a, b) => b.bytes - a.bytes)
      return { ...await paintsOf(page), slidev, files, foreign: load.foreign }
    })
    const wentOn = await visit(server.url, async (page, load) => {
      await when(page, isPainted)
      await page.keyboard.press('ArrowRight')
      const secondSlide = await when(page, isSecond)
      const files = load.files.filter(({ time }) => time <= secondSlide)
      return { secondSlide, requests: files.length, bytes: files.reduce((sum, { bytes }) => sum + bytes, 0) }
    })
    return { ...looked, ...wentOn }
  }
  finally {
    await server.close()
  }
}
