import type { Page } from 'playwright-chromium'
import { readFile, writeFile } from 'node:fs/promises'
import { performance } from 'node:perf_hooks'
import { setTimeout as wait } from 'node:timers/promises'
import { launchChromium } from '../packages/cli/src/build/chromium.ts'
import { startTalk } from '../tests/e2e/talk-server.ts'

/** A command that serves a deck, and the file to edit. */
export interface DevServerOptions {
  program: string
  args: string[]
  env: NodeJS.ProcessEnv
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

/** A running server with a browser, whose source can be edited repeatedly. */
export interface DevServer {
  /** The seconds from starting the command to its first slide, with the browser already open. */
  startup: number
  /** Opens the slide to edit, and waits until the server is idle. */
  openSlide: () => Promise<void>
  /**
   * Edits the sentence.
   * @returns the seconds until the browser shows the change
   */
  save: () => Promise<number>
  end: () => Promise<void>
}

export async function startDevServer({
  program,
  args,
  env,
  file,
  route,
  sentence,
}: DevServerOptions): Promise<DevServer> {
  const browser = await launchChromium()
  const page = await browser.newPage()
  page.setDefaultTimeout(TIMEOUT_MS)
  const start = performance.now()
  const talk = await startTalk(program, args, env)
  const end = () => browser.close().then(talk.end)
  try {
    await page.goto(talk.url, { waitUntil: 'commit' })
    await page.waitForFunction(
      () => [...document.querySelectorAll('#slide-content .slidev-layout')].some(slide => slide.checkVisibility()),
      undefined,
      { polling: 10 },
    )
  } catch (error) {
    await end()
    throw error
  }
  let written = sentence
  let times = 0
  return {
    startup: (performance.now() - start) / 1000,
    async openSlide() {
      await page.goto(talk.url + route)
      await waitForText(page, sentence)
      // The page loads the other slides in the background.
      await page.waitForLoadState('networkidle')
    },
    async save() {
      await wait(PAUSE_MS)
      // Like most edits, each one changes the file's size.
      const next = `${sentence} Edit ${++times}${times % 2 === 0 ? ' is done' : ''}.`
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
