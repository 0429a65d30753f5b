/** Times a Podium command and its peer. */
import type { Pair } from './compare-times.ts'
import { spawnSync } from 'node:child_process'
import { mkdir, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import process from 'node:process'
import { resolveProjectPath } from '#base/paths'
import { withTemporaryFolder } from '../packages/cli/src/safe-write/temporary-folder.ts'
import { measureMedianPair } from './compare-times.ts'
import { startRow } from './report.ts'

/** The articles, by the name of their row. */
export const ARTICLES = {
  prose: resolveProjectPath('bench/articles/prose.md'),
  math: resolveProjectPath('bench/articles/math.md'),
  diagrams: resolveProjectPath('bench/articles/diagrams.md'),
  drawings: resolveProjectPath('bench/articles/drawings.md'),
  example: resolveProjectPath('packages/editor/src/example/sky.en.md'),
}

export interface Command {
  /** Defaults to Node. */
  program?: string
  /** The output path is appended. */
  args: string[]
  /** The output, which is deleted before each run. */
  out: string
  cwd: string
  env?: NodeJS.ProcessEnv
  /** Keeps the cached sites and PDFs. Otherwise the command does its work again, as after an edit. */
  reusesOutputs?: boolean
}

const CACHED_OUTPUTS = ['builds/decks', 'pdf']

const getCaches = (out: string) => ({ PODIUM_CACHE: `${out}-cache`, TMPDIR: `${out}-tmp` })

/** Returns the seconds of one run. The command has caches of its own, which are empty on its first run. */
export async function measureRun(command: Command): Promise<number> {
  const { program = process.execPath, args, out, cwd, env, reusesOutputs } = command
  const caches = getCaches(out)
  await Promise.all(Object.values(caches).map(path => mkdir(path, { recursive: true })))
  const cachedOutputs = reusesOutputs ? [] : CACHED_OUTPUTS.map(name => join(caches.PODIUM_CACHE, name))
  for (const path of [out, ...cachedOutputs]) await rm(path, { force: true, recursive: true })

  const variables = { ...process.env, ...caches, NODE_COMPILE_CACHE: undefined, ...env }
  const start = performance.now()
  const { status, stderr } = spawnSync(program, [...args, out], { cwd, env: variables, encoding: 'utf8' })
  if (status !== 0) throw new Error(`${args.join(' ')} failed:\n${stderr}`)
  return (performance.now() - start) / 1000
}

export async function measurePair(podium: Command, peer: Command): Promise<Pair> {
  return [await measureRun(podium), await measureRun(peer)]
}

export async function compareCommands(
  podium: Command,
  peer: Command,
  rounds: { cold: number; warm: number },
): Promise<{ cold: Pair; warm: Pair }> {
  const cold = await measureMedianPair(rounds.cold, async () => {
    for (const path of [podium, peer].flatMap(({ out }) => Object.values(getCaches(out))))
      await rm(path, { force: true, recursive: true })
    return measurePair(podium, peer)
  })
  return { cold, warm: await measureMedianPair(rounds.warm, () => measurePair(podium, peer)) }
}

/** Runs the rows that the command line names, or all of them, each in a temporary folder. */
async function runNamedRows(rows: Record<string, (folder: string) => Promise<void>>): Promise<void> {
  const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(rows)
  const unknown = names.find(name => !Object.hasOwn(rows, name))
  if (unknown) throw new Error(`unknown row "${unknown}". Available rows: ${Object.keys(rows).join(', ')}`)

  for (const name of names) {
    startRow(name)
    await withTemporaryFolder(tmpdir(), rows[name]!)
  }
}

/**
 * Like `runNamedRows`, with a row for each article. If ARTICLE is set, that file is the only row.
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
  const rows = Object.entries(ARTICLE ? { article: resolve(ARTICLE) } : articles).map(([row, article]) => [
    row,
    (folder: string) => measureArticle(article, row, folder),
  ])
  await runNamedRows({ ...Object.fromEntries(rows), ...(ARTICLE ? {} : otherRows) })
}
