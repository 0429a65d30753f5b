/** Times a Podium command and its peer, and prints the result as a row of docs/contributing/benchmarks.md. */
import { spawnSync } from 'node:child_process'
import { mkdir, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { resolve } from 'node:path'
import process from 'node:process'
import { withTemporaryFolder } from '../src/build/temporary-folder.ts'
import { resolveProjectPath } from '../src/paths.ts'

export const podiumBin = resolveProjectPath('bin/podium.js')

/** The articles, by the name of their row. */
export const ARTICLES = {
  prose: resolveProjectPath('bench/articles/prose.md'),
  math: resolveProjectPath('bench/articles/math.md'),
  diagrams: resolveProjectPath('bench/articles/diagrams.md'),
  example: resolveProjectPath('src/editor/example/sky.en.md'),
}

export interface Command {
  /** Node's arguments. The output path is appended. */
  args: string[]
  /** The output, which is deleted before each run. */
  out: string
  cwd: string
  env?: NodeJS.ProcessEnv
}

/** In seconds, Podium's first. */
type Pair = [number, number]

export interface Timings {
  cold: Pair
  /** Medians. */
  warm: Pair
}

/** Returns the seconds of one run. The command has caches of its own, which are empty on its first run. */
async function measureRun({ args, out, cwd, env }: Command): Promise<number> {
  const caches = { PODIUM_CACHE: `${out}-cache`, TMPDIR: `${out}-tmp` }
  await Promise.all(Object.values(caches).map(path => mkdir(path, { recursive: true })))
  await rm(out, { force: true, recursive: true })
  const variables = { ...process.env, ...caches, NODE_COMPILE_CACHE: undefined, ...env }
  const start = performance.now()
  const { status, stderr } = spawnSync(process.execPath, [...args, out], { cwd, env: variables, encoding: 'utf8' })
  if (status !== 0) throw new Error(`${args.join(' ')} failed:\n${stderr}`)
  return (performance.now() - start) / 1000
}

/** Alternates between the two commands, so that a change in the machine's load affects both. */
export async function compareCommands(podium: Command, peer: Command, warmRuns: number): Promise<Timings> {
  const measurePair = async (): Promise<Pair> => [await measureRun(podium), await measureRun(peer)]
  const cold = await measurePair()
  const runs: Pair[] = []
  while (runs.length < warmRuns) runs.push(await measurePair())
  const getMedian = (side: 0 | 1) => runs.map(run => run[side]).sort((a, b) => a - b)[warmRuns >> 1]!
  return { cold, warm: [getMedian(0), getMedian(1)] }
}

export function printRow(...cells: string[]): void {
  console.log(`| ${cells.join(' | ')} |`)
}

/** Fails the benchmark if the value is over its limit. */
export function checkLimit(name: string, value: number, limit: number): void {
  if (value <= limit) return
  console.error(`${name} is ${value.toFixed(2)}, over the limit of ${limit}`)
  process.exitCode = 1
}

/** Prints a row, and checks its warm ratio. */
export function reportTimings(
  { warm, cold }: Timings,
  { measure, peer, benchmark, limit }: { measure: string; peer: string; benchmark: string; limit: number },
): void {
  const times = warm.map(seconds => `${seconds.toFixed(1)} s`).join(', ')
  printRow(measure, peer, times, (warm[0] / warm[1]).toFixed(2), (cold[0] / cold[1]).toFixed(2), `\`${benchmark}\``)
  checkLimit('The warm ratio', warm[0] / warm[1], limit)
}

/**
 * Runs the rows that the command line names, or all of them, each in a temporary folder. If ARTICLE is set, that file
 * is the only row.
 * @param articles paths by row
 * @param measureArticle measures one of them
 * @param otherRows the rows without an article
 */
export async function runRows(
  articles: Record<string, string>,
  measureArticle: (article: string, row: string, folder: string) => Promise<void>,
  otherRows: Record<string, (folder: string) => Promise<void>> = {},
): Promise<void> {
  const { ARTICLE } = process.env
  const rows = new Map(
    Object.entries(ARTICLE ? { article: resolve(ARTICLE) } : articles).map(([row, article]) => [
      row,
      (folder: string) => measureArticle(article, row, folder),
    ]),
  )
  if (!ARTICLE) Object.entries(otherRows).forEach(([row, measure]) => rows.set(row, measure))
  const names = process.argv.length > 2 ? process.argv.slice(2) : [...rows.keys()]
  const unknown = names.find(name => !rows.has(name))
  if (unknown) throw new Error(`unknown row "${unknown}". Available rows: ${[...rows.keys()].join(', ')}`)
  printRow('Measure', 'Peer', 'Warm: Podium, peer', 'Warm ratio', 'Cold ratio', 'Benchmark')
  for (const name of names) await withTemporaryFolder(tmpdir(), rows.get(name)!)
}
