/** Compiles for `present`, which shows what is safe despite a possible leak. */
import type { Diagnostic } from '#compiler'
import type { Problem } from '../log/format-problems.ts'
import type { CompiledSources } from './compile-sources.ts'
import type { DeckSources } from './load-deck-sources.ts'
import type { ArticleSource } from './project-config.ts'
import type { ArticleOptions, CompiledDeck } from './types.ts'
import { basename, dirname, resolve } from 'node:path'
import { ArticleError, blankLines, findAffectedLines } from '#compiler'
import { isLeak } from '#compiler/utils'
import { toProblems } from '../log/format-error.ts'
import { BlockedError, listErrors } from '../log/publication-gate.ts'
import { findCommittedDeck } from './committed-deck.ts'
import { collectAssets, compileSources } from './compile-sources.ts'
import { compileArticle, getDeckPath } from './compile.ts'
import { createRootStubs } from './create-stubs.ts'
import { loadDeckSources } from './load-deck-sources.ts'
import { parseLanguage } from './parse-options.ts'
import { applyRemovals, mergeWithoutLeaks, writeFallback } from './save-deck.ts'
import { writeDecks } from './write-decks.ts'

export interface PresentedDeck extends Pick<
  CompiledDeck,
  'entry' | 'dependencies' | 'slidevRoots' | 'textSummary' | 'warnings' | 'notices' | 'editedText'
> {
  /** The possible leaks, whose slides are left out, and the wrong results, which are shown. */
  errors: Problem[]
}

type MarkerError = BlockedError | ArticleError

/** The parser rejects only those directives and blocks that would otherwise publish private text. */
const MARKER_CODES: readonly string[] = ['invalid-directive', 'invalid-exercise']

const EDITS_SUSPENDED =
  "until you fix the errors, the presentation doesn't have your edits, or the slides that you hid, deleted or reworded"

function isMarkerError(error: unknown): error is MarkerError {
  if (error instanceof BlockedError) return true
  return error instanceof ArticleError && (isLeak(error) || MARKER_CODES.includes(error.code))
}

/** Returns undefined if the article still can't be compiled. */
async function tryDespiteMarkers<T>(work: Promise<T>): Promise<T | undefined> {
  try {
    return await work
  } catch (error) {
    if (!(error instanceof ArticleError)) throw error
    return undefined
  }
}

/** Returns undefined if no slide is known to be safe. */
async function compileSafePart(
  sources: DeckSources,
  error: MarkerError,
  output: string,
  options: ArticleOptions,
): Promise<CompiledSources | undefined> {
  const { article, cited } = sources
  const file = basename(article)
  const thrown = error instanceof ArticleError ? [error, ...error.others] : []
  // Without its first line, a code block would turn the rest of the file inside out.
  if (thrown.some(({ code }) => code === 'invalid-exercise')) return undefined

  const rejectedLines = thrown.map(({ line }) => line)
  const readable = { ...sources, source: blankLines(sources.source, rejectedLines) }
  const { deck, downloads } = await compileSources(readable, output, options)

  // An edit and a download are dealt with on their own.
  const handled = [...deck.warnings, ...downloads.listProblems()]
  const editedFile = findCommittedDeck(sources)?.file ?? ''
  const others = toProblems(error).filter(
    problem => problem.file !== editedFile && !handled.some(known => problem.message.endsWith(known.message)),
  )
  if (others.some(({ line }) => line === undefined)) return undefined

  const leaks: Diagnostic[] = [
    ...deck.warnings.filter(isLeak),
    ...others.map(({ code = 'not-hidden', file: name = article, ...problem }) => ({
      ...problem,
      code,
      file: name === article ? file : name,
    })),
  ]
  const citedFile = cited && { file: cited.article, text: cited.text }
  const omittedLines = findAffectedLines(leaks, deck, { file, text: sources.source }, citedFile)
  if (!omittedLines) return undefined

  const compiled = await compileSources(readable, output, { ...options, omittedLines })
  if (downloads.listProblems().some(isLeak)) compiled.downloads.files.clear()
  return compiled
}

function compileEmptyDeck({ article, path }: ArticleSource, output: string): Promise<CompiledSources> {
  return compileSources({ article, path, source: '# …\n', sourceWarnings: [] }, output, { outDir: dirname(output) })
}

/** A committed deck stays as it is, so its slides go to another file. */
async function writeWithoutLeaks(
  requested: ArticleSource,
  error: MarkerError,
  options: ArticleOptions,
): Promise<PresentedDeck> {
  const output = getDeckPath(requested, options)
  const errors = toProblems(error)
  const sources = await tryDespiteMarkers(loadDeckSources(requested, options.language))
  const safePart = sources && (await tryDespiteMarkers(compileSafePart(sources, error, output, options)))
  const compiled = safePart ?? (await compileEmptyDeck(requested, output))

  const slidevRoots = [...compiled.lookups.customSlides.roots]
  const dependencies = [
    ...compiled.lookups.listDependencies(),
    ...compiled.downloads.dependencies,
    ...errors.flatMap(({ file }) => (file ? resolve(file) : [])),
  ]
  const { stubs } = createRootStubs(slidevRoots, dirname(output))
  const files = { path: output, assets: collectAssets(compiled), stubs, inputs: [requested.path, ...dependencies] }
  const result = { dependencies, slidevRoots, errors, textSummary: [], warnings: [], notices: [] }

  const committed = findCommittedDeck(requested)
  if (!committed || (committed.path !== output && !committed.isEdited)) {
    await writeDecks([{ ...files, text: compiled.deck.text }])
    return { ...result, entry: output }
  }

  // With any other leak, every edit may repeat private text.
  const keepsEdits = committed.path === output && errors.every(({ code }) => code === 'hidden-words')
  const applyEdits = keepsEdits ? mergeWithoutLeaks : applyRemovals
  const edited = safePart && (await tryDespiteMarkers(applyEdits(safePart, committed)))
  const text = edited ?? (await compileEmptyDeck(requested, output)).deck.text

  const notices = committed.isEdited && !keepsEdits ? [`${committed.file}: note: ${EDITS_SUSPENDED}`] : []
  return { ...result, notices, entry: await writeFallback(files, text) }
}

export async function compilePresented(requested: ArticleSource, options: ArticleOptions): Promise<PresentedDeck> {
  try {
    const deck = await compileArticle(requested, { ...options, isPresenting: true })
    return { ...deck, errors: listErrors(deck.problems, { allowLeaks: true }) }
  } catch (error) {
    if (!isMarkerError(error)) throw error
    return writeWithoutLeaks(requested, error, { ...options, language: parseLanguage(options.language) })
  }
}
