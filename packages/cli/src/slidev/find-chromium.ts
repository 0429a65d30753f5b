/** Locates Chromium or Chrome, for Slidev's export and for every CLI command that needs a browser. */
import { spawnSync } from 'node:child_process'
import { existsSync, statSync } from 'node:fs'
import { homedir } from 'node:os'
import { delimiter, join } from 'node:path'
import process from 'node:process'
import { readCache, writeCache } from '#base/cache'
import { UserError } from '#base/errors'
import { getPlaywrightBrowsers } from './playwright-browsers.ts'

/** Chromium-based browsers to look for on PATH, in order of preference. */
const COMMANDS = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable', 'chrome', 'microsoft-edge']

/** Debian's and Google's names for the headless shell, which opens a page with half the work of a full browser. */
const SHELL_COMMANDS = ['chromium-headless-shell', 'chrome-headless-shell']

/** Browser paths on macOS and Windows, relative to the application folders. */
const APPLICATIONS: Record<string, string[]> = {
  darwin: [
    'Chromium.app/Contents/MacOS/Chromium',
    'Google Chrome.app/Contents/MacOS/Google Chrome',
    'Microsoft Edge.app/Contents/MacOS/Microsoft Edge',
  ],
  win32: [
    'Chromium\\Application\\chrome.exe',
    'Google\\Chrome\\Application\\chrome.exe',
    'Microsoft\\Edge\\Application\\msedge.exe',
  ],
}

const MAX_REASON_LENGTH = 500
const RE_SPACES = /\s+/g
/** Ubuntu's chromium-browser is only a launcher, until the snap is installed. */
const RE_MISSING_SNAP = /snap install chromium/
const RE_FULL_STOP = /\.$/

/** A browser is installed, but doesn't start. */
export class BrokenBrowserError extends UserError {}

let cachedPath: string | undefined
let hasLaunchFailed = false

/** Why browsers failed the check, by path. */
const failures = new Map<string, string>()

/** The last browser that passed the check, which takes a tenth of a second. */
const CACHE_KEY = 'browser.json'

/**
 * Checks that a browser starts. Running `--version` also detects a launcher without a browser (Ubuntu's
 * chromium-browser) and missing system libraries. On Windows it would open a window, so only existence is checked.
 */
function canLaunch(path: string): boolean {
  if (!existsSync(path)) return false
  const stamp = `${path} ${statSync(path).ctimeMs}`
  if (process.platform === 'win32' || readCache<boolean>(CACHE_KEY, stamp)) return true

  const { status, signal, error, stderr, stdout } = spawnSync(path, ['--version'], {
    encoding: 'utf8',
    timeout: 20_000,
  })
  if (status === 0) writeCache(CACHE_KEY, stamp, true)
  const reason = error?.message ?? (stderr.trim() || stdout.trim() || signal || `exit code ${status}`)
  if (status !== 0 && !RE_MISSING_SNAP.test(reason)) failures.set(path, reason)
  return status === 0
}

/** Puts a browser's own error on one line. */
export function formatLaunchFailure(path: string, output: string): string {
  const reason = output.trim().replace(RE_SPACES, ' ').slice(0, MAX_REASON_LENGTH).replace(RE_FULL_STOP, '')
  return `${path} failed to start: ${reason}`
}

/** Describes the first browser that {@link findChromium} found but couldn't start. */
export function describeBrokenBrowser(): string | undefined {
  const [failure] = failures
  return failure && formatLaunchFailure(...failure)
}

/** After a failed launch, makes {@link findChromium} check again, and prefer a full browser to a headless shell. */
export function forgetChromium(): void {
  cachedPath = undefined
  hasLaunchFailed = true
  failures.clear()
  writeCache(CACHE_KEY, '', false)
}

export function getApplicationFolders(): string[] {
  const { env } = process
  if (process.platform === 'win32')
    return [env.LOCALAPPDATA, env.PROGRAMFILES, env['PROGRAMFILES(X86)']].filter(folder => folder !== undefined)
  return ['/Applications', join(homedir(), 'Applications')]
}

/** Lists possible browser paths in order of preference. Most don't exist. */
function listCandidatePaths(): string[] {
  const system =
    process.platform in APPLICATIONS
      ? getApplicationFolders().flatMap(folder => APPLICATIONS[process.platform]!.map(path => join(folder, path)))
      : []
  const folders = (process.env.PATH ?? '').split(delimiter).filter(folder => folder !== '')
  const listOnPath = (command: string) => folders.map(folder => join(folder, command))
  const playwright = getPlaywrightBrowsers()

  const shells = [playwright.shell, ...SHELL_COMMANDS.flatMap(listOnPath)]
  const browsers = [playwright.full, ...COMMANDS.flatMap(listOnPath), ...system]
  return hasLaunchFailed ? [...browsers, ...shells] : [...shells, ...browsers]
}

/**
 * Returns the path of a working browser, for headless use only: PODIUM_CHROMIUM, then a headless shell, then a full
 * browser. Playwright's comes before the system's. Returns undefined if there is none.
 * @throws if PODIUM_CHROMIUM is set but is not a working browser
 */
export function findChromium(): string | undefined {
  const configuredPath = process.env.PODIUM_CHROMIUM
  if (configuredPath) {
    if (canLaunch(configuredPath)) return configuredPath
    const problem = describeBrokenBrowser() ?? `${configuredPath} is not a working browser`
    throw new BrokenBrowserError(`PODIUM_CHROMIUM: ${problem}. Fix the path or unset the variable`)
  }
  return (cachedPath ??= listCandidatePaths().find(canLaunch))
}
