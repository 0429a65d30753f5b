import type { BuiltDeck } from './build-deck-pages.ts'
import type { Site, SiteDeck, SiteFolders } from './site.ts'
import { readFileSync } from 'node:fs'
import { cp, readdir, readFile, stat, writeFile } from 'node:fs/promises'
import { dirname, join, relative } from 'node:path'
import process from 'node:process'
import { isDeepStrictEqual } from 'node:util'
import { hashContent, hashFiles, listFilesRecursively } from '#base/cache'
import { rethrowUnlessSystemError } from '#base/errors'
import { isStub } from '../../slidev/stubs.ts'
import { getCachedBuild, removeCachedBuild } from '../cached-build.ts'
import { getFontStamp, getPathStamp } from '../environment-stamp.ts'
import { countLoggedWarnings } from '../log.ts'

interface LessonRecord {
  built: BuiltDeck
  /** Repeated for a cached lesson, so that `--strict` gives the same result. */
  warnings: string[]
}

const RECORD_FILE = 'lesson.json'
const KEEP_MS = 30 * 24 * 3_600_000

/** A compiled custom slide imports the author's modules from outside the deck's folder. */
const RE_MODULE_IMPORT = /\b(?:from|import)\s*\(?["']\.\.\//

const getFolders = (folder: string): SiteFolders => ({ slides: join(folder, 'slides'), pages: join(folder, 'pages') })

/** Each lesson has its own entry, which nothing replaces after its file is renamed or deleted. */
async function removeUnusedLessons(parent: string): Promise<void> {
  for (const name of await readdir(parent)) {
    const builds = (await readdir(join(parent, name))).map(build => stat(join(parent, name, build)))
    if ((await Promise.all(builds)).every(({ mtimeMs }) => Date.now() - mtimeMs > KEEP_MS) && builds.length > 0)
      await removeCachedBuild(join(parent, name))
  }
}

/** A lesson that loads the author's modules isn't cached, because those may import any other file. */
export function canCacheLesson({ entry }: SiteDeck): boolean {
  return !listFilesRecursively([dirname(entry)]).some(
    file => isStub(file) || (file.endsWith('.slide.md') && RE_MODULE_IMPORT.test(readFileSync(file, 'utf8'))),
  )
}

/** The deck is in a different temporary folder each time, and Slidev adds its own files to it during the build. */
function hashCompiledDeck({ entry }: SiteDeck): string[][] {
  const folder = dirname(entry)
  return listFilesRecursively([folder]).map(file => [relative(folder, file), hashContent(readFileSync(file))])
}

async function listInputs(deck: SiteDeck, { address, notes, hasPlayground }: Site): Promise<unknown> {
  // It loads Playwright, which a build without lessons does only after it has started Slidev.
  const { findChromium } = await import('../../slidev/find-chromium.ts')
  const { entry, path, citedArticle, dependencies = [], config, lesson, language, pdf } = deck
  return {
    sources: hashFiles([path ?? entry, ...dependencies]),
    configs: [config, citedArticle?.config],
    lesson,
    language,
    pdf,
    address,
    notes,
    hasPlayground,
    environment: [getFontStamp(), getPathStamp(findChromium() ?? ''), process.env.PODIUM_RENDERER],
  }
}

/** Copies a lesson's files from the cache, and builds them first if anything that they depend on has changed. */
export async function copyCachedLesson(
  deck: SiteDeck,
  site: Site,
  out: SiteFolders,
  build: (site: Site, out: SiteFolders) => Promise<BuiltDeck>,
): Promise<LessonRecord> {
  const inputs = await listInputs(deck, site)
  let isReusable = true
  const folder = await getCachedBuild({
    name: `lessons/${hashContent(deck.path ?? deck.entry)}`,
    inputs: [inputs, hashCompiledDeck(deck)],
    async build(draft) {
      const warnings: string[] = []
      const logged = countLoggedWarnings()
      const built = await build({ ...site, onWarning: warning => warnings.push(warning) }, getFolders(draft))
      // A file that was saved during the build may have had other text in it. Unrecorded warnings must be repeated too.
      isReusable = isDeepStrictEqual(inputs, await listInputs(deck, site)) && countLoggedWarnings() === logged
      await writeFile(join(draft, RECORD_FILE), JSON.stringify({ built, warnings } satisfies LessonRecord))
      await removeUnusedLessons(join(draft, '../../..')).catch(rethrowUnlessSystemError)
    },
  })
  const cached = getFolders(folder)
  await cp(cached.slides, out.slides, { recursive: true })
  await cp(cached.pages, out.pages, { recursive: true })
  const record = JSON.parse(await readFile(join(folder, RECORD_FILE), 'utf8')) as LessonRecord
  if (!isReusable) await removeCachedBuild(folder)
  return record
}
