import type { Page } from 'playwright-chromium'
import { execFile, spawn } from 'node:child_process'
import { cp, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { basename, delimiter, join } from 'node:path'
import process from 'node:process'
import { pathToFileURL } from 'node:url'
import { promisify, stripVTControlCharacters } from 'node:util'
import { parseSync } from '@slidev/parser'
import { afterAll, beforeAll, describe, expect, it, onTestFailed, onTestFinished } from 'vitest'
import { parse } from 'yaml'
import { projectRoot, resolveProjectPath } from '#base/paths'
import { launchChromium } from '../../packages/cli/src/build/chromium.ts'
import { readPdfText } from '../../packages/cli/src/build/pdf/read-pdf.ts'
import { readPackageJson } from '../../packages/cli/src/package-json.ts'
import { FIXTURES, readText } from '../compat/upgraded-clone.ts'
import { isFullRun } from '../e2e/full-run.ts'
import { waitForSlide } from '../e2e/geometry.ts'
import { collectPageErrors } from '../e2e/walk-deck.ts'
import { checkLockfile } from './check-lockfile.ts'
import { forbidSources } from './forbid-sources.ts'

/** Variables that the test runner sets. The machine's trusted certificates must be kept. */
const RE_TEST_RUNNER_ENV = /^(?:npm_|NODE_(?!EXTRA_CA_CERTS$)|VITE|PODIUM_CACHE)/

/** Uses the machine's Node and npm instead of the project's. */
const environment: NodeJS.ProcessEnv = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !RE_TEST_RUNNER_ENV.test(name))),
  PATH: (process.env.PATH ?? '')
    .split(delimiter)
    .filter(folder => !folder.includes('node_modules'))
    .join(delimiter),
}
const run = promisify(execFile)
const execOptions = { env: environment, maxBuffer: 1e8 }

const article = `---
lang: en
---

# Pods

## Which node gets it

<!-- slide: scene scheduler-decision -->

## Two replicas

\`\`\`scene
kubectl create deployment web --image=nginx --replicas=2
\`\`\`
`

let folder: string
beforeAll(async () => void (folder = await mkdtemp(join(tmpdir(), 'podium-package-'))))
afterAll(() => rm(folder, { recursive: true, force: true }))

/** The package as npm would publish it. */
let tarball: Promise<string> | undefined
function getTarball() {
  return (tarball ??= run('npm', ['pack', '--json', '--pack-destination', folder], {
    cwd: projectRoot,
    ...execOptions,
  }).then(({ stdout }) => join(folder, JSON.parse(stdout)[0].filename)))
}
const repository = `git+${pathToFileURL(projectRoot).href}`

/**
 * Installs Podium for a folder.
 * @returns the command that runs it there
 */
type Install = (directory: string) => Promise<string[]>

function createGlobalInstaller(getSpecifier: () => Promise<string>): Install {
  return async directory => {
    const prefix = `${directory}-global`
    // With another prefix, npm would look for the global config under that prefix.
    const { stdout: settings } = await run('npm', ['config', 'get', 'globalconfig'], { cwd: directory, ...execOptions })
    const env = { ...environment, npm_config_globalconfig: settings.trim() }
    // Without `--install-links`, npm links a git URL to a temporary folder that it then deletes.
    const command = ['install', '--global', '--install-links', '--prefix', prefix, await getSpecifier()]
    await run('npm', command, { cwd: directory, ...execOptions, env })
    return [join(prefix, 'bin', 'podium')]
  }
}

const installMethods: [way: string, place: string, install: Install][] = [
  [
    'a tarball',
    "Sam's cours d'été (1) [a] & b",
    async directory => {
      await run('npm', ['install', await getTarball()], { cwd: directory, ...execOptions })
      forbidSources(join(directory, 'node_modules/podium-slides'))
      return ['npx', 'podium']
    },
  ],
  [
    'a git URL',
    'git',
    async directory => {
      await run('npm', ['install', repository], { cwd: directory, ...execOptions })
      return ['npx', 'podium']
    },
  ],
  ['a tarball, for all folders', 'everywhere', createGlobalInstaller(getTarball)],
  ['a git URL, for all folders', 'git everywhere', createGlobalInstaller(async () => repository)],
  [
    'a tarball by pnpm',
    'pnpm',
    async directory => {
      await run('npx', ['--yes', 'pnpm@10', 'add', await getTarball()], { cwd: directory, ...execOptions })
      return ['npx', '--yes', 'pnpm@10', 'exec', 'podium']
    },
  ],
  [
    'a git URL by pnpm',
    'git pnpm',
    async directory => {
      const add = () => run('npx', ['--yes', 'pnpm@10', 'add', repository], { cwd: directory, ...execOptions })
      // As the guide says: pnpm's error ends with the setting that allows the build.
      const { stdout } = await add().catch(error => error)
      await writeFile(join(directory, 'pnpm-workspace.yaml'), /^onlyBuiltDependencies:\n.*/m.exec(stdout)![0])
      await add()
      return ['npx', '--yes', 'pnpm@10', 'exec', 'podium']
    },
  ],
]

/** Reads the styles that depend on the install: our font, and classes generated by UnoCSS. */
async function readStyles(page: Page): Promise<{ hasFont: boolean; flex: string[]; absolute: string[] }> {
  return page.evaluate(async () => {
    const fonts = await document.fonts.ready
    const readProperty = (name: string, property: 'display' | 'position') => {
      const styles = [...document.querySelectorAll(`.${name}`)].map(element => getComputedStyle(element))
      return [...new Set(styles.filter(({ display }) => display !== 'none').map(style => style[property]))]
    }
    return {
      hasFont: [...fonts].some(({ family, status }) => family.includes('Inter') && status === 'loaded'),
      flex: readProperty('flex', 'display'),
      absolute: readProperty('absolute', 'position'),
    }
  })
}

describe.each(isFullRun ? installMethods : installMethods.slice(0, 1))('installed from %s', (_, name, install) => {
  let directory: string
  let podium: string[]
  const runPodium = (...args: string[]) =>
    run(podium[0]!, [...podium.slice(1), ...args], { cwd: directory, ...execOptions })
  beforeAll(async () => {
    directory = join(folder, name)
    await run('git', ['init', directory])
    await writeFile(join(directory, 'package.json'), '{ "private": true }')
    await writeFile(join(directory, 'pods.md'), article)
    podium = await install(directory)
  }, 3_600_000)

  /** Starts a presentation and a browser, which stop after the test. */
  async function present(...args: string[]): Promise<{ page: Page; url: string }> {
    const child = spawn(podium[0]!, [...podium.slice(1), 'present', ...args, '--no-open'], {
      cwd: directory,
      env: environment,
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: true,
    })
    let stderr = ''
    child.stderr.on('data', chunk => (stderr += chunk))
    onTestFailed(() => console.error(stderr))
    const ended = new Promise(resolve => child.on('close', resolve))
    const url = await new Promise<string>((resolve, reject) => {
      let written = ''
      child.stdout.on('data', chunk => {
        written += chunk
        const printed = /http:\/\/localhost:\d+\//.exec(stripVTControlCharacters(written))
        if (printed) resolve(printed[0])
      })
      child.on('close', () => reject(new Error(written)))
      onTestFinished(async () => {
        if (child.exitCode === null) process.kill(-child.pid!, 'SIGINT')
        await ended
      })
    })

    const browser = await launchChromium()
    onTestFinished(() => browser.close())
    // Slidev keeps the screen on, which a headless browser refuses with an error.
    const page = await browser.newPage({ permissions: ['screen-wake-lock'] })
    page.setDefaultTimeout(600_000)
    return { page, url }
  }

  it('presents the Kubernetes talk', async () => {
    const { page, url } = await present()
    await page.goto(`${url}scheduler-decision`)
    await page.locator('.scene:visible').first().waitFor()
    await expect.poll(() => readStyles(page)).toEqual({ hasFont: true, flex: ['flex'], absolute: ['absolute'] })
  })

  it('presents every feature without a failed request or a console error', async () => {
    const font = '@fontsource-variable/jetbrains-mono/files/jetbrains-mono-latin-wght-normal.woff2'
    await cp(resolveProjectPath('tests/fixtures/renderers'), join(directory, 'features'), { recursive: true })
    await cp(resolveProjectPath('tests/fixtures/articles/red.png'), join(directory, 'features/red.png'))
    await cp(createRequire(import.meta.url).resolve(font), join(directory, 'features/mono.woff2'))
    await runPodium('deck', 'features/every-feature.md', '--output', 'features/decks')
    const { slides } = parseSync(readText(directory, 'features/decks/every-feature.md'), 'every-feature.md')

    const { page, url } = await present('features/every-feature.md')
    const errors = await collectPageErrors(page, url)
    await page.goto(url)
    await waitForSlide(page)
    for (let number = 1; number <= slides.length; number++) {
      await page.evaluate(`void __slidev__.nav.go(${number})`)
      await page.locator(`#slide-content [data-slidev-no="${number}"]`).waitFor()
      await waitForSlide(page)
    }

    expect(errors).toEqual({ console: [], failed: [], foreign: [] })
    const fonts = await page.evaluate(() => [...document.fonts].map(({ family, status }) => `${family} ${status}`))
    expect(fonts).toContain('KaTeX_Math loaded')
  })

  it('finds every file of the talk', async () => {
    const { stderr } = await runPodium('check', '--strict')
    expect(stderr).not.toContain('warning:')
  })

  it.runIf(isFullRun)('builds the talk’s own site (needs npm run test:full)', async () => {
    await runPodium('build', '--out', 'talk')
    expect(await readdir(join(directory, 'talk'))).toEqual(
      expect.arrayContaining(['index.html', 'en', 'fr', 'play', 'desk']),
    )
  })

  it('builds a site of an article, with its scene, fonts, licences and PDF', async () => {
    await runPodium('build', 'pods.md')
    const files = await readdir(join(directory, 'pods-site'), { recursive: true })
    expect(files).toEqual(expect.arrayContaining(['index.html', 'slides.pdf', 'licenses.txt']))
    expect(files.some(file => file.endsWith('.woff2'))).toBe(true)
    expect(files.filter(file => /block-\w+-\w+\.wide\.json$/.test(file))).toHaveLength(1)
    // Local paths must not leak into the site.
    expect(files.filter(file => file.includes('node_modules'))).toEqual([])
    expect(await readFile(join(directory, 'pods-site', 'licenses.txt'), 'utf8')).toContain('SIL OPEN FONT LICENSE')
  })

  it('exports an article to PDF', async () => {
    await runPodium('export', 'pods.md')
    expect((await readFile(join(directory, 'pods.pdf'))).subarray(0, 5).toString()).toBe('%PDF-')
  })

  it("exports a project's own scene and a diagram", async () => {
    const guide = readText(projectRoot, 'docs/contributing/writing-a-scene.md')
    await mkdir(join(directory, 'scenes'))
    await writeFile(join(directory, 'scenes/pod-deleted.ts'), /^```ts\n([\s\S]*?)^```/m.exec(guide)![1]!)
    const slides =
      '## Deleted\n\n<!-- slide: scene pod-deleted -->\n\n## Flow\n\n```mermaid\nflowchart LR\n  Ask --> Answer\n```\n'
    await writeFile(join(directory, 'own.md'), `# Own\n\n${slides}`)
    await runPodium('export', 'own.md', '--lang', 'en', '--strict')
    const text = (await readPdfText(await readFile(join(directory, 'own.pdf')))).join(' ')
    expect(text).toContain('no node yet')
    expect(text).toMatch(/Ask\s+Answer/)
  })

  it.each([
    ['79d6fb1c/lesson', 'directives.md'],
    ['8beba6ae/course', ''],
  ])('accepts the released %s without a warning', async (fixture, file) => {
    await cp(join(FIXTURES, fixture), join(directory, fixture), { recursive: true })
    const { stderr } = await runPodium('check', join(fixture, file), '--strict')
    expect(stderr).not.toContain('warning:')
  })

  it("loads a user's deck.config.ts, and migrates its released scene inputs", async () => {
    const config = join(directory, 'deck.config.ts')
    onTestFinished(() => rm(config))
    await cp(join(FIXTURES, 'fae557f.article.md'), join(directory, 'old.md'))
    const slides = JSON.parse(readText(FIXTURES, 'fae557f.plan.json'))
    const decks = [{ article: 'old.md', language: 'en', output: 'old.slides.md', slides }]
    await writeFile(
      config,
      `import { defineDecks } from 'podium-slides'\nexport default defineDecks(${JSON.stringify({ decks })})`,
    )
    const { stderr } = await runPodium('deck', '--output', 'decks')
    expect(stderr).toContain('the scene etcd-raft no longer supports members in this form')
    expect(readText(directory, 'decks/old.slides.md')).toContain('etcd-raft')
  })

  it('creates a project that contains the bundle and locks our versions', async () => {
    await runPodium('init', 'new')
    const tarball = `new/vendor/podium-slides-${readPackageJson().version}.tgz`
    const { stdout } = await run('tar', ['-tf', tarball], { cwd: directory })
    expect(stdout).toContain('package/dist/node/packages.cli.src.podium.js')
    expect(stdout).toContain('package/dist/renderer/index.html')
    checkLockfile(join(directory, 'new'))
  })

  // A global package can't be imported.
  if (name.includes('everywhere')) return

  it('provides every library entry point', async () => {
    const program = `
      import { ArticleError, compile, defineDecks } from 'podium-slides'
      import { startCluster } from 'podium-slides/cluster'
      import { listObjects, startExampleCluster } from 'podium-slides/scene'
      const cluster = startCluster({ nodes: 2 })
      const { title } = compile('# Ponds\\n\\n## Frogs\\n\\nFrogs lay eggs.', { file: 'ponds.md', language: 'en' })
      const counts = [cluster.list('nodes').length, listObjects(startExampleCluster(), 'pods').length]
      console.log(JSON.stringify([title, ArticleError.name, defineDecks({ decks: [] }), ...counts]))`
    const { stdout } = await run('node', ['--input-type=module', '-e', program], { cwd: directory, ...execOptions })
    expect(JSON.parse(stdout)).toEqual(['Ponds', 'ArticleError', { decks: [] }, 2, 3])
  })
})

/** Its package.json and workflow are as `podium init` wrote them. Its lockfile is cut down to five packages. */
it('updates a project of 1d1ddcb0 as the guide says, and runs its workflow', async () => {
  const directory = join(folder, 'garden')
  const options = { cwd: directory, ...execOptions }
  const vendored = `./vendor/${basename(await getTarball())}`
  await cp(join(FIXTURES, '1d1ddcb0/project'), directory, { recursive: true })
  await cp(await getTarball(), join(directory, vendored))

  await run('npm', ['install', '--save-dev', vendored], options)
  await run('npm', ['ci', '--dry-run'], options)
  await run('npm', ['run', 'check', '--', '--strict'], options)

  const { steps } = parse(readText(directory, '.github/workflows/pages.yml')).jobs.build
  const build = steps.find((step: { run?: string }) => step.run?.includes('podium build'))
  await run('sh', ['-c', build.run], { ...options, env: { ...environment, SITE_URL: 'https://example.org/garden' } })
  expect(await readdir(join(directory, 'dist'), { recursive: true })).toEqual(
    expect.arrayContaining(['index.html', 'soil/index.html', 'soil/slides.pdf', 'pods/index.html']),
  )

  // The project's AGENTS.md names these.
  expect(await readdir(join(directory, 'node_modules/podium-slides'), { recursive: true })).toEqual(
    expect.arrayContaining(['skills/podium/SKILL.md', 'docs/guide/kubernetes-talk.md']),
  )
})

it('packs the cluster as a small package that runs on its own', async () => {
  const { stdout } = await run('npm', ['run', 'pack:cluster'], { cwd: projectRoot, ...execOptions })
  const [, tarball, megabytes] = /(dist\/\S+\.tgz) +([\d.]+) MB/.exec(stdout)!
  expect(Number(megabytes)).toBeLessThan(2)
  const directory = join(folder, 'cluster')
  await mkdir(directory)
  await writeFile(join(directory, 'package.json'), '{ "private": true }')
  await run('npm', ['install', join(projectRoot, tarball!)], { cwd: directory, ...execOptions })
  const program = `
    import { startCluster } from 'podium-cluster'
    const cluster = startCluster({ nodes: 2 })
    await cluster.kubectl('create deployment web --image=nginx --replicas=3')
    await cluster.kubectl('rollout status deployment/web')
    console.log(cluster.list('pods').length)`
  const output = await run('node', ['--input-type=module', '-e', program], { cwd: directory, ...execOptions })
  expect(output.stdout).toBe('3\n')
})
