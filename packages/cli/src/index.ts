/** What `podium-slides` exports. bin/index.d.ts has its types. */
import type { CompileOptions, Deck } from '#compiler'
import { ArticleError, compile as compileUnchecked } from '#compiler'
import { findComponent } from './component-files.ts'
import { listErrors } from './log/publication-gate.ts'

export { ArticleError } from '#compiler'
export { defineDecks } from '#compiler/config'

/** @throws {ArticleError} also for a possible leak or a wrong result */
export function compile(source: string, { allowLeaks, ...options }: CompileOptions & { allowLeaks?: boolean }): Deck {
  const deck = compileUnchecked(source, { findComponent, ...options })
  const warnings = deck.warnings.map(warning => ({ ...warning, severity: 'warning' as const }))

  const [error] = listErrors(warnings, { allowLeaks })
  if (error) throw new ArticleError(error.file ?? options.file, error.line ?? 1, error.message, error.code)
  return deck
}
