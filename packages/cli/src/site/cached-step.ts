import type { SiteDeck } from './site.ts'
import { chmod, cp, mkdir, readdir, readFile, stat, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { hashContent, listFilesRecursively } from '#base/cache'
import { rethrowUnlessSystemError } from '#base/errors'
import { getBrowserStamp } from '../browser/environment-stamp.ts'
import { countLoggedWarnings, logWarning } from '../log/log.ts'
import { getCachedBuild, removeCachedBuild } from '../vite/cached-build.ts'

type WarningHandler = (warning: string) => void

/** Builds some of a deck's files. */
export interface DeckStep<Result> {
  name: 'slides' | 'pages' | 'handout' | 'preview'
  /** All that it reads besides Podium's files and the browser, as JSON. If that is unknown, it isn't cached. */
  inputs: unknown
  /** For a step that reads the author's files, which may be saved while it runs. */
  areInputsUnchanged?: () => Promise<boolean>
  /** Its result is cached as JSON. */
  build: (folder: string, onWarning: WarningHandler) => Promise<Result>
  onWarning?: WarningHandler
}

interface StepRecord<Result> {
  result: Result
  /** Repeated for a cached step, so that `--strict` gives the same result. */
  warnings: string[]
  fileCount: number
}

const RECORD_FILE = 'step.json'
const FILES_FOLDER = 'files'
const KEEP_MS = 30 * 24 * 3_600_000

const countFiles = (folder: string): number => listFilesRecursively([join(folder, FILES_FOLDER)]).length

async function readRecord<Result>(folder: string): Promise<StepRecord<Result>> {
  return JSON.parse(await readFile(join(folder, RECORD_FILE), 'utf8'))
}

/** The cache can be inside the project, where a cleanup such as deleting all PDFs reaches it. */
async function isComplete(folder: string): Promise<boolean> {
  const record = await readRecord(folder).catch(() => undefined)
  return record?.fileCount === countFiles(folder)
}

/** Each article has its own entries, which nothing replaces after its file is renamed or deleted. */
async function removeUnusedDecks(parent: string): Promise<void> {
  for (const name of await readdir(parent)) {
    const builds = (await readdir(join(parent, name))).map(build => stat(join(parent, name, build)))
    if ((await Promise.all(builds)).every(({ mtimeMs }) => Date.now() - mtimeMs > KEEP_MS) && builds.length > 0)
      await removeCachedBuild(join(parent, name))
  }
}

/** Copies a step's files from the cache into a folder, and builds them first if its inputs have changed. */
export async function runCachedStep<Result>(deck: SiteDeck, step: DeckStep<Result>, out: string): Promise<Result> {
  const { name, inputs, areInputsUnchanged, build, onWarning = logWarning } = step
  await mkdir(out, { recursive: true })
  if (inputs === undefined) return build(out, onWarning)

  let isReusable = true

  async function buildInto(draft: string): Promise<void> {
    const warnings: string[] = []
    const logged = countLoggedWarnings()
    // It can have speaker notes, and text that is hidden later.
    await chmod(draft, 0o700)
    await mkdir(join(draft, FILES_FOLDER))
    const result = await build(join(draft, FILES_FOLDER), warning => warnings.push(warning))

    // A file that was saved during the build may have had other text in it. Unrecorded warnings must be repeated too.
    isReusable = (await areInputsUnchanged?.()) !== false && countLoggedWarnings() === logged
    const record: StepRecord<Result> = { result, warnings, fileCount: countFiles(draft) }
    await writeFile(join(draft, RECORD_FILE), JSON.stringify(record))
    await removeUnusedDecks(join(draft, '../../..')).catch(rethrowUnlessSystemError)
  }

  const folder = await getCachedBuild({
    name: `decks/${hashContent(deck.path ?? deck.entry)}-${name}`,
    inputs: [inputs, await getBrowserStamp()],
    build: buildInto,
    isComplete,
  })
  await cp(join(folder, FILES_FOLDER), out, { recursive: true })
  const { result, warnings } = await readRecord<Result>(folder)
  if (!isReusable) await removeCachedBuild(folder)

  for (const warning of warnings) onWarning(warning)
  return result
}
