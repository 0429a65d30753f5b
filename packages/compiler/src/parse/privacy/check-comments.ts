import type { Comments } from '../scanner/find-comments.ts'
import type { HiddenSpan } from '../scanner/spans.ts'
import type { SourceWarning } from './context.ts'

/** A number, a one-letter or compound name, or a bracket. */
const RE_LEFT_OPERAND = /(?:[\d)\]]|(?<![\p{L}'’])\p{L}|\w[_.$]\w+) ?$/u
const RE_RIGHT_OPERAND = /^ ?(?:-?\d|\(|\p{L}(?![\p{L}'’])|\w+[_(]\w)/u
const RE_LEFT_NOUN = /(?:operator|opérateur) $/i
const RE_RIGHT_NOUN = /^ (?:operator|sign)\b/i
const RE_LEFT_WORD = /\p{L} ?$/u
const RE_RIGHT_NUMBER = /^ ?\d/
const RE_LEFT_SPACE = /(?:^|\s)$/
const RE_LEFT_SENTENCE = /(?:[.!?:] |\n)$/
const RE_RIGHT_LETTER = /^\p{L}/u
const RE_LEFT_TEXT = /\S ?$/
const RE_RIGHT_TEXT = /^ ?\S/
const RE_PARAGRAPH_BREAK = /\n[ \t]*\n/
const CONTEXT_LENGTH = 40
const MARKER = '%%'

/** The text on both sides of a `%%`. */
interface Sides {
  left: string
  right: string
}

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
      .map(({ start, end }): SourceWarning => ({
        offset: start,
        message: 'the text between %% and %% is a comment, so it is hidden. If %% is an operator, put it in backticks',
        code: takesCommentOpening(text, end, comments.hidden) ? 'not-hidden' : 'ambiguous-comment',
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

/** Whether the markers of a `%%` comment look like R's modulo, Jupyter's cell magics, or mentions of either. */
function isOperatorPair(text: string, { start, end, unclosed }: HiddenSpan): boolean {
  if (unclosed || !text.startsWith(MARKER, start)) return false
  const markers = [readSides(text, start), readSides(text, end - MARKER.length)]

  // `x %% 2` and `the %% operator` are clear enough alone.
  if (markers.some(({ left, right }) => RE_LEFT_OPERAND.test(left) && RE_RIGHT_OPERAND.test(right))) return true
  if (markers.some(({ left, right }) => RE_LEFT_NOUN.test(left) || RE_RIGHT_NOUN.test(right))) return true

  // `total %% 2` and `%%time` can also start a comment, so both markers must look like that.
  if (markers.every(({ left, right }) => RE_LEFT_WORD.test(left) && RE_RIGHT_NUMBER.test(right))) return true
  if (markers.every(({ left, right }) => RE_LEFT_SPACE.test(left) && RE_RIGHT_LETTER.test(right))) return true

  // A comment of several paragraphs rarely starts and ends in the middle of a sentence.
  const areInSentences = markers.every(({ left, right }) => RE_LEFT_TEXT.test(left) && RE_RIGHT_TEXT.test(right))
  return areInSentences && RE_PARAGRAPH_BREAK.test(text.slice(start, end))
}

/** Whether an operator was paired with the start of a real comment, whose end is then left over in the paragraph. */
function takesCommentOpening(text: string, end: number, hidden: HiddenSpan[]): boolean {
  const next = text.indexOf(MARKER, end)
  if (next < 0 || RE_PARAGRAPH_BREAK.test(text.slice(end, next))) return false

  return !hidden.some(({ start }) => start === next) && RE_LEFT_SENTENCE.test(readSides(text, end - MARKER.length).left)
}

function readSides(text: string, start: number): Sides {
  const end = start + MARKER.length
  return { left: text.slice(Math.max(0, start - CONTEXT_LENGTH), start), right: text.slice(end, end + CONTEXT_LENGTH) }
}
