import type { CacheKey } from '#base/cache'
import type { ArticleSource, Project } from './deck/project-config.ts'
import type { CompileFunction, PresentOptions } from './present.ts'
import { readFileSync, statSync } from 'node:fs'
import { basename, dirname, relative } from 'node:path'
import { hashFiles, listFilesRecursively, readCache, writeAndRename, writeCache } from '#base/cache'
import { resolveProjectPath } from '#base/paths'
import { LOCALE_FOLDERS } from '#client/catalogs'
import content from '#extension/content'
import { findCommittedDeck, REGENERATE_HINT } from './deck/committed-deck.ts'
import { createPartialSaveGuard } from './deck/partial-save-guard.ts'
import { getDeckOutputPath, selectDecks } from './deck/project-config.ts'
import { createWarmCompiler } from './deck/warm-compiler.ts'
import { reportNotices } from './deck/with-decks.ts'
import { logProgress } from './log/log.ts'
import { BlockedError } from './log/publication-gate.ts'

/** The decks' inputs, other than the articles. */
const SOURCES = [
  ...(content.sources ?? []),
  ...LOCALE_FOLDERS,
  'packages/compiler/src',
  'packages/formats/src/images',
].map(resolveProjectPath)

/** Inputs that invalidate the cache but aren't watched, since they don't change during a talk. */
const TOOLCHAIN_FILES = ['packages/cli/src/deck', 'package.json', 'package-lock.json'].map(resolveProjectPath)

type ProjectDeck = Required<ArticleSource>

interface ProjectOptions {
  outDir: string
  short?: boolean
  minutes?: number
  downloadImages?: boolean
  allowLeaks?: boolean
}

const CHECKOUT_DURATION_MS = 10_000

/** Whether files are as a checkout wrote them, all at about the same time. */
function isFreshCheckout(files: string[]): boolean {
  const times = files.map(file => statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? Infinity)
  return Math.max(...times) - Math.min(...times) < CHECKOUT_DURATION_MS
}

/**
 * Compiles the built-in project for `present`: the shown deck first, and each deck only if its inputs changed. The
 * compiler stays warm as long as only articles change.
 */
export function createProjectCompiler(
  project: Project,
  shown: ProjectDeck,
  options: ProjectOptions,
): Pick<PresentOptions, 'entry' | 'compile' | 'getFallback' | 'watch' | 'articles'> {
  const compiler = createWarmCompiler()
  const waitForCompleteSave = createPartialSaveGuard()
  const decks = [shown, ...selectDecks(project).filter(({ config }) => config.output !== shown.config.output)]
  const articles = decks.map(({ path }) => path)
  const folders = new Set(articles.map(dirname))
  const stale = new Set(decks)
  /** The decks whose sources have changed since they were written. */
  const outdated = new Set(decks)
  /** The text of each edited deck when it was last compiled. */
  const checkedTexts = new Map<ProjectDeck, string | undefined>()
  const outcomes = new Map<ProjectDeck, string[] | Error>()
  /** Once the shown deck has one, it may be what Slidev serves. */
  let fallback: string | undefined

  const getOutputPath = ({ config }: ProjectDeck) => getDeckOutputPath(config, options)
  /** A version, such as the short one, is made from the committed deck too. */
  const listOriginals = (deck: ProjectDeck) =>
    [resolveProjectPath(deck.config.output)].filter(path => path !== getOutputPath(deck))
  const listSources = (deck: ProjectDeck) =>
    listFilesRecursively([...SOURCES, ...TOOLCHAIN_FILES, dirname(deck.path), ...listOriginals(deck)]).filter(
      file => file === deck.path || !articles.includes(file),
    )
  const { short = false, minutes, downloadImages = false, allowLeaks = false } = options
  const variant = { short, minutes, downloadImages, allowLeaks } satisfies CacheKey<ProjectOptions, 'outDir'>
  const hashSources = (deck: ProjectDeck) => `${hashFiles(listSources(deck))} ${JSON.stringify(variant)}`
  const getCacheKey = (deck: ProjectDeck) => `decks/${basename(getOutputPath(deck))}.json`

  /** Returns undefined unless the deck on disk is up to date. */
  const readCachedWarnings = (deck: ProjectDeck) => {
    const entry = readCache<{ deck: string; warnings: string[] }>(getCacheKey(deck), hashSources(deck))
    return entry?.deck === hashFiles([getOutputPath(deck)]) ? entry.warnings : undefined
  }

  const findEditedDeck = (deck: ProjectDeck) => {
    const committed = findCommittedDeck(deck)
    return committed?.isEdited && committed.path === getOutputPath(deck) ? committed : undefined
  }

  const compileDeck = async (deck: ProjectDeck) => {
    const output = getOutputPath(deck)
    // A save of the deck itself never rewrites it, because its editor may be about to save again.
    const edits = outdated.has(deck) ? 'merge' : 'keep'
    await waitForCompleteSave(deck.path)

    const writing = compiler.compile({ output: deck.config.output, options: { ...options, edits } })
    const sources = hashSources(deck)
    const compiled = await writing
    const { warnings, errors, editedText } = compiled
    reportNotices([compiled])
    checkedTexts.set(deck, listOriginals(deck).length > 0 ? undefined : editedText)

    // The deck itself is still outdated.
    const isOutdated = compiled.entry !== output
    if (deck === shown && isOutdated) fallback = compiled.entry
    else if (deck === shown && fallback) writeAndRename(fallback, readFileSync(output, 'utf8'))

    if (errors.length > 0) throw new BlockedError(errors)
    if (!isOutdated && outdated.delete(deck) && !editedText)
      writeCache(getCacheKey(deck), sources, { deck: hashFiles([output]), warnings })
    return warnings
  }

  const invalidate = (deck: ProjectDeck) => {
    stale.add(deck)
    outdated.add(deck)
  }

  const reportIgnoredSave = (deck: ProjectDeck, path: string) => {
    const edited = findEditedDeck(deck)
    if (!edited || edited.isMergeable || edited.damage) return
    const reason = 'which was edited by hand and has no checksums to merge with'
    logProgress(`${relative('.', path)}: note: this save doesn't change ${edited.file}, ${reason}. ${REGENERATE_HINT}`)
  }

  /** Returns the warnings of all decks, or throws the first error. */
  const collectWarnings = () =>
    [...outcomes.values()].flatMap(outcome => {
      if (outcome instanceof Error) throw outcome
      return outcome
    })

  const entry = getOutputPath(shown)
  const originals = listOriginals(shown)
  let isFirst = true
  let isWarm = false
  const compile: CompileFunction = async (paths, again) => {
    // The deck is watched only to check the tags and draw the diagrams that are written in it by hand.
    const isChecked = () =>
      !(outcomes.get(shown) instanceof Error) && findEditedDeck(shown)?.text === checkedTexts.get(shown)
    if (paths.includes(entry) && !isChecked()) stale.add(shown)
    if (paths.some(path => originals.includes(path))) invalidate(shown)
    const changed = paths.filter(path => path !== entry && !originals.includes(path))

    if (changed.some(path => !folders.has(dirname(path)))) compiler.restart()
    for (const deck of decks) {
      const source = changed.find(path => path === deck.path || !articles.includes(path))
      if (!source) continue
      invalidate(deck)
      reportIgnoredSave(deck, source)
    }
    // The first deck was shown as it was. Compile it now, while idle, which also warms up the compiler.
    if (!isFirst && !isWarm) stale.add(decks[0]!)
    const next = decks.find(deck => stale.has(deck))
    if (!next) return collectWarnings()
    stale.delete(next)
    let cached = isFirst || next !== decks[0] ? readCachedWarnings(next) : undefined
    // A new clone has no cache, but its committed deck is up to date.
    const isEdited = findCommittedDeck(next)?.isEdited
    if (isFirst && !cached && !isEdited && isFreshCheckout([getOutputPath(next), ...listSources(next)])) cached = []
    isFirst = false
    isWarm ||= !cached
    outcomes.set(next, cached ?? (await compileDeck(next).catch((error: Error) => error)))
    const warnings = collectWarnings()
    if (stale.size > 0) again()
    return warnings
  }
  return { entry, compile, getFallback: () => fallback, watch: [...folders, ...SOURCES, ...originals, entry], articles }
}
