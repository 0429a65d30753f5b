import type { ChildProcess } from 'node:child_process'
import type { Page } from 'playwright-chromium'
import { execFile, spawn } from 'node:child_process'
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import process from 'node:process'
import { pathToFileURL } from 'node:url'
import { promisify, stripVTControlCharacters } from 'node:util'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { launchChromium } from '../../src/cli/chromium.ts'
import { projectRoot } from '../../src/files.ts'

/** What the tests' own run has set. The certificates that a machine trusts are not among it. */
const RE_OF_TESTS = /^(?:npm_|NODE_(?!EXTRA_CA_CERTS$)|VITE|PODIUM_CACHE)/

/** The machine's own Node and npm, not those that the project brings. */
const environment: NodeJS.ProcessEnv = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !RE_OF_TESTS.test(name))),
  PATH: (process.env.PATH ?? '').split(delimiter).filter(folder => !folder.includes('node_modules')).join(delimiter),
}
const run = promisify(execFile)
const limits = { env: environment, maxBuffer: 1e8 }

const article = `---
lang: en
---

# Pods

## Which node gets it

<!-- slide: scene scheduler-decision -->
`

let folder: string
beforeAll(async () => void (folder = await mkdtemp(join(tmpdir(), 'podium-package-'))))
afterAll(() => rm(folder, { recursive: true, force: true }))

/** The package as npm would publish it. */
let tarball: Promise<string> | undefined
function packed() {
  return tarball ??= run('npm', ['pack', '--json', '--pack-destination', folder], { cwd: projectRoot, ...limits }).then(
    ({ stdout }) => join(folder, JSON.parse(stdout)[0].filename),
  )
}
const repository = `git+${pathToFileURL(projectRoot).href}`

/** Installs Podium for a folder. @returns the command that a person types there */
type Install = (place: string) => Promise<string[]>

function globally(what: () => Promise<string>): Install {
  return async (place) => {
    const prefix = `${place}-global`
    // Under another prefix npm would look for the machine's settings there.
    const { stdout: settings } = await run('npm', ['config', 'get', 'globalconfig'], { cwd: place, ...limits })
    const env = { ...environment, npm_config_globalconfig: settings.trim() }
    // Of a git URL npm would only link to a folder that it clears away afterwards.
    const command = ['install', '--global', '--install-links', '--prefix', prefix, await what()]
    await run('npm', command, { cwd: place, ...limits, env })
    return [join(prefix, 'bin', 'podium')]
  }
}

const ways: [way: string, place: string, install: Install][] = [
  ['a tarball', 'été à Paris', async (place) => {
    await run('npm', ['install', await packed()], { cwd: place, ...limits })
    return ['npx', 'podium']
  }],
  ['a git URL', 'git', async (place) => {
    await run('npm', ['install', repository], { cwd: place, ...limits })
    return ['npx', 'podium']
  }],
  ['a tarball, for all folders', 'everywhere', globally(packed)],
  ['a git URL, for all folders', 'git everywhere', globally(async () => repository)],
  ['a tarball by pnpm', 'pnpm', async (place) => {
    await run('npx', ['--yes', 'pnpm@10', 'add', await packed()], { cwd: place, ...limits })
    return ['npx', '--yes', 'pnpm@10', 'exec', 'podium']
  }],
]

/** What a slide looks like: a font of ours, and classes that UnoCSS gives their meaning. */
async function looks(page: Page): Promise<{ hasFont: boolean, flex: string[], absolute: string[] }> {
  return page.evaluate(async () => {
    const fonts = await document.fonts.ready
    const displays = (name: string, property: 'display' | 'position') => {
      const styles = [...document.querySelectorAll(`.${name}`)].map(element => getComputedStyle(element))
      return [...new Set(styles.filter(({ display }) => display !== 'none').map(style => style[property]))]
    }
    return {
      hasFont: [...fonts].some(({ family, status }) => family.includes('Inter') && status === 'loaded'),
      flex: displays('flex', 'display'),
      absolute: displays('absolute', 'position'),
    }
  })
}

describe.each(ways)('installed from %s', (_, name, install) => {
  let place: string
  let podium: string[]
  const call = (...words: string[]) => run(podium[0]!, [...podium.slice(1), ...words], { cwd: place, ...limits })
  beforeAll(async () => {
    place = join(folder, name)
    await mkdir(place)
    await writeFile(join(place, 'package.json'), '{ "private": true }')
    await writeFile(join(place, 'pods.md'), article)
    podium = await install(place)
  }, 3_600_000)

  it('presents the Kubernetes talk', async () => {
    const child: ChildProcess = spawn(podium[0]!, [...podium.slice(1), 'present', '--no-open'], {
      cwd: place,
      env: environment,
      stdio: ['ignore', 'pipe', 'inherit'],
      detached: true,
    })
    const ended = new Promise(resolve => child.on('close', resolve))
    const browser = await launchChromium()
    try {
      const url = await new Promise<string>((resolve, reject) => {
        let written = ''
        child.stdout!.on('data', (chunk) => {
          written += chunk
          const printed = /http:\/\/localhost:\d+\//.exec(stripVTControlCharacters(written))
          if (printed)
            resolve(printed[0])
        })
        child.on('close', () => reject(new Error(written)))
      })
      const page = await browser.newPage()
      await page.goto(`${url}scheduler-decision`, { timeout: 600_000 })
      await page.locator('.scene:visible').first().waitFor({ timeout: 600_000 })
      expect(await looks(page)).toEqual({ hasFont: true, flex: ['flex'], absolute: ['absolute'] })
    }
    finally {
      await browser.close()
      process.kill(-child.pid!, 'SIGINT')
      await ended
    }
  })

  it('builds the talk’s own site', async () => {
    await call('build', '--out', 'talk')
    expect(await readdir(join(place, 'talk'))).toEqual(
      expect.arrayContaining(['index.html', 'en', 'fr', 'play', 'desk']),
    )
  })

  it('builds a site of an article, with its scene, fonts, licences and PDF', async () => {
    await call('build', 'pods.md')
    const files = await readdir(join(place, 'pods-site'), { recursive: true })
    expect(files).toEqual(expect.arrayContaining(['index.html', 'slides.pdf', 'licenses.txt']))
    expect(files.some(file => file.endsWith('.woff2'))).toBe(true)
    // A path of this machine is nobody else's business.
    expect(files.filter(file => file.includes('node_modules'))).toEqual([])
    expect(await readFile(join(place, 'pods-site', 'licenses.txt'), 'utf8')).toContain('SIL OPEN FONT LICENSE')
  })

  it('prints an article', async () => {
    await call('export', 'pods.md')
    expect((await readFile(join(place, 'pods.pdf'))).subarray(0, 5).toString()).toBe('%PDF-')
  })
})
