import type { ArticleSource, Project } from './project-config.ts'
import type { CompiledDeck } from './types.ts'
import { basename, dirname, extname, join } from 'node:path'
import { UserError } from '#base/errors'
import { formatCount, logProgress, logWarning } from '../log/log.ts'
import { withPhase } from '../log/progress.ts'
import { createDeckTmpdir } from '../safe-write/deck-tmpdir.ts'
import { withTemporaryFolder } from '../safe-write/temporary-folder.ts'
import { parseMinutes } from './parse-options.ts'
import { loadProject, selectDecks } from './project-config.ts'

/** Options shared by the commands that consume decks. */
export interface DeckSourceOptions {
  article?: string
  lang?: string
  short?: boolean
  strict?: boolean
  allowLeaks?: boolean
  minutes?: string
  downloadImages?: boolean
  /** Overrides the `colorSchema` of an article. */
  dark?: boolean
  /** Compile without writing anything. */
  check?: boolean
}

/**
 * The default output path. It is next to the article, so articles with the same name in other folders don't collide.
 */
export function getSiblingPath(article: string, suffix: string): string {
  return join(dirname(article), `${basename(article, extname(article))}${suffix}`)
}

const printedNotices = new Set<string>()

/** Prints each notice once, even if its line number changes while `present` watches the article. */
export function reportNotices(decks: Pick<CompiledDeck, 'notices'>[]): void {
  const getKey = (notice: string) => notice.replace(/:\d+: /, '')
  const notices = new Set(decks.flatMap(deck => deck.notices))
  const added = [...notices].filter(notice => !printedNotices.has(getKey(notice)))
  for (const notice of added) {
    printedNotices.add(getKey(notice))
    logProgress(notice)
  }
}

/** Prints the decks' notices and warnings. In strict mode, throws if there are warnings. */
export function reportWarnings<T extends Pick<CompiledDeck, 'notices' | 'warnings'>>(
  decks: T[],
  isStrict = false,
): T[] {
  reportNotices(decks)
  const warnings = decks.flatMap(deck => deck.warnings)
  warnings.forEach(logWarning)
  if (isStrict && warnings.length > 0)
    throw new UserError(`${formatCount(warnings.length, 'warning')}, and warnings are treated as errors`)
  return decks
}

/** @throws UserError if two of a user's decks have the same language, because outputs are named after it */
function selectTranslations(project: Project, lang?: string): Required<ArticleSource>[] {
  const sources = selectDecks(project, lang)
  const decks = project.isBuiltIn ? [] : sources.map(({ config }) => config)
  const duplicate = decks.find((deck, index) => decks.findIndex(({ language }) => language === deck.language) < index)
  if (duplicate) {
    throw new UserError(
      `deck.config.ts: several decks have the language "${duplicate.language}". ` +
        `Pass one article, such as ${duplicate.article}`,
    )
  }
  return sources
}

/** Returns the path of the given article, or else of the project's articles. */
export async function listArticles({ article, lang }: DeckSourceOptions): Promise<string[]> {
  return article === undefined ? selectTranslations(await loadProject(), lang).map(({ path }) => path) : [article]
}

export async function compileDecks(source: DeckSourceOptions, outDir: string): Promise<CompiledDeck[]> {
  // Imported lazily because `present` compiles in a worker and doesn't need it here.
  const { compileArticle, compileProjectDeck } = await import('./compile.ts')
  const { article, lang: language, short, strict, allowLeaks, dark, downloadImages, check } = source
  const minutes = parseMinutes(source.minutes)
  const options = {
    language,
    short,
    strict,
    allowLeaks,
    minutes,
    downloadImages,
    check,
    warnIfNoLanguage: true,
    headmatter: dark ? { colorSchema: 'dark' } : undefined,
  }

  if (article !== undefined) {
    const deck = await compileArticle(article, { ...options, outDir })
    if (short && !deck.config) throw new UserError('--short needs a deck config. To shorten an article, use --minutes')
    return [deck]
  }

  const { getOutputFolder } = await import('./committed-deck.ts')
  const project = await loadProject()
  const decks: CompiledDeck[] = []
  // Translations may have the same file name, so each deck gets its own folder.
  for (const [index, deck] of selectTranslations(project, language).entries()) {
    const ownFolder = getOutputFolder(project, { minutes, dark }, `${outDir}${index || ''}`)
    // Exports are named after the deck's file, which for a user's deck has the name of its article.
    const compile = project.isBuiltIn ? compileProjectDeck : compileArticle
    decks.push(await compile(deck, { ...options, outDir: ownFolder }))
  }
  return decks
}

/**
 * Compiles an article, or else the project's decks, into a temporary folder.
 * @param source the command's options
 * @param work receives the compiled decks
 */
export async function withDecks(
  source: DeckSourceOptions,
  work: (decks: CompiledDeck[]) => Promise<void>,
): Promise<void> {
  await withTemporaryFolder(createDeckTmpdir(), async folder => {
    const decks = await withPhase('Compiling the slides', () => compileDecks(source, join(folder, 'deck')))
    await work(reportWarnings(decks, source.strict))
  })
}
