import type { Browser, LaunchOptions } from 'playwright-chromium'
import { launchChromium } from '../../packages/cli/src/browser/chromium.ts'
import { findProgram } from './engines/engine.ts'
import { PAGE_LOAD_TIMEOUT } from './talk-server.ts'

/** Timeout in ms for actions and locators. It only catches hangs, like the one for `expect.poll`. */
const ACTION_TIMEOUT = 60_000

/** Debian's and Google's names for Chromium's headless shell, which opens a page with half the work. */
const HEADLESS_SHELLS = ['chromium-headless-shell', 'chrome-headless-shell']

/**
 * Launches the test browser: the headless shell if it is installed. Podium's own exports and diagrams always use
 * full Chromium.
 */
export async function launchBrowser(options: LaunchOptions = {}): Promise<Browser> {
  const shell = findProgram(...HEADLESS_SHELLS)
  const browser = await launchChromium({ ...options, ...(shell && { executablePath: shell }) })
  return browser.on('context', context => {
    context.setDefaultTimeout(ACTION_TIMEOUT)
    context.setDefaultNavigationTimeout(PAGE_LOAD_TIMEOUT)
  })
}
