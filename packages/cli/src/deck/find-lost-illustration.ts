import type { IllustrationFailure } from '../extension.ts'
import type { CompiledSources } from './compile-sources.ts'
import { BODY, splitDeck } from './merge/slide-parts.ts'

const RE_PICTURE = /^(?:<[A-Z]|```mermaid)/gm

function countPicturesByAlias(deck: string): Map<string | undefined, number> {
  return new Map(
    splitDeck(deck).map(({ alias, parts }) => [alias, parts.get(BODY)?.text.match(RE_PICTURE)?.length ?? 0]),
  )
}

/**
 * Finds a failure that would remove an illustration from a committed deck. A hidden slide needs none.
 * @param compiled has the failures
 * @param saved the deck's text
 * @param next what would replace it
 */
export function findLostIllustration(
  compiled: CompiledSources,
  saved: string,
  next: string,
): IllustrationFailure | undefined {
  const { failures = [] } = compiled.resolved
  const shown = failures.filter(({ key }) => key === undefined || compiled.deck.slides.some(({ id }) => id === key))
  if (shown.length === 0) return undefined

  const remaining = countPicturesByAlias(next)
  const losing = [...countPicturesByAlias(saved)].filter(([alias, count]) => count > (remaining.get(alias) ?? 0))
  return shown.find(({ key }) => losing.some(([alias]) => key === undefined || key === alias))
}
