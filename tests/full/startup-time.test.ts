import { spawn } from 'node:child_process'
import { availableParallelism } from 'node:os'
import process from 'node:process'
import { expect, it } from 'vitest'
import { launchChromium } from '../../src/build/chromium.ts'
import { startTalk } from '../e2e/talk-server.ts'
import { findFreePort } from '../free-port.ts'

/** The longest acceptable wait for the first slide while every core is busy. */
const MAX_STARTUP_MS = 60_000

it('shows the first slide within a minute while every core is busy', async () => {
  const busy = Array.from({ length: availableParallelism() }, () => spawn(process.execPath, ['-e', 'for (;;);']))
  const start = performance.now()
  const talk = await startTalk('node', [
    'src/cli/podium.ts',
    'present',
    '--no-open',
    '--port',
    `${await findFreePort()}`,
  ])
  const browser = await launchChromium()
  try {
    const page = await browser.newPage()
    await page.goto(talk.url, { timeout: 2 * MAX_STARTUP_MS })
    await page.locator('#slide-content h1:visible').waitFor({ timeout: 2 * MAX_STARTUP_MS })
    expect(performance.now() - start).toBeLessThan(MAX_STARTUP_MS)
  } finally {
    busy.forEach(child => child.kill('SIGKILL'))
    await browser.close()
    await talk.end()
  }
})
