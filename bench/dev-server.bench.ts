/**
 * Compares `podium present` on an essay and on the talk's article with plain Slidev on the compiled deck. Set ARTICLE to
 * the path of a Markdown file to measure it instead. Only that file is copied, so its images are left out on both sides.
 */
import type { DevServerOptions } from './dev-server.ts'
import { execFileSync } from 'node:child_process'
import { copyFile, mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import process from 'node:process'
import { compileArticle } from '../src/build/deck/compile.ts'
import { resolveProjectPath } from '../src/paths.ts'
import { measureStartup, startEditingSession } from './dev-server.ts'

/** Limits, as multiples of the baseline. */
const MAX_COLD_STARTUP_RATIO = 1.4
const MAX_WARM_STARTUP_RATIO = 1.15
const MAX_SAVE_RATIO = 2.5
const MAX_FIRST_DECK_RATIO = 2

const STARTUP_ROUNDS = 3
const SAVE_ROUNDS = 9
const ADDED = 'This sentence is edited by its author.'
const NAMES = ['Podium', 'Slidev'] as const
const PORTS = { Podium: '3931', Slidev: '3932' }
const podiumBin = resolveProjectPath('bin/podium.js')

/** Each input is an article, followed by the files that it needs. */
const INPUTS: Record<string, string[]> = process.env.ARTICLE
  ? { [basename(process.env.ARTICLE)]: [process.env.ARTICLE] }
  : {
      'An essay': [resolveProjectPath('bench/articles/prose.md')],
      'The talk': ['introducing-kubernetes-architecture.en.md', 'night.story'].map(name =>
        resolveProjectPath(`talk/article/${name}`),
      ),
    }

const getMedian = (times: number[]) => times.toSorted((a, b) => a - b)[times.length >> 1]!

/** Prints two series of seconds and the ratio of their medians. Fails the run if the ratio is over the limit. */
function report(title: string, series: Record<string, number[]>, limit: number): void {
  const [measured, baseline] = Object.values(series).map(getMedian) as [number, number]
  const details = Object.entries(series).map(
    ([name, times]) => `${name} ${getMedian(times).toFixed(2)} s (${times.map(time => time.toFixed(2)).join(' ')})`,
  )
  console.log(`${title}: ${(measured / baseline).toFixed(2)}×, limit ${limit}×. ${details.join(', ')}`)
  if (measured / baseline > limit) process.exitCode = 1
}

/** An environment with empty caches: Podium's, Vite's and Node's, and jiti's in the temporary folder. */
async function createEmptyCaches(parent: string): Promise<NodeJS.ProcessEnv> {
  const folder = await mkdtemp(join(parent, 'caches-'))
  await mkdir(join(folder, 'tmp'))
  return { PODIUM_CACHE: join(folder, 'podium'), TMPDIR: join(folder, 'tmp'), NODE_COMPILE_CACHE: undefined }
}

/** Writes the article with one more slide before its first section, and compiles it to a deck. */
async function prepareFiles(
  [source = '', ...others]: string[],
  folder: string,
): Promise<Record<(typeof NAMES)[number], string>> {
  for (const file of others) await copyFile(file, join(folder, basename(file)))
  const [article, deck] = [join(folder, 'article.md'), join(folder, 'deck', 'by-hand.md')]
  const text = await readFile(source, 'utf8')
  await writeFile(article, text.replace(/^(?=## )|(?![\s\S])/m, `\n## First of all\n\n${ADDED}\n\n`))
  const { entry } = await compileArticle(article, { outDir: join(folder, 'deck') })
  await copyFile(entry, deck)
  return { Podium: article, Slidev: deck }
}

function describeServer(name: (typeof NAMES)[number], file: string, env: NodeJS.ProcessEnv): DevServerOptions {
  const command =
    name === 'Podium'
      ? { program: process.execPath, args: [podiumBin, 'present', file, '--no-open', '--port', PORTS[name]] }
      : { program: 'slidev', args: [file, '--port', PORTS[name]] }
  return { ...command, env, file, route: 'first-of-all', sentence: ADDED }
}

async function compareFirstDeck(article: string, folder: string): Promise<void> {
  const times = { first: [] as number[], later: [] as number[] }
  for (let round = 0; round < STARTUP_ROUNDS; round++) {
    const env = { ...process.env, ...(await createEmptyCaches(folder)) }
    for (const series of [times.first, times.later]) {
      const start = performance.now()
      execFileSync(process.execPath, [podiumBin, 'deck', article, '-o', join(folder, 'out')], { env, stdio: 'pipe' })
      series.push((performance.now() - start) / 1000)
    }
  }
  report('first podium deck', times, MAX_FIRST_DECK_RATIO)
}

/** @returns the servers of the last round, whose caches are warm */
async function compareStartup(files: Record<string, string>, folder: string): Promise<DevServerOptions[]> {
  const cold = { Podium: [] as number[], Slidev: [] as number[] }
  const warm = structuredClone(cold)
  const servers: DevServerOptions[] = []
  for (let round = 0; round < STARTUP_ROUNDS; round++) {
    for (const [index, name] of NAMES.entries()) {
      const server = (servers[index] = describeServer(name, files[name]!, await createEmptyCaches(folder)))
      cold[name].push(await measureStartup(server))
      warm[name].push(await measureStartup(server))
    }
  }
  report('first slide, cold caches', cold, MAX_COLD_STARTUP_RATIO)
  report('first slide, warm caches', warm, MAX_WARM_STARTUP_RATIO)
  return servers
}

async function compareSaves(servers: DevServerOptions[]): Promise<void> {
  const sessions = []
  const times = { Podium: [] as number[], Slidev: [] as number[] }
  try {
    for (const server of servers) sessions.push(await startEditingSession(server))
    // Two rounds warm up the JIT compiler.
    for (let round = -2; round < SAVE_ROUNDS; round++) {
      for (const [index, name] of NAMES.entries()) {
        const took = await sessions[index]!.save()
        if (round >= 0) times[name].push(took)
      }
    }
  } finally {
    for (const session of sessions) await session.end()
  }
  report('save to updated slide', times, MAX_SAVE_RATIO)
}

for (const [name, input] of Object.entries(INPUTS)) {
  console.log(name)
  const folder = await mkdtemp(join(tmpdir(), 'podium-author-'))
  try {
    const files = await prepareFiles(input, folder)
    await compareFirstDeck(files.Podium, folder)
    await compareSaves(await compareStartup(files, folder))
  } finally {
    await rm(folder, { recursive: true })
  }
}
