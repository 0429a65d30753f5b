// @module-tag full
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { projectRoot } from '../../src/log/run-command.ts'

function evaluate(script: string, environment: NodeJS.ProcessEnv = {}): unknown {
  const env = { NODE_OPTIONS: process.env.NODE_OPTIONS, ...environment }
  const args = ['--input-type=module', '-e', script]
  return JSON.parse(execFileSync(process.execPath, args, { cwd: projectRoot, encoding: 'utf8', env }))
}

it('finds a browser without loading Playwright', () => {
  const script = `
    import { createRequire } from 'node:module'
    import { findChromium } from './packages/cli/src/slidev/find-chromium.ts'
    findChromium()
    console.log(JSON.stringify(Object.keys(createRequire(import.meta.url).cache)))`
  expect(evaluate(script)).not.toContainEqual(expect.stringMatching(/playwright-core.*\.js$/))
})

it.for<[string, string, NodeJS.ProcessEnv]>([
  ['linux', 'x64', {}],
  ['linux', 'arm64', { XDG_CACHE_HOME: '/cache' }],
  ['linux', 'x64', { PLAYWRIGHT_BROWSERS_PATH: '0' }],
  ['linux', 'x64', { npm_config_playwright_browsers_path: 'browsers', INIT_CWD: '/project' }],
  ['darwin', 'x64', {}],
  ['darwin', 'arm64', {}],
  ['win32', 'x64', { LOCALAPPDATA: '/local' }],
])('looks where Playwright installs on %s %s with %o', ([platform, arch, environment]) => {
  const script = `
    import os from 'node:os'
    import { getPlaywrightBrowsers } from './packages/cli/src/slidev/playwright-browsers.ts'
    Object.defineProperties(process, { platform: { value: '${platform}' }, arch: { value: '${arch}' } })
    Object.assign(os, {
      platform: () => process.platform,
      arch: () => process.arch,
      release: () => '24.0.0',
      cpus: () => [{ model: process.arch === 'arm64' ? 'Apple' : 'Intel' }],
    })
    const { chromium } = await import('playwright-core')
    const { registry } = (await import('playwright-core/lib/coreBundle')).default.registry
    const shell = registry.findExecutable('chromium-headless-shell').executablePath()
    console.log(JSON.stringify([getPlaywrightBrowsers(), { full: chromium.executablePath(), shell }]))`
  const [actual, expected] = evaluate(script, environment) as unknown[]
  expect(actual).toEqual(expected)
})

describe.skipIf(process.platform !== 'linux')('the headless shell (needs Linux)', () => {
  let folder: string

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'podium-shell-'))
  })
  afterEach(() => rmSync(folder, { recursive: true }))

  function install(name: string, exitCode = 0): string {
    const path = join(folder, name)
    writeFileSync(path, `#!/bin/sh\nexit ${exitCode}\n`, { mode: 0o755 })
    return path
  }

  function find(environment: NodeJS.ProcessEnv = {}, before = ''): unknown {
    const script = `
      import { findChromium, forgetChromium } from './packages/cli/src/slidev/find-chromium.ts'
      ${before}
      console.log(JSON.stringify(findChromium()))`
    return evaluate(script, { HOME: folder, PATH: folder, PODIUM_CACHE: join(folder, 'cache'), ...environment })
  }

  it.for(['chromium-headless-shell', 'chrome-headless-shell'])('uses %s as soon as it is installed', name => {
    const full = install('chromium')
    expect(find()).toBe(full)

    const shell = install(name)
    expect(find()).toBe(shell)
    expect(find({ PODIUM_CHROMIUM: full })).toBe(full)
  })

  it('is skipped if it does not start', () => {
    install('chromium-headless-shell', 127)
    const full = install('chromium')
    expect(find()).toBe(full)
  })

  it('is the last choice after a failed launch', () => {
    const failLaunch = 'findChromium(); forgetChromium()'
    const shell = install('chromium-headless-shell')
    expect(find({}, failLaunch)).toBe(shell)

    const full = install('chromium')
    expect(find({}, failLaunch)).toBe(full)
  })
})
