import type { CompiledDeck } from './compile.ts'
import { tmpdir } from 'node:os'
import { basename, dirname, extname, join } from 'node:path'
import { UserError } from '../../errors.ts'
import { formatCount, logProgress, logWarning } from '../log.ts'
import { withTemporaryFolder } from '../temporary-folder.ts'
import { parseMinutes } from './parse-minutes.ts'
import { findProjectDeck, loadProjectDecks } from './project-config.ts'

/** Options shared by the commands that consume decks. */
export interface DeckSourceOptions {
  article?: string
  lang?: string
  short?: boolean
  strict?: boolean
  minutes?: string
  /** Overrides the `colorSchema` of an article. */
  dark?: boolean
}

/**
 * The default output path. It is next to the article, so articles with the same name in other folders don't collide.
 */
export function getSiblingPath(article: string, suffix: string): string {
  return join(dirname(article), `${basename(article, extname(article))}${suffix}`)
}

/** Rejects `--minutes` for the built-in talk. */
export function assertNoMinutes(minutes?: string | number): void {
  if (minutes !== undefined)
    throw new UserError('--minutes needs an article. To shorten the Kubernetes talk, use --short')
}

const printedNotices = new Set<string>()

/** Prints each notice once, even if its line number changes while `present` watches the article. */
export function reportNotices(decks: CompiledDeck[]): void {
  const getKey = (notice: string) => notice.replace(/:\d+: /, '')
  const added = decks.flatMap(deck => deck.notices).filter(notice => !printedNotices.has(getKey(notice)))
  for (const notice of added) {
    printedNotices.add(getKey(notice))
    logProgress(notice)
  }
}

/** Prints the decks' notices and warnings. In strict mode, throws if there are warnings. */
export function reportWarnings(decks: CompiledDeck[], isStrict = false): CompiledDeck[] {
  reportNotices(decks)
  const warnings = decks.flatMap(deck => deck.warnings)
  warnings.forEach(logWarning)
  if (isStrict && warnings.length > 0)
    throw new UserError(`${formatCount(warnings.length, 'warning')}, and warnings are treated as errors`)
  return decks
}

/**
 * Returns the given article, or else those of the project's deck.config.ts. Undefined means the built-in talk.
 * @throws UserError if two decks have the same language, because outputs are named after it
 */
export async function listArticles({ article, lang }: DeckSourceOptions): Promise<string[] | undefined> {
  if (article !== undefined) return [article]
  const decks = await loadProjectDecks(lang)
  const duplicate = decks?.find((deck, index) => decks.findIndex(({ language }) => language === deck.language) < index)
  if (duplicate) {
    throw new UserError(
      `deck.config.ts: several decks have the language "${duplicate.language}". ` +
        `Pass one article, such as ${duplicate.article}`,
    )
  }
  return decks?.map(deck => deck.article)
}

/**
 * Compiles an article, the project's decks or the built-in talk into a temporary folder. In a checkout, the talk's
 * decks are written in place.
 * @param source the command's options
 * @param work receives the compiled decks
 */
export async function withDecks(
  source: DeckSourceOptions,
  work: (decks: CompiledDeck[]) => Promise<void>,
): Promise<void> {
  // Imported lazily because `present` compiles in a worker and doesn't need it here.
  const { compileArticle, compileDecks } = await import('./compile.ts')
  const { getTalkOutputFolder } = await import('./talk-paths.ts')
  const { article, lang: language, short, strict, minutes } = source
  const articles = await listArticles(source)
  if (!articles) assertNoMinutes(minutes)
  else if (short && article !== undefined && !(await findProjectDeck(article)))
    throw new UserError('--short needs a deck config. To shorten an article, use --minutes')
  await withTemporaryFolder(tmpdir(), async folder => {
    const outDir = join(folder, 'deck')
    const decks = articles ? [] : await compileDecks({ short, language, outDir: getTalkOutputFolder(outDir) })
    const headmatter = source.dark ? { colorSchema: 'dark' } : undefined
    const options = { language, short, minutes: parseMinutes(minutes), headmatter, warnIfNoLanguage: true }
    // Translations may have the same file name, so each deck gets its own folder.
    for (const [index, path] of (articles ?? []).entries())
      decks.push(await compileArticle(path, { ...options, outDir: `${outDir}${index || ''}` }))
    await work(reportWarnings(decks, strict))
  })
}
