import type { DiagnosticCode } from '../model/diagnostic-codes.ts'
import type { Diagnostic } from '../model/diagnostics.ts'
import type { CitedArticle } from './cited-article.ts'
import { DIAGNOSTIC_CODES } from '../model/diagnostic-codes.ts'

/** The reading view publishes the article, so these fail an outline too. Its other problems are notices. */
const LEAK_CODES: readonly DiagnosticCode[] = ['ambiguous-hide', 'not-hidden', 'possible-secret', 'unclosed-comment']

/** A marker that has no effect may have been meant to hide something. */
const MARKER_CODES: readonly DiagnosticCode[] = ['ambiguous-note', 'hidden-range', 'invalid-directive']

/** Whether a warning is a reason not to send an article or an outline to a model, which can't be undone. */
export function mayLeakToModel({ code, message }: Pick<Diagnostic, 'code' | 'message'>): boolean {
  const isIgnored = code === 'directive-not-applied' || code === 'frontmatter-value'
  return (
    code === 'private-text' ||
    LEAK_CODES.includes(code) ||
    MARKER_CODES.includes(code) ||
    (isIgnored && /\bhid(?:e|den)\b/.test(message))
  )
}

/** Reports the first of each kind, and without its own message, which may quote private text. */
export function summarizeArticleWarnings({ warnings }: CitedArticle): {
  warnings: Diagnostic[]
  notices: Diagnostic[]
} {
  const summaries = [...new Map(warnings.toReversed().map(warning => [warning.code, warning])).values()].map(
    warning => ({
      ...warning,
      message: `${DIAGNOSTIC_CODES[warning.code]}. For details, run podium check on the article`,
    }),
  )
  const isLeak = ({ code }: Diagnostic) => LEAK_CODES.includes(code)
  return { warnings: summaries.filter(isLeak), notices: summaries.filter(summary => !isLeak(summary)) }
}
