import type { DeckEntry } from '#compiler/config'
import type { CompileFunction } from './present.ts'
import { basename, dirname } from 'node:path'
import { config } from '../build/deck/config.ts'
import { createPartialSaveGuard } from '../build/deck/partial-save-guard.ts'
import { getDeckOutputPath, resolveArticlePath, SOURCES } from '../build/deck/talk-paths.ts'
import { createWarmCompiler } from '../build/deck/warm-compiler.ts'
import { hashFiles, listFilesRecursively, readCache, writeCache } from '../cache.ts'
import { resolveProjectPath } from '../paths.ts'

/** Inputs that invalidate the cache but aren't watched, since they don't change during a talk. */
const TOOLCHAIN_FILES = ['src/build/deck', 'package.json', 'package-lock.json'].map(resolveProjectPath)

/**
 * Compiles the built-in talk for `present`: the shown language first, and each deck only if its inputs changed. The
 * compiler stays warm as long as only articles change.
 */
export function createTalkCompiler(shownLanguage: string, short: boolean, outDir: string): CompileFunction {
  const compiler = createWarmCompiler()
  const waitForCompleteSave = createPartialSaveGuard()
  const plans = config.decks.toSorted(
    (a, b) => Number(b.language === shownLanguage) - Number(a.language === shownLanguage),
  )
  const articles = plans.map(resolveArticlePath)
  const folders = new Set(articles.map(dirname))
  const stale = new Set(plans)
  const outcomes = new Map<DeckEntry, string[] | Error>()

  const getOutputPath = (plan: DeckEntry) => getDeckOutputPath(plan, { short, outDir })
  function hashSources(plan: DeckEntry): string {
    const article = resolveArticlePath(plan)
    return hashFiles(
      listFilesRecursively([...SOURCES, ...TOOLCHAIN_FILES, dirname(article)]).filter(
        file => file === article || !articles.includes(file),
      ),
    )
  }
  const getCacheKey = (plan: DeckEntry) => `decks/${basename(getOutputPath(plan))}.json`

  /** Returns undefined unless the deck on disk is up to date. */
  const readCachedWarnings = (plan: DeckEntry) => {
    const entry = readCache<{ deck: string; warnings: string[] }>(getCacheKey(plan), hashSources(plan))
    return entry?.deck === hashFiles([getOutputPath(plan)]) ? entry.warnings : undefined
  }

  const compile = async (plan: DeckEntry) => {
    await waitForCompleteSave(resolveArticlePath(plan))
    const writing = compiler.compile({ language: plan.language, short, outDir })
    const sources = hashSources(plan)
    const { warnings } = await writing
    writeCache(getCacheKey(plan), sources, { deck: hashFiles([getOutputPath(plan)]), warnings })
    return warnings
  }

  /** Returns the warnings of all decks, or throws the first error. */
  const collectWarnings = () =>
    [...outcomes.values()].flatMap(outcome => {
      if (outcome instanceof Error) throw outcome
      return outcome
    })

  let isFirst = true
  let isWarm = false
  return async (changed, again) => {
    if (changed.some(path => !folders.has(dirname(path)))) compiler.restart()
    for (const plan of plans) {
      if (changed.some(path => path === resolveArticlePath(plan) || !articles.includes(path))) stale.add(plan)
    }
    // The first deck came from the cache. Compile it now, while idle, to warm up the compiler.
    if (!isFirst && !isWarm) stale.add(plans[0]!)
    const next = plans.find(plan => stale.has(plan))
    if (!next) return collectWarnings()
    stale.delete(next)
    const cached = isFirst || next !== plans[0] ? readCachedWarnings(next) : undefined
    isFirst = false
    isWarm ||= !cached
    outcomes.set(next, cached ?? (await compile(next).catch((error: Error) => error)))
    const warnings = collectWarnings()
    if (stale.size > 0) again()
    return warnings
  }
}
