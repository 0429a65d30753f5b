// @module-tag full
import type { AddressInfo } from 'node:net'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:http'
import process from 'node:process'
import { text } from 'node:stream/consumers'
import { describe, expect, it, onTestFinished } from 'vitest'
import { projectRoot } from '#base/paths'
import { createProject } from '../../packages/cli/test/run-podium.ts'

const TEST_FILES = ['tests/smoke/export.test.ts', 'packages/cli/test/browser/idle-timeout.test.ts']

/** Runs two files of `npm test` with an empty PATH, and a download server that has no browser. */
async function runWithoutBrowser(env: NodeJS.ProcessEnv = {}) {
  const folder = createProject()
  const server = createServer((_request, response) => response.writeHead(404).end()).listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')

  const child = spawn(process.execPath, ['scripts/test.ts', 'default', ...TEST_FILES], {
    cwd: projectRoot,
    env: {
      NODE_OPTIONS: process.env.NODE_OPTIONS,
      NO_COLOR: '1',
      HOME: folder,
      PATH: folder,
      PLAYWRIGHT_BROWSERS_PATH: folder,
      PLAYWRIGHT_DOWNLOAD_HOST: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
      ...env,
    },
  })
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')])
  return { status: child.exitCode, stdout, stderr }
}

describe.runIf(process.platform === 'linux')('npm test without a browser (needs Linux)', () => {
  it('runs the other tests, and lists what it skipped', async () => {
    const { status, stdout, stderr } = await runWithoutBrowser()
    expect(status, stderr).toBe(0)
    expect(stderr).toContain('warning: Chromium or Chrome not found')
    expect(stdout).toMatch(/Tests +\d+ passed \| 1 skipped/)
    expect(stdout).toMatch(/^SKIP tests\/smoke\/export\.test\.ts > exports.*: needs Chromium$/m)
  })

  it('fails in CI', async () => {
    const { status, stderr } = await runWithoutBrowser({ CI: 'true' })
    expect(status).toBe(1)
    expect(stderr).toContain('error: Chromium or Chrome not found')
  })

  it('fails if PODIUM_CHROMIUM is wrong', async () => {
    const { status, stderr } = await runWithoutBrowser({ PODIUM_CHROMIUM: 'typo' })
    expect(status).toBe(1)
    expect(stderr).toContain('error: PODIUM_CHROMIUM: typo is not a working browser')
  })
})
