import { spawnSync } from 'node:child_process'
import { chmod, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import process from 'node:process'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { launchChromium } from '../../src/browser/chromium.ts'
import { projectRoot } from '../../src/log/run-command.ts'
import { SOURCE_CLI } from '../run-podium.ts'

let folder: string

async function writeExecutable(name: string, exitCode: number): Promise<string> {
  const path = join(folder, name)
  await writeFile(path, `#!/bin/sh\nexit ${exitCode}\n`)
  await chmod(path, 0o755)
  return path
}

const BROKEN_BROWSER = '#!/bin/sh\necho libnss3.so: >&2\necho no such file >&2\nexit 127\n'

const FINDER = `
  import { ensureChromium } from './packages/cli/src/browser/chromium.ts'
  import { runAndReport } from './packages/cli/src/log/run-command.ts'
  await runAndReport(async () => console.log(await ensureChromium()))`

/** Has only the test folder on PATH. */
function getIsolatedEnv(): NodeJS.ProcessEnv {
  return {
    NODE_OPTIONS: process.env.NODE_OPTIONS,
    HOME: folder,
    PLAYWRIGHT_BROWSERS_PATH: join(folder, 'none'),
    // The download fails without opening a connection.
    PLAYWRIGHT_DOWNLOAD_HOST: 'not-a-url',
    PATH: folder,
  }
}

function runFinder(environment: NodeJS.ProcessEnv) {
  const result = spawnSync(process.execPath, ['--input-type=module', '-e', FINDER], {
    cwd: projectRoot,
    encoding: 'utf8',
    env: { ...getIsolatedEnv(), ...environment },
  })
  return { code: result.status, output: result.stdout.trim(), error: result.stderr.trim().split('\n').at(-1) }
}

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'podium-chromium-'))
})
afterEach(() => rm(folder, { recursive: true }))

describe.skipIf(process.platform === 'win32')('finding a browser (needs Linux or macOS)', { tags: 'full' }, () => {
  it('prefers PODIUM_CHROMIUM', async () => {
    await writeExecutable('chromium', 0)
    const mine = await writeExecutable('my-browser', 0)
    expect(runFinder({ PODIUM_CHROMIUM: mine })).toMatchObject({ code: 0, output: mine })
  })

  it('prints one line if PODIUM_CHROMIUM is not a browser', async () => {
    await writeExecutable('chromium', 0)
    const { code, error } = runFinder({ PODIUM_CHROMIUM: join(folder, 'typo') })
    expect(code).toBe(1)
    expect(error).toBe(
      `error: PODIUM_CHROMIUM: ${join(folder, 'typo')} is not a working browser. Fix the path or unset the variable`,
    )
  })

  it('skips a browser that does not start', async () => {
    await writeExecutable('chromium', 127)
    const chrome = await writeExecutable('google-chrome', 0)
    expect(runFinder({})).toMatchObject({ code: 0, output: chrome })
  })

  it.skipIf(process.platform === 'darwin')('prints the error of a broken browser (needs Linux)', async () => {
    const path = join(folder, 'chromium')
    await writeFile(path, BROKEN_BROWSER, { mode: 0o755 })
    const failure = { code: 1, error: expect.stringContaining(`${path} failed to start: libnss3.so: no such file. `) }
    expect(runFinder({})).toMatchObject(failure)
    expect(runFinder({ PODIUM_CHROMIUM: path })).toMatchObject(failure)
  })

  it.skipIf(process.platform === 'darwin').each([
    [
      'a broken browser',
      BROKEN_BROWSER,
      1,
      /^error: .*chromium failed to start: libnss3\.so: no such file\. Repair.*\n$/,
    ],
    ['no browser', undefined, 0, /^a\.md:\d+: warning: .*Chromium or Chrome not found: install.*\n$/],
  ])('installs nothing for check with %s (needs Linux)', async (_, script, status, message) => {
    if (script) await writeFile(join(folder, 'chromium'), script, { mode: 0o755 })
    await writeFile(join(folder, 'a.md'), '---\nlang: en\n---\n\n## A\n\n```mermaid\nflowchart LR\n  a --> b\n```\n')
    const env = { ...getIsolatedEnv(), PODIUM_CACHE: join(folder, 'cache') }
    const result = spawnSync(process.execPath, [SOURCE_CLI, 'check', 'a.md', '--quiet'], {
      cwd: folder,
      encoding: 'utf8',
      env,
    })
    expect(result).toMatchObject({ status, stderr: expect.stringMatching(message) })
  })

  it('reports the error of a browser that crashes at launch', async () => {
    const executablePath = join(folder, 'chromium')
    await writeFile(executablePath, BROKEN_BROWSER, { mode: 0o755 })
    await expect(launchChromium({ executablePath })).rejects.toThrow(
      'failed to start: libnss3.so: no such file. Repair',
    )
  })

  it('checks a browser again only if it has changed', async () => {
    const [path, log] = [join(folder, 'chromium'), join(folder, 'log')]
    await writeFile(path, `#!/bin/sh\necho checked >> ${log}\n`, { mode: 0o755 })
    const environment = { PODIUM_CACHE: join(folder, 'cache') }
    expect([runFinder(environment).output, runFinder(environment).output]).toEqual([path, path])
    expect(await readFile(log, 'utf8')).toBe('checked\n')
    await writeExecutable('chromium', 127)
    const chrome = await writeExecutable('google-chrome', 0)
    expect(runFinder(environment).output).toBe(chrome)
  })

  it('searches the folders of PATH in order', async () => {
    const chromium = await writeExecutable('chromium', 0)
    expect(runFinder({ PATH: [join(folder, 'empty'), folder].join(delimiter) })).toMatchObject({
      code: 0,
      output: chromium,
    })
  })

  it.skipIf(process.platform === 'darwin')(
    'prints the fix if no browser is found or can be installed (needs Linux)',
    () => {
      const { code, error } = runFinder({})
      expect(code).toBe(1)
      expect(error).toBe(
        'error: Chromium or Chrome not found, and the automatic installation failed: ' +
          'install Chromium or Chrome, or set PODIUM_CHROMIUM to the path of one',
      )
    },
  )
})

it.skipIf(process.platform === 'win32')(
  'keeps every feature disabled that Playwright disables (needs Linux or macOS)',
  async () => {
    const executablePath = join(folder, 'browser')
    await writeFile(executablePath, `#!/bin/sh\necho "$@" > ${join(folder, 'words')}\n`, { mode: 0o755 })
    await expect(launchChromium({ executablePath })).rejects.toThrow()
    const lists = (await readFile(join(folder, 'words'), 'utf8')).match(/(?<=--disable-features=)\S+/g)!
    expect(lists).toHaveLength(2)
    expect(lists[1]!.split(',')).toEqual(expect.arrayContaining(lists[0]!.split(',')))
  },
)
