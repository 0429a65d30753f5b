import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { builtinModules } from 'node:module'
import { join, posix } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { projectRoot } from '#base/paths'
import { servePrintPage } from '../../packages/cli/src/export/pdf/prebuilt/serve-print-page.ts'
import { BUDGETS } from '../budgets.ts'
import { createClone, readText, runNode } from '../talk/create-clone.ts'
import { listPages } from './read-docs.ts'

const manifest = JSON.parse(readFileSync(join(projectRoot, 'package.json'), 'utf8'))
const lock = JSON.parse(readFileSync(join(projectRoot, 'package-lock.json'), 'utf8'))
const [packed] = JSON.parse(
  execFileSync('npm', ['pack', '--dry-run', '--json'], {
    cwd: projectRoot,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'ignore'],
    shell: process.platform === 'win32',
  }),
)
const files = new Set<string>(packed.files.map(({ path }: { path: string }) => path))

interface LockEntry {
  version: string
  dev?: boolean
  dependencies?: Record<string, string>
  peerDependencies?: Record<string, string>
  peerDependenciesMeta?: Record<string, { optional?: boolean }>
}

function getRuntimeImports(file: string): string[] {
  const text = readFileSync(join(projectRoot, file), 'utf8')
  if (file.startsWith('dist/'))
    return [...text.matchAll(/(?:^import (?:.* from )?|\b(?:import|__require)\()"([\w@./-]+)"/gm)].map(
      match => match[1]!,
    )
  const statements = text.matchAll(/^(?:import|export)\s(?!type\b)(?:[^'"\n;]*?\sfrom\s)?'([^'$]+)'/gm)
  const lazily = text.matchAll(/\bimport\('([^'$]+)'\)/g)
  const sheets = file.endsWith('.css') ? text.matchAll(/@import '([^']+)'/g) : []
  return [...statements, ...lazily, ...sheets].map(match => match[1]!.replace(/\?.*/, ''))
}

/** Returns `@scope/name` or `name` for an import specifier. */
const getPackageName = (name: string) =>
  name
    .split('/')
    .slice(0, name.startsWith('@') ? 2 : 1)
    .join('/')

describe('the npm package', () => {
  const sources = [...files].filter(file => /\.(?:ts|vue|js|css)$/.test(file) && !file.endsWith('.d.ts'))

  it('contains the files that AGENTS.md and the skill point to', () => {
    const read = (file: string) => readFileSync(join(projectRoot, file), 'utf8')
    const skill =
      /node_modules\/podium-slides\/(\S+\.md)/.exec(read('packages/cli/src/init/template/agents.md'))?.[1] ?? ''
    const pages = [...read(skill).matchAll(/`((?:guide|reference)\/\S+\.md)`/g)].map(([, page]) => `docs/${page}`)
    expect(pages).toContain('docs/guide/outlines.md')
    expect([skill, ...pages].filter(file => !files.has(file))).toEqual([])
  })

  it('contains every imported file', () => {
    const absent = sources.flatMap(file =>
      getRuntimeImports(file)
        .filter(name => name.startsWith('.'))
        .map(name => posix.join(posix.dirname(file), name))
        .filter(name => !files.has(name))
        .map(name => `${file}: ${name}`),
    )
    expect(absent).toEqual([])
  })

  it('declares every imported package at the tested version', () => {
    const wanted = new Set(
      sources
        .flatMap(file => getRuntimeImports(file))
        .filter(name => !/^(?:[.#/]|node:|virtual:)/.test(name) && !builtinModules.includes(name))
        .map(getPackageName),
    )
    const declared = { ...manifest.dependencies, ...manifest.optionalDependencies }
    expect([...wanted].filter(name => !(name in declared))).toEqual([])
    const getInstalledVersion = (name: string) =>
      JSON.parse(readFileSync(join(projectRoot, 'node_modules', name, 'package.json'), 'utf8')).version
    expect(
      Object.entries(manifest.dependencies).filter(([name, version]) => getInstalledVersion(name) !== version),
    ).toEqual([])
  })

  it('contains the talk and the docs, but no tests, benchmarks, doc images or development scripts', () => {
    const manual = listPages().filter(page => page.startsWith('docs/'))
    for (const file of [
      'bin/podium.js',
      'slides.md',
      'slides.fr.md',
      'deck.config.ts',
      'LICENSE',
      'README.md',
      ...manual,
    ])
      expect(files).toContain(file)
    expect(
      [...files].filter(file =>
        /^(?:tests|bench|docs\/images|scripts)\/|\.(?:test|bench)\.ts$|vitest|oxlint/.test(file),
      ),
    ).toEqual([])
    expect(packed.size / 1000).toBeLessThan(BUDGETS.package)
  })

  it.each([
    ['node', ['pdf-lib', 'remark-parse', 'zod']],
    ['renderer', ['@vue/runtime-core', '@fontsource-variable/inter', 'Newsreader', 'katex']],
  ])('has the licences of what dist/%s bundles, and no local path', (folder, names) => {
    const read = (file: string) => readFileSync(join(projectRoot, file), 'utf8')
    expect(files).toContain(`dist/${folder}/licenses.txt`)
    for (const name of names) expect(read(`dist/${folder}/licenses.txt`)).toContain(`## ${name}`)
    const built = [...files].filter(file => file.startsWith(`dist/${folder}/`))
    expect(built.filter(file => read(file).includes(join(projectRoot, 'packages')))).toEqual([])
  })

  it("serves every font of the renderer, without a copy of Fontsource's or KaTeX's", async () => {
    expect([...files].filter(file => /(?:inter|jetbrains-mono|newsreader|KaTeX_\w+)-.*\.woff2$/.test(file))).toEqual([])

    const { url, close } = await servePrintPage(join(projectRoot, 'dist/renderer'), {
      json: '{}',
      deckFolder: projectRoot,
    })
    onTestFinished(close)
    const fonts = [...files]
      .filter(file => /^dist\/renderer\/.*\.css$/.test(file))
      .flatMap(file => readText(projectRoot, file).match(/(?<=url\(['"]?)[^'")]+\.woff2/g) ?? [])
    expect(fonts).toContainEqual(expect.stringContaining('newsreader-latin-opsz-italic'))
    expect(fonts).toContainEqual(expect.stringContaining('KaTeX_Math-Italic'))
    for (const font of fonts) {
      const response = await fetch(new URL(font, `${url}assets/`))
      expect((await response.text()).slice(0, 4), font).toBe('wOF2')
    }
  })

  it('has no overrides, which npm ignores in dependencies', () => {
    expect(Object.keys(manifest)).not.toContain('overrides')
  })

  // pnpm resolves an unprovided peer dependency to the newest installed version, even if it is out of range.
  it('pins each peer dependency that is installed in several versions', () => {
    const manifests = Object.entries<LockEntry>(lock.packages)
      .filter(([place, { dev }]) => place && !dev)
      .map(([place, locked]) => ({ ...locked, name: place.split('node_modules/').at(-1)! }))
    const getVersions = (wanted: string) =>
      new Set(manifests.filter(({ name }) => name === wanted).map(({ version }) => version))
    const unresolvedPeers = manifests.flatMap(({ name, peerDependencies = {}, peerDependenciesMeta = {} }) => {
      const users = manifests.filter(({ dependencies = {} }) => name in dependencies)
      return Object.keys(peerDependencies)
        .filter(peer => !peerDependenciesMeta[peer]?.optional && getVersions(peer).size > 1)
        .filter(peer => users.some(user => user.name !== peer && !user.dependencies?.[peer]))
    })
    expect(unresolvedPeers.filter(name => !(name in manifest.dependencies))).toEqual([])
  })

  it("isn't built over a user's files", () => {
    const clone = createClone()
    mkdirSync(join(clone, 'dist/node'), { recursive: true })
    writeFileSync(join(clone, 'dist/node/index.html'), 'A lesson on Node')
    const { status, stderr } = runNode(clone, '--import', './scripts/typescript.js', 'scripts/build-package.ts')
    expect([status, stderr]).toEqual([1, expect.stringContaining('dist/node is not a build')])
    expect(readText(clone, 'dist/node/index.html')).toBe('A lesson on Node')
  })

  it('has no install scripts and downloads no browser', () => {
    expect(Object.keys(manifest.scripts).filter(name => /^(?:pre|post)?install$/.test(name))).toEqual([])
    expect(Object.keys(manifest.dependencies)).not.toContain('playwright-chromium')
    expect(existsSync(join(projectRoot, manifest.bin.podium))).toBe(true)
  })
})
