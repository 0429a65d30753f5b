import type { Diagnostic } from '../model/diagnostics.ts'
import type { CitedArticle } from './cited-article.ts'
import { isLeak } from '../model/blocking-codes.ts'
import { DIAGNOSTIC_CODES } from '../model/diagnostic-codes.ts'

/** Leaks count as they do for the article. Of its other warnings, the first of each kind is a notice that quotes nothing. */
export function summarizeArticleWarnings({ warnings }: CitedArticle): {
  warnings: Diagnostic[]
  notices: Diagnostic[]
} {
  const others = warnings.filter(warning => !isLeak(warning))
  const firstByCode = new Map(others.toReversed().map(warning => [warning.code, warning]))
  const notices = Array.from(firstByCode.values(), warning => ({
    ...warning,
    message: `${DIAGNOSTIC_CODES[warning.code]}. For details, run podium check on the article`,
  }))
  return { warnings: warnings.filter(isLeak), notices }
}
