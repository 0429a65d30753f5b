/** Drives WebKitGTK's MiniBrowser over WebDriver. It has no headless mode, so it runs in Xvfb. */
import type { Engine, Tab } from './engine.ts'
import { Buffer } from 'node:buffer'
import { spawn } from 'node:child_process'
import process from 'node:process'
import { vi } from 'vitest'
import { findFreePort } from '../../../packages/cli/test/free-port.ts'
import { findProgram, stopProcess, waitForOutput } from './engine.ts'

const driverProgram = findProgram('WebKitWebDriver')
const displayProgram = findProgram('Xvfb')

/** MiniBrowser makes no background requests. These keep it away from the desktop's services, proxy and GPU. */
const ENVIRONMENT = {
  DBUS_SESSION_BUS_ADDRESS: 'disabled:',
  GDK_BACKEND: 'x11',
  GIO_USE_PROXY_RESOLVER: 'dummy',
  GSETTINGS_BACKEND: 'memory',
  NO_AT_BRIDGE: '1',
  WEBKIT_DISABLE_COMPOSITING_MODE: '1',
}

async function request<Value>(method: string, url: string, body?: object): Promise<Value> {
  const response = await fetch(url, { method, body: body && JSON.stringify(body) })
  const { value } = (await response.json()) as { value: Value }
  if (!response.ok) throw new Error(`WebKitWebDriver: ${JSON.stringify(value)}`)
  return value
}

async function launch(home: string): Promise<Tab> {
  const display = spawn(displayProgram!, ['-displayfd', '1', '-nolisten', 'tcp', '-screen', '0', '1400x900x24'], {
    stdio: ['ignore', 'pipe', 'ignore'],
  })
  const DISPLAY = `:${await waitForOutput(display, display.stdout, /^(\d+)\n/)}`
  const port = await findFreePort()
  const driver = spawn(driverProgram!, ['--host=127.0.0.1', `--port=${port}`], {
    env: { ...process.env, ...ENVIRONMENT, DISPLAY, HOME: home },
    stdio: 'ignore',
  })
  const stop = () => stopProcess(driver).then(() => stopProcess(display))
  try {
    const origin = `http://127.0.0.1:${port}`
    await vi.waitFor(() => request('GET', `${origin}/status`), { timeout: 60_000 })
    const { sessionId } = await request<{ sessionId: string }>('POST', `${origin}/session`, { capabilities: {} })
    const session = `${origin}/session/${sessionId}`
    return {
      goto: url => request('POST', `${session}/url`, { url }),
      evaluate: expression => request('POST', `${session}/execute/sync`, { script: `return ${expression}`, args: [] }),
      screenshot: async () => Buffer.from(await request<string>('GET', `${session}/screenshot`), 'base64'),
      close: () => request<void>('DELETE', session).finally(stop),
    }
  } catch (error) {
    await stop()
    throw error
  }
}

export const webkit: Engine = {
  name: 'WebKit',
  missing: driverProgram && displayProgram ? undefined : 'webkit2gtk-driver and xvfb',
  launch,
}
