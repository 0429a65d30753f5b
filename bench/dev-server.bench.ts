import type { Pair } from './compare-times.ts'
import type { DevServer, DevServerOptions, ServerCommand, Startup } from './dev-server.ts'
import { copyFile, cp, mkdir, mkdtemp, readFile, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, dirname, join, resolve } from 'node:path'
import process from 'node:process'
import { projectRoot, resolveProjectPath } from '#base/paths'
import { compileArticle } from '../packages/cli/src/deck/compile.ts'
import { withTemporaryFolder } from '../packages/cli/src/safe-write/temporary-folder.ts'
/**
 * Compares `podium present` with `slidev` on the compiled deck. The row `start` is the clone's `npm start`. `articles`
 * starts an essay and the talk's article, and `saves` edits them.
 * Set ARTICLE to the path of a Markdown file to measure it instead. Only that file is copied, so its images are left
 * out on both sides.
 */
import { BUDGETS } from '../tests/budgets.ts'
import { measureMedianPair } from './compare-times.ts'
import { openDeck, startDevServer } from './dev-server.ts'
import { installPodium } from './install-packages.ts'
import { getMedian, report, reportRatio, startRow } from './report.ts'

const MAX_STARTUP_RATIO = 1.3
const MAX_BLANK_SECONDS = 1
const STARTUP_ROUNDS = 3
const SAVE_ROUNDS = 9
const ADDED = 'This sentence is edited by its author.'
const PORTS = { Podium: '3931', Slidev: '3932' }

type Files = Record<keyof typeof PORTS, string>

interface Input {
  /** Absolute, or relative to the clone. */
  article: string
  /** The article's folder, then the folders that it includes. */
  copies?: string[]
  maxSaveRatio?: number
}

const INPUTS: Input[] = process.env.ARTICLE
  ? [{ article: resolve(process.env.ARTICLE) }]
  : [
      { article: resolveProjectPath('bench/articles/prose.md'), maxSaveRatio: 1.8 },
      {
        article: 'talk/article/introducing-kubernetes-architecture.en.md',
        copies: ['talk/article', 'snippets'],
        maxSaveRatio: 2.8,
      },
    ]

/** An environment with empty caches: Podium's, Vite's and Node's, and jiti's in the temporary folder. */
async function createEmptyCaches(parent: string): Promise<NodeJS.ProcessEnv> {
  const folder = await mkdtemp(join(parent, 'caches-'))
  await mkdir(join(folder, 'tmp'))
  return { PODIUM_CACHE: join(folder, 'podium'), TMPDIR: join(folder, 'tmp'), NODE_COMPILE_CACHE: undefined }
}

/** Writes the article with one more slide before its first section, and compiles it to a deck. */
async function prepareFiles(input: Input, folder: string): Promise<Files> {
  await mkdir(folder, { recursive: true })
  for (const path of input.copies ?? []) await cp(resolveProjectPath(path), join(folder, path), { recursive: true })
  // Includes are read only inside a project.
  if (input.copies) await mkdir(join(folder, '.git'))
  const article = join(folder, input.copies?.[0] ?? '', 'article.md')
  const deck = join(folder, 'deck', 'by-hand.md')
  const text = await readFile(resolve(projectRoot, input.article), 'utf8')
  await writeFile(article, text.replace(/^(?=## )|(?![\s\S])/m, `\n## First of all\n\n${ADDED}\n\n`))
  const { entry } = await compileArticle(article, { outDir: join(folder, 'deck') })
  await copyFile(entry, deck)
  return { Podium: article, Slidev: deck }
}

function describePodium(bin: string, file: string): DevServerOptions {
  const args = [bin, 'present', file, '--no-open', '--port', PORTS.Podium]
  // In the clone, an installed Podium would load the talk's deck.config.ts as a user's, on every save.
  const cwd = dirname(file)
  return { program: process.execPath, args, env: {}, cwd, file, route: 'first-of-all', sentence: ADDED }
}

function describeSlidev(file: string): DevServerOptions {
  return {
    program: 'slidev',
    args: [file, '--port', PORTS.Slidev],
    env: {},
    file,
    route: 'first-of-all',
    sentence: ADDED,
  }
}

async function measureStartup(command: ServerCommand): Promise<Startup> {
  const { startup, end } = await openDeck(command)
  await end()
  return startup
}

async function compareSaves(podium: DevServer, slidev: DevServer): Promise<Pair> {
  const measure = async (): Promise<Pair> => [await podium.save(), await slidev.save()]
  // Two rounds warm up the JIT compiler.
  await measureMedianPair(2, measure)
  return measureMedianPair(SAVE_ROUNDS, measure)
}

async function compareStartups(name: string, servers: DevServerOptions[], folder: string): Promise<void> {
  let cached = servers
  const measureBoth = async (): Promise<Pair> => [
    (await measureStartup(cached[0]!)).firstSlide,
    (await measureStartup(cached[1]!)).firstSlide,
  ]

  const cold = await measureMedianPair(STARTUP_ROUNDS, async () => {
    cached = await Promise.all(servers.map(async server => ({ ...server, env: await createEmptyCaches(folder) })))
    return measureBoth()
  })
  reportRatio(`First slide of ${name}, cold`, cold)
  reportRatio(`First slide of ${name}, warm`, await measureMedianPair(STARTUP_ROUNDS, measureBoth))
}

async function compareServers(input: Input, folder: string, podiumBin: string): Promise<void> {
  const name = basename(input.article)

  const files = await prepareFiles(input, folder)
  const peers = [describePodium(podiumBin, files.Podium), describeSlidev(files.Slidev)]
  await compareStartups(`${name}, relative to slidev`, peers, folder)
}

async function measureSaves(input: Input, folder: string, podiumBin: string): Promise<void> {
  const files = await prepareFiles(input, folder)
  const servers: DevServer[] = []

  try {
    for (const server of [describePodium(podiumBin, files.Podium), describeSlidev(files.Slidev)]) {
      const options = { ...server, env: await createEmptyCaches(folder) }
      // The first run fills the caches.
      await measureStartup(options)
      servers.push(await startDevServer(options))
      await servers.at(-1)!.openSlide()
    }

    const times = await compareSaves(servers[0]!, servers[1]!)
    reportRatio(`Saving ${basename(input.article)}, relative to slidev`, times, input.maxSaveRatio)
  } finally {
    for (const server of servers) await server.end()
  }
}

/** Compares `npm start` with `slidev`, with warm caches. On the clone's own deck, both load Podium's plugins. */
async function compareStart(): Promise<void> {
  // With another cache, Podium would compile the talk to a temporary folder first.
  const env = { PODIUM_CACHE: undefined }
  const podium = {
    program: process.execPath,
    args: [resolveProjectPath('bin/podium.js'), 'present', '--no-open', '--port', PORTS.Podium],
    env,
  }
  const slidev = { program: 'slidev', args: ['--port', PORTS.Slidev], env }
  // The first run fills the caches.
  await measureStartup(podium)

  const startups: Startup[] = []
  const warm = await measureMedianPair(STARTUP_ROUNDS, async () => {
    startups.push(await measureStartup(podium))
    return [startups.at(-1)!.firstSlide, (await measureStartup(slidev)).firstSlide]
  })
  const getMedianOf = (read: (startup: Startup) => number) => getMedian(startups.map(read))

  reportRatio("First slide of npm start, relative to slidev with Podium's plugins, warm", warm, MAX_STARTUP_RATIO)
  report('First paint of npm start', { value: getMedianOf(({ firstPaint }) => firstPaint), unit: ' s' })
  report('Blank page of npm start', {
    value: getMedianOf(({ firstPaint, listening }) => firstPaint - listening),
    unit: ' s',
    limit: MAX_BLANK_SECONDS,
  })
  report('Requests of npm start', {
    value: getMedianOf(({ requests }) => requests),
    unit: '',
    limit: BUDGETS.devServerRequests,
  })
}

const ROWS = ['start', 'articles', 'saves']
const rows = process.argv.length > 2 ? process.argv.slice(2) : ROWS
const unknown = rows.find(row => !ROWS.includes(row))
if (unknown) throw new Error(`unknown row "${unknown}". Available rows: ${ROWS.join(', ')}`)

if (rows.includes('start') && !process.env.ARTICLE) {
  startRow('start')
  await compareStart()
}

if (rows.some(row => row !== 'start')) {
  const podiumBin = await installPodium()

  for (const [row, measure] of Object.entries({ articles: compareServers, saves: measureSaves })) {
    if (!rows.includes(row)) continue

    startRow(row)
    for (const input of INPUTS) await withTemporaryFolder(tmpdir(), folder => measure(input, folder, podiumBin))
  }
}
