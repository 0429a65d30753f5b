import type { Browser, LaunchOptions } from 'playwright-core'
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import process from 'node:process'
import { stripVTControlCharacters } from 'node:util'
import { chromium } from 'playwright-core'
import { UserError } from '#base/errors'
import { logProgress } from '../log/log.ts'
import {
  BrokenBrowserError,
  describeBrokenBrowser,
  findChromium,
  forgetChromium,
  formatLaunchFailure,
} from '../slidev/find-chromium.ts'
import { getBrowserEnv } from './browser-env.ts'
import { CHROMIUM_FLAGS } from './chromium-flags.ts'
import { canInstallBrowser } from './install-policy.ts'
import { launchWithSandbox } from './sandbox.ts'

const INSTALL_HINT = 'install Chromium or Chrome, or set PODIUM_CHROMIUM to the path of one'
const REPAIR_HINT = 'Repair it, or set PODIUM_CHROMIUM to the path of another browser'

/** A line of the browser's standard error, as Playwright quotes it. */
const RE_BROWSER_ERROR = /(?<=\[pid=\d+\]\[err\] ).+/g

function isDebianAsRoot(): boolean {
  return (
    process.getuid?.() === 0 &&
    existsSync('/etc/os-release') &&
    /^ID="?debian"?$/m.test(readFileSync('/etc/os-release', 'utf8')) &&
    spawnSync('apt-get', ['--version']).status === 0
  )
}

function tryCommand(command: string, args: string[], environment: Record<string, string> = {}): boolean {
  // Progress goes to stderr, because a script may be capturing stdout.
  const result = spawnSync(command, args, {
    stdio: ['ignore', 2, 2],
    env: { ...process.env, ...environment },
    timeout: 600_000,
  })
  return result.status === 0
}

function installWithApt(): boolean {
  const quiet = { DEBIAN_FRONTEND: 'noninteractive' }
  const install = () => tryCommand('apt-get', ['install', '-y', '-qq', '--no-install-recommends', 'chromium'], quiet)
  return install() || (tryCommand('apt-get', ['update', '-qq'], quiet) && install())
}

function installWithPlaywright(): boolean {
  const cli = join(dirname(createRequire(import.meta.url).resolve('playwright-core/package.json')), 'cli.js')
  return tryCommand(process.execPath, [cli, 'install', 'chromium'], { PLAYWRIGHT_DOWNLOAD_CONNECTION_TIMEOUT: '20000' })
}

function assertNoBrokenBrowser(): void {
  const broken = describeBrokenBrowser()
  if (broken) throw new BrokenBrowserError(`${broken}. ${REPAIR_HINT}`)
}

/**
 * Like {@link findChromium}, but installs a browser if there is none: with apt as root on Debian, and otherwise, or if
 * that fails, with Playwright.
 * @throws UserError if the installed browser doesn't start, or if the installation fails or is forbidden
 */
export async function ensureChromium(): Promise<string> {
  const existing = findChromium()
  if (existing) return existing

  assertNoBrokenBrowser()
  if (!canInstallBrowser()) throw new UserError(`Chromium or Chrome not found: ${INSTALL_HINT}`)

  logProgress('Chromium or Chrome not found. Installing Chromium...')
  const installed =
    (isDebianAsRoot() && installWithApt() ? findChromium() : undefined) ??
    (installWithPlaywright() ? findChromium() : undefined)
  if (installed) return installed

  assertNoBrokenBrowser()
  throw new UserError(`Chromium or Chrome not found, and the automatic installation failed: ${INSTALL_HINT}`)
}

function createLaunchError(path: string, cause: Error): UserError {
  const log = stripVTControlCharacters(cause.message)
  const lines = [...new Set(log.match(RE_BROWSER_ERROR))]
  // Harmless errors come before a fatal one, and a stack trace after it.
  const reason = lines.find(line => line.includes('FATAL')) ?? (lines.slice(-3).join(' ') || log.split('\n')[0]!)
  return new BrokenBrowserError(`${formatLaunchFailure(path, reason)}. ${REPAIR_HINT}`, { cause })
}

/** Launches a headless browser without background requests: no component updates, field trials or first-run pages. */
export async function launchChromium(options: LaunchOptions = {}): Promise<Browser> {
  if (options.executablePath === undefined) {
    const executablePath = await ensureChromium()
    return launchChromium({ ...options, executablePath }).catch(async error => {
      // The browser may have broken since it was checked, and there may be another.
      forgetChromium()
      const other = findChromium()
      if (!other || other === executablePath) throw error
      return launchChromium({ ...options, executablePath: other })
    })
  }

  const path = options.executablePath
  const args = [...CHROMIUM_FLAGS, ...(options.args ?? [])]
  const launch = (chromiumSandbox: boolean) =>
    chromium.launch({ env: getBrowserEnv(), ...options, args, chromiumSandbox })
  return launchWithSandbox(path, launch).catch(error => {
    throw createLaunchError(path, error)
  })
}
