/** Chromium's sandbox confines what decodes images, fonts and diagrams. It is off only where it can't run. */
import process from 'node:process'
import { readCache, writeCache } from '#base/cache'
import { logProgress } from '../log/log.ts'

const FAILURE_KEY = 'sandbox-failure.json'
const NOTICE_KEY = 'sandbox-notice.json'

/** The browser found neither user namespaces nor a working setuid helper. */
const RE_SANDBOX_FAILURE = /sandbox|namespace|zygote_host/i

const isRoot = () => process.getuid?.() === 0
const getUserStamp = (browser: string) => `${process.getuid?.()} ${browser}`
/** A failure is remembered until the next day, so that a repaired system gets its sandbox back. */
const getFailureStamp = (browser: string) => `${getUserStamp(browser)} ${new Date().toDateString()}`

let hasReported = false

function canUseSandbox(browser: string): boolean {
  return !isRoot() && !readCache<boolean>(FAILURE_KEY, getFailureStamp(browser))
}

/** Says once per user and browser that the sandbox is off. */
function reportMissingSandbox(browser: string): void {
  const isSilenced = process.env.PODIUM_QUIET === '1' || process.env.PODIUM_SANDBOX_NOTICE === '0'
  if (isSilenced || hasReported || readCache<boolean>(NOTICE_KEY, getUserStamp(browser))) return

  hasReported = true
  writeCache(NOTICE_KEY, getUserStamp(browser), true)
  const reason = isRoot() ? 'you are root' : "this system can't provide one"
  logProgress(`note: Chromium runs without its sandbox, because ${reason}. Use only documents that you trust`)
}

/** Launches a browser with its sandbox, and without it only if the sandbox is what fails. */
export async function launchWithSandbox<T>(browser: string, launch: (hasSandbox: boolean) => Promise<T>): Promise<T> {
  const triesSandbox = canUseSandbox(browser)
  if (triesSandbox) {
    try {
      return await launch(true)
    } catch (error) {
      if (!RE_SANDBOX_FAILURE.test(String(error))) throw error
    }
  }

  const launched = await launch(false)
  if (triesSandbox) writeCache(FAILURE_KEY, getFailureStamp(browser), true)
  reportMissingSandbox(browser)
  return launched
}
