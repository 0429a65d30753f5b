import { spawnSync } from 'node:child_process'
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { describe, expect, it } from 'vitest'
import { projectRoot } from '#base/paths'
import { ensureChromium } from '../../src/browser/chromium.ts'
import { createProject } from '../run-podium.ts'

const ROOT = 0
const USER = 1000

/** Preloads the browser, as an export does. */
const createScript = (uid: number) => `
  import { preloadBrowser, shareBrowser, withPage } from './packages/cli/src/browser/shared-browser.ts'
  process.getuid = () => ${uid}
  await shareBrowser(async () => {
    await preloadBrowser()
    await withPage({}, async () => {})
  })`

/**
 * Returns a function that opens a page, and lists whether each launch asked for the sandbox.
 * @param uid the user that Podium takes itself for
 * @param sandboxError what the browser fails with if it is asked for its sandbox
 */
async function createLauncher(uid: number, sandboxError?: string) {
  const folder = createProject()
  const browser = join(folder, 'browser.sh')
  const log = join(folder, 'log')
  const failure = sandboxError ? `echo '${sandboxError}' >&2; exit 1` : ''
  // The real browser never gets a sandbox, because this machine may have none.
  const script = `#!/bin/sh
    case "$*" in --version) ;; *--no-sandbox*) echo off >> '${log}' ;; *) echo on >> '${log}'; ${failure} ;; esac
    exec '${await ensureChromium()}' --no-sandbox "$@"`
  writeFileSync(browser, script, { mode: 0o755 })

  const env = {
    ...process.env,
    PODIUM_CHROMIUM: browser,
    PODIUM_CACHE: join(folder, 'cache'),
    PODIUM_SANDBOX_NOTICE: '',
  }
  return () => {
    rmSync(log, { force: true })
    const args = ['--input-type=module', '-e', createScript(uid)]
    const { status, stderr } = spawnSync(process.execPath, args, { cwd: projectRoot, encoding: 'utf8', env })
    return { status, stderr, sandboxes: readFileSync(log, 'utf8').trim().split('\n') }
  }
}

describe.runIf(process.platform === 'linux')("chromium's sandbox", () => {
  it('is on for an ordinary user', async () => {
    const launch = await createLauncher(USER)
    expect(launch()).toEqual({ status: 0, stderr: '', sandboxes: ['on'] })
  })

  it('is off for root, who is told once', async () => {
    const launch = await createLauncher(ROOT)
    expect(launch()).toEqual({ status: 0, stderr: expect.stringMatching(/^note: .*root.*\n$/), sandboxes: ['off'] })
    expect(launch().stderr).toBe('')
  })

  it('is off if the system has none, which is said once and remembered', async () => {
    const launch = await createLauncher(USER, 'FATAL: No usable sandbox!')
    const notice = expect.stringMatching(/^note: .*can't provide one.*\n$/)
    expect(launch()).toEqual({ status: 0, stderr: notice, sandboxes: ['on', 'off'] })
    expect(launch()).toEqual({ status: 0, stderr: '', sandboxes: ['off'] })
  })

  it('is never turned off for another failure', async () => {
    const launch = await createLauncher(USER, 'FATAL: out of memory')
    expect(launch()).toEqual({ status: 1, stderr: expect.stringContaining('out of memory'), sandboxes: ['on'] })
  })
})
