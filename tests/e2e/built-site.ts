import { createHash } from 'node:crypto'
import { existsSync, statSync } from 'node:fs'
import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import process from 'node:process'
import { setTimeout as sleep } from 'node:timers/promises'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { projectRoot } from '../../packages/cli/src/log/run-command.ts'
import { createDeckTmpdir } from '../../packages/cli/src/safe-write/deck-tmpdir.ts'
import { isProcessAlive, withTemporaryFolder } from '../../packages/cli/src/safe-write/temporary-folder.ts'
import { buildSite } from '../../packages/cli/src/site/build-site.ts'
import { isFullRun } from '../../packages/compiler/test/sweep.ts'
import { runCommand } from './command.ts'

const SOURCES = [
  'packages',
  'components',
  'deck.config.ts',
  'package-lock.json',
  'public',
  'setup',
  'snippets',
  'talk',
  'tests/fixtures/scenes',
  'tests/fixtures/small-site',
]

async function listFiles(path: string): Promise<string[]> {
  const entries = await readdir(path, { recursive: true, withFileTypes: true }).catch(() => undefined)
  const files = entries?.filter(entry => entry.isFile()).map(entry => join(entry.parentPath, entry.name))
  // Ignore the packages' tests, and what a concurrent build or export writes next to a deck.
  const isIgnored = (file: string) => /\/(?:node_modules|test|\.making-[^/]*)\//.test(file.slice(path.length))
  return files ? files.filter(file => !isIgnored(file)).sort() : [path]
}

let sourceHash: Promise<string> | undefined

async function hashSources(): Promise<string> {
  const hash = createHash('sha256')
  for (const path of SOURCES.map(name => join(projectRoot, name)).filter(existsSync)) {
    for (const file of await listFiles(path)) hash.update(file).update(await readFile(file))
  }
  return hash.digest('hex').slice(0, 16)
}

/** Runs `work` under a cross-process lock. Removes a lock whose owner has died. */
async function withLock(lock: string, work: () => Promise<unknown>): Promise<void> {
  const tryLock = () =>
    writeFile(lock, String(process.pid), { flag: 'wx' }).then(
      () => true,
      () => false,
    )
  while (!(await tryLock())) {
    const owner = Number(await readFile(lock, 'utf8').catch(() => ''))
    if (owner && !isProcessAlive(owner)) await rm(lock, { force: true })
    await sleep(500)
  }
  await work().finally(() => rm(lock))
}

/**
 * Returns the folder of a built site. The build is shared by all tests and repeated only when a source changes.
 * @param name the folder's prefix
 * @param build writes the site into a folder
 */
async function buildCached(name: string, build: (out: string) => Promise<unknown>): Promise<string> {
  const cache = join(projectRoot, 'node_modules', '.cache', 'podium')
  const site = join(cache, `${name}-${await (sourceHash ??= hashSources())}`)
  await mkdir(cache, { recursive: true })
  await withLock(join(cache, `building-${name}`), async () => {
    if (existsSync(site)) return
    const old = (await readdir(cache)).filter(other => other.startsWith(`${name}-`)).map(other => join(cache, other))
    await build(site)
    // Another test may still be using a build from the last hour.
    const unused = old.filter(folder => Date.now() - statSync(folder).mtimeMs > 3_600_000)
    await Promise.all(unused.map(folder => rm(folder, { recursive: true, force: true })))
  })
  return site
}

/**
 * Returns the folder of the talk's site, for tests of the talk. Only the full run exports its second deck to PDF, since
 * the code is the same.
 */
export function getBuiltSite(): Promise<string> {
  return isFullRun
    ? buildCached('whole-site', out => runCommand('node', ['packages/cli/src/podium.ts', 'build', '--out', out]))
    : buildCached('site', out => runCommand('node', ['tests/e2e/build-site.ts', out]))
}

async function buildSmallSite(out: string): Promise<void> {
  await withTemporaryFolder(createDeckTmpdir(), async folder => {
    const decks = []
    for (const language of ['en', 'fr']) {
      const article = join(projectRoot, `tests/fixtures/small-site/pods.${language}.md`)
      decks.push({ ...(await compileArticle(article, { outDir: join(folder, language) })), pdf: false })
    }
    await buildSite({ decks, out, editor: true })
  })
}

/** Returns the folder of a site with few slides, in two languages, with the playground and the web editor. */
export function getSmallSite(): Promise<string> {
  return buildCached('small-site', buildSmallSite)
}

/** A deck with one slide per way of using a scene. `scene-slides.test.ts` lists its slides. */
export const sceneDeck = join(projectRoot, 'tests/fixtures/scenes/slides.md')

/** Returns the folder of the scene deck's site, built with speaker notes. */
export const getSceneSite = (): Promise<string> =>
  buildCached('scenes', out =>
    buildSite({
      decks: [{ entry: sceneDeck, language: 'en', title: 'Scenes' }],
      out,
      base: 'https://example.org/talks/',
      notes: true,
    }),
  )

/** Returns the folder of the English talk's site, built with speaker notes but without PDFs. */
export function getSiteWithNotes(): Promise<string> {
  return buildCached('notes-site', out =>
    buildSite({
      decks: [{ entry: join(projectRoot, 'slides.md'), language: 'en', title: 'Kubernetes', pdf: false }],
      out,
      notes: true,
    }),
  )
}
