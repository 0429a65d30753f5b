import type { Page } from 'playwright-chromium'
import { readFile, writeFile } from 'node:fs/promises'
import { setTimeout as wait } from 'node:timers/promises'
import { launchChromium } from '../packages/cli/src/browser/chromium.ts'
import { startTalk } from '../tests/e2e/talk-server.ts'

/** A command that serves a deck. */
export interface ServerCommand {
  program: string
  args: string[]
  env: NodeJS.ProcessEnv
  /** Defaults to the clone. */
  cwd?: string
}

/** A command, and the file to edit. */
export interface DevServerOptions extends ServerCommand {
  /** An article or a deck. */
  file: string
  /** The route of the slide to edit, which contains `sentence`. */
  route: string
  sentence: string
}

/** Timeout for a slide to appear on a busy machine. */
const TIMEOUT_MS = 120_000
/** Lets the work that follows a save end, so that it doesn't slow down the next measurement. */
const PAUSE_MS = 1_000

async function waitForText(page: Page, text: string): Promise<void> {
  await page.waitForFunction(text => document.querySelector('#slide-content')?.textContent?.includes(text), text, {
    polling: 10,
  })
}

/** What it took to show the first slide. Times are in seconds from starting the command, with the browser already open. */
export interface Startup {
  /** When the server printed its URL. */
  listening: number
  firstPaint: number
  firstSlide: number
  requests: number
}

interface OpenDeck {
  page: Page
  url: string
  startup: Startup
  end: () => Promise<void>
}

/** Runs in the page. Returns the time of the first contentful paint, in ms since the epoch. */
function readFirstPaint(): number | undefined {
  const [paint] = performance.getEntriesByName('first-contentful-paint')
  return paint && performance.timeOrigin + paint.startTime
}

/** Starts a server, and waits for its first slide. */
export async function openDeck({ program, args, env, cwd }: ServerCommand): Promise<OpenDeck> {
  const browser = await launchChromium()
  const page = await browser.newPage()
  page.setDefaultTimeout(TIMEOUT_MS)
  // Playwright's request events would slow the page down.
  await page.addInitScript(() => performance.setResourceTimingBufferSize(10_000))

  const start = Date.now()
  const toSeconds = (time: number) => (time - start) / 1000
  const talk = await startTalk(program, args, env, { cwd })
  const listening = toSeconds(Date.now())
  const end = () => browser.close().then(talk.end)

  try {
    await page.goto(talk.url, { waitUntil: 'commit' })
    await page.waitForFunction(
      () =>
        !document.getElementById('loading-screen') &&
        [...document.querySelectorAll('#slide-content .slidev-layout')].some(slide => slide.checkVisibility()),
      undefined,
      { polling: 10 },
    )
    const firstSlide = toSeconds(Date.now())
    const requests = await page.evaluate(() => performance.getEntriesByType('resource').length)
    const firstPaint = toSeconds((await (await page.waitForFunction(readFirstPaint)).jsonValue())!)
    return { page, url: talk.url, startup: { listening, firstPaint, firstSlide, requests }, end }
  } catch (error) {
    await end()
    throw error
  }
}

/** A running server with a browser, whose source can be edited repeatedly. */
export interface DevServer {
  startup: Startup
  /** Opens the slide to edit, and waits until the server is idle. */
  openSlide: () => Promise<void>
  /**
   * Edits the sentence.
   * @returns the seconds until the browser shows the change
   */
  save: () => Promise<number>
  end: () => Promise<void>
}

export async function startDevServer({ file, route, sentence, ...command }: DevServerOptions): Promise<DevServer> {
  const { page, url, startup, end } = await openDeck(command)
  let written = sentence
  let times = 0
  return {
    startup,
    async openSlide() {
      await page.goto(url + route)
      await waitForText(page, sentence)
      // The page loads the other slides in the background.
      await page.waitForLoadState('networkidle')
    },
    async save() {
      await wait(PAUSE_MS)
      // Like most edits, each one changes the file's size. A second sentence could get a paragraph of its own.
      const next = sentence.replace(/\.$/, ` ${++times}${times % 2 === 0 ? ' times' : ''}.`)
      const text = (await readFile(file, 'utf8')).replace(written, next)
      written = next
      const savedAt = performance.now()
      await writeFile(file, text)
      await waitForText(page, next)
      return (performance.now() - savedAt) / 1000
    },
    end,
  }
}
