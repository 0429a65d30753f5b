/** Drives Chromium over its DevTools pipe. Of Puppeteer, it loads only the protocol client: the rest is slow to load. */
import type { BrowserContextOptions } from 'playwright-core'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { Readable, Writable } from 'node:stream'
import { Connection } from 'puppeteer-core/internal/cdp/Connection.js'
import { PipeTransport } from 'puppeteer-core/internal/node/PipeTransport.js'
import { findChromium } from '../slidev/find-chromium.ts'
import { getBrowserEnv } from './browser-env.ts'
import { CHROMIUM_FLAGS, PLAYWRIGHT_FLAGS } from './chromium-flags.ts'
import { PipePage } from './pipe-page.ts'
import { canUseSandbox, reportMissingSandbox } from './sandbox.ts'

export interface PipeBrowser {
  /** Rejects if the browser has failed to start, or has exited. */
  newPage: (options: BrowserContextOptions) => Promise<PipePage>
  close: () => Promise<void>
}

const START_TIMEOUT_MS = 60_000
const NO_TIMEOUT = 0

const noLogger = () => undefined

async function openPage(connection: Connection, options: BrowserContextOptions): Promise<PipePage> {
  const limit = { timeout: START_TIMEOUT_MS }
  const { targetId } = await connection.send('Target.createTarget', { url: 'about:blank', newWindow: true }, limit)
  const { sessionId } = await connection.send('Target.attachToTarget', { targetId, flatten: true }, limit)
  const close = () => void connection.send('Target.closeTarget', { targetId }).catch(() => {})

  const page = new PipePage(connection.session(sessionId)!, close)
  await page.emulate(options, limit)
  return page
}

/** Call it inside `withIsolatedTmpdir`, which removes the profile, and makes a signal run the exit handlers. */
export function launchPipeBrowser(path = findChromium()): PipeBrowser | undefined {
  if (!path) return undefined
  const profile = mkdtempSync(join(tmpdir(), 'profile-'))
  // If the sandbox fails, so does the first page. `launchChromium` then takes over, and remembers the failure.
  const hasSandbox = canUseSandbox(path)
  const flags = [...PLAYWRIGHT_FLAGS, ...CHROMIUM_FLAGS, ...(hasSandbox ? [] : ['--no-sandbox'])]
  const child = spawn(path, [...flags, `--user-data-dir=${profile}`], {
    env: getBrowserEnv(),
    stdio: ['ignore', 'ignore', 'ignore', 'pipe', 'pipe'],
    // In a process group of its own, so that one signal ends its helper processes too.
    detached: true,
  })
  const exited = once(child, 'exit').catch(() => {})
  const [, , , input, output] = child.stdio
  if (!(child.pid && input instanceof Writable && output instanceof Readable)) return undefined

  const transport = new PipeTransport(input, output, noLogger)
  const connection = new Connection('', transport, 0, NO_TIMEOUT, false, undefined, noLogger)

  const group = -child.pid
  function kill(): void {
    try {
      process.kill(group, 'SIGKILL')
    } catch {
      // All of its processes have exited.
    }
  }
  process.prependListener('exit', kill)
  const ended = exited.then(() => {
    process.off('exit', kill)
    kill()
  })

  return {
    async newPage(options) {
      const page = await openPage(connection, options)
      if (!hasSandbox) reportMissingSandbox(path)
      return page
    },
    close() {
      // The profile is thrown away, so a graceful shutdown has nothing to save.
      if (child.exitCode === null && child.signalCode === null) kill()
      return ended
    },
  }
}
