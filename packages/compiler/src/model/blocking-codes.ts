/** The warnings that stop every output. As a notice, the same code stops nothing. */
import type { DiagnosticCode } from './diagnostic-codes.ts'

/** Private content may become public. `slide: public` and `--allow-leaks` accept a false alarm. */
const LEAK_CODES: ReadonlySet<string> = new Set<DiagnosticCode>([
  'ambiguous-hide',
  'ambiguous-note',
  'covered-content',
  'draft-included',
  'draft-marker',
  'hidden-words',
  'image-not-cropped',
  'not-hidden',
  'obscured-content',
  'possible-secret',
  'private-text',
  'unclosed-comment',
])

/** Podium knows that a slide or the deck's length is wrong. It can be presented, but not published. */
const WRONG_RESULT_CODES: ReadonlySet<string> = new Set<DiagnosticCode>([
  'hidden-heading',
  'over-minutes',
  'scene-not-modelled',
  'unverified',
])

export function isLeak({ code = '' }: { code?: string }): boolean {
  return LEAK_CODES.has(code)
}

export function isWrongResult({ code = '' }: { code?: string }): boolean {
  return WRONG_RESULT_CODES.has(code)
}
