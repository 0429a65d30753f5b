import type { DeckContext } from '../layout/slides/create-slide.ts'
import type { Article } from '../model/article.ts'
import type { Diagnostic } from '../model/diagnostics.ts'
import type { LayoutVersion } from '../model/layout-rules.ts'
import { RELEASED_RULES } from '../model/layout-rules.ts'
import { applyRules } from './resolve-hide-directives.ts'

/** Lists the warnings that are only about a `slide: this, together`. */
function listTogetherWarnings({ report, slideDirectives }: Article): Diagnostic[] {
  return report.warnings.filter(({ code, line }) => {
    const directives = code === 'directive-not-applied' ? slideDirectives.filter(other => other.line === line) : []
    return directives.some(({ together }) => together) && !directives.some(({ hide, text }) => hide || text)
  })
}

/**
 * Slide breaks move, so a `slide: this, together` that worked in the last release may now name other slides. No content is
 * lost if it fails, so its warning becomes a notice.
 */
export function demoteTogetherWarnings(
  deck: DeckContext,
  readVersion: (version: LayoutVersion) => Article,
  splitIntoSlides: (deck: DeckContext) => unknown,
): void {
  const current = listTogetherWarnings(deck.article)
  if (current.length === 0) return

  const rules = RELEASED_RULES.at(-1)!
  const article = applyRules(readVersion({ rules, usesDownloads: true }), rules)
  splitIntoSlides({ ...deck, rules, article })
  const releasedLines = new Set(listTogetherWarnings(article).map(({ line }) => line))

  const { warnings, notices } = deck.article.report
  for (const warning of current.filter(({ line }) => !releasedLines.has(line)))
    notices.push(...warnings.splice(warnings.indexOf(warning), 1))
}
