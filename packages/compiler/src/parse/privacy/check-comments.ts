import type { Comments } from '../scanner/find-comments.ts'
import type { HiddenSpan } from '../scanner/spans.ts'
import type { SourceWarning } from './context.ts'

/** Warns about the comments that are never closed, or may not be meant as comments. */
export function checkComments(text: string, comments: Comments): SourceWarning[] {
  return [
    ...comments.unclosed.map(({ start, end }): SourceWarning => ({
      offset: start,
      message: `${text.slice(start, end)} is never closed. Close the comment, or put the marker in backticks to show it`,
      code: 'unclosed-comment',
    })),
    ...comments.hidden
      .filter(span => isOperatorPair(text, span))
      .map(({ start }): SourceWarning => ({
        offset: start,
        message: 'the text between %% and %% is a comment, so it is hidden. If %% is an operator, put it in backticks',
        code: 'ambiguous-comment',
      })),
  ]
}

export function checkUnclosedSpans(spans: HiddenSpan[]): SourceWarning[] {
  return spans
    .filter(({ unclosed }) => unclosed)
    .map(({ start, unclosed }) => ({
      offset: start,
      message: `${unclosed} is never closed, so everything up to the next heading is hidden: add the closing marker`,
      code: 'unclosed-comment',
    }))
}

/** A number, a one-letter or compound name, or a bracket. */
const RE_LEFT_OPERAND = /(?:[\d)\]]|(?<![\p{L}'’])\p{L}|\w[_.$]\w+) ?$/u
const RE_RIGHT_OPERAND = /^ ?(?:-?\d|\(|\p{L}(?![\p{L}'’])|\w+[_(]\w)/u
const CONTEXT_LENGTH = 40

/** Whether the markers of a `%%` comment look like R's modulo, Jupyter's cell magics, or mentions of either. */
function isOperatorPair(text: string, { start, end, unclosed }: HiddenSpan): boolean {
  if (unclosed || !text.startsWith('%%', start)) return false
  const markers = [start, end - 2].map(at => ({
    left: text.slice(Math.max(0, at - CONTEXT_LENGTH), at),
    right: text.slice(at + 2, at + 2 + CONTEXT_LENGTH),
  }))
  const spansParagraphs = /\n[ \t]*\n/.test(text.slice(start, end))
  return (
    markers.some(({ left, right }) => RE_LEFT_OPERAND.test(left) && RE_RIGHT_OPERAND.test(right)) ||
    markers.some(({ left, right }) => /^ (?:operator|sign)\b/i.test(right) || /(?:operator|opérateur) $/i.test(left)) ||
    markers.every(({ left, right }) => /\p{L} ?$/u.test(left) && /^ ?\d/.test(right)) ||
    markers.every(({ left, right }) => /(?:^|\s)$/.test(left) && /^\p{L}/u.test(right)) ||
    (spansParagraphs && markers.every(({ left, right }) => /\S ?$/.test(left) && /^ ?\S/.test(right)))
  )
}
