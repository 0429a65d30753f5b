/** Repairs mistyped HTML comments that would publish what their author meant to hide. Line numbers are preserved. */
import type { TextEdit } from '../../text/apply-edits.ts'
import type { Span } from '../scanner/spans.ts'
import { applyEdits } from '../../text/apply-edits.ts'
import { maskCode } from '../scanner/find-code.ts'
import { createSearch, readSpan } from '../scanner/spans.ts'

/** Autocorrection turns `--` into a dash, and Word turns `-->` into an arrow. */
const RE_SMART_OPENING = /<![–—]/
const RE_SMART_CLOSING = /[–—]>|-->|[→\uF0E0](?=[ \t]*$)/m
const SPACES = String.raw`[^\S\n]*`
/** Such as `<!-- Slide : Hide -->`. The whole comment must match: `Slide: hidden costs` is prose. */
const RE_LOOSE_DIRECTIVE = new RegExp(
  String.raw`<!-{2,}${SPACES}slides?${SPACES}(?::${SPACES})?(hide|hidden|skip)(?: this)?\.?${SPACES}-{2,}>`,
  'gi',
)
/** `this` is a directive here, so the comment must reach the parser, which rejects it. */
const RE_HIDE_THIS = /slide:\s*hide this/
const RE_LOOSE_RANGE_MARKER = /<!-{2,}\s*slides?\s*(?::\s*)?hide\s+(?:start|begin|(end))\.?\s*-{2,}>/gi
/** A note's text, up to the last `-->` that ends a line before the next comment or blank line. */
const RE_NOTE_TEXT = /(?<=<!--\s{0,9}note:)(?:(?!<!--|\n\s*\n)[\s\S]){0,2000}(?=-->[ \t]*$)/gm
const RE_FINAL_ARROW = /-->[ \t]*\n/
const RE_ARROW_HEAD = /(?<=--)>/g
/** Captures whether an opening starts its line, and whether a closing ends it. */
const RE_DELIMITER = /(^[ \t>]*)<!--|<!--|-->([ \t]*$)|-->/gm

interface OpenComment {
  start: number
  startsLine: boolean
  /** The comments directly inside it. */
  inner: Span[]
}

const REPAIRS = [findSmartDashes, findLooseDirectives, findLooseRangeMarkers, findArrowsInNotes, findNestedComments]

export function repairComments(source: string): string {
  return REPAIRS.reduce((text, findEdits) => {
    // Finding code is the slow part, and most articles need no repair.
    if (findEdits(text).length === 0) return text
    return applyEdits(text, findEdits(maskCode(text)))
  }, source)
}

function findSmartDashes(text: string): TextEdit[] {
  const findOpening = createSearch(text, RE_SMART_OPENING)
  const findClosing = createSearch(text, RE_SMART_CLOSING)
  const edits: TextEdit[] = []

  let opening = findOpening(0)
  while (opening) {
    const closing = findClosing(opening.end)
    if (!closing) break

    edits.push({ ...opening, replacement: '<!--' }, { ...closing, replacement: '-->' })
    opening = findOpening(closing.end)
  }
  return edits
}

function findLooseDirectives(text: string): TextEdit[] {
  return [...text.matchAll(RE_LOOSE_DIRECTIVE)].flatMap(({ 0: comment, 1: word = '', index: start }) => {
    if (RE_HIDE_THIS.test(comment)) return []

    const name = word.toLowerCase() === 'skip' ? 'skip' : 'hide'
    return respellComment(comment, start, `<!-- slide: ${name} -->`)
  })
}

function findLooseRangeMarkers(text: string): TextEdit[] {
  return [...text.matchAll(RE_LOOSE_RANGE_MARKER)].flatMap(({ 0: comment, 1: end, index: start }) =>
    respellComment(comment, start, `<!-- slide: hide ${end ? 'end' : 'start'} -->`),
  )
}

function respellComment(comment: string, start: number, replacement: string): TextEdit[] {
  return replacement === comment ? [] : [{ start, end: start + comment.length, replacement }]
}

/** Escapes a `-->` in the middle of a note, which would end it before the arrow that was meant to. */
function findArrowsInNotes(text: string): TextEdit[] {
  return [...text.matchAll(RE_NOTE_TEXT)].flatMap(({ 0: note, index: noteStart }) => {
    // An arrow at the end of a line does end the note.
    if (RE_FINAL_ARROW.test(note)) return []

    const offsets = Array.from(note.matchAll(RE_ARROW_HEAD), ({ index }) => noteStart + index)
    return offsets.map(start => ({ start, end: start + 1, replacement: '&gt;' }))
  })
}

/** HTML comments don't nest, so commenting out a passage that has a note or directive would hide only its beginning. */
function findNestedComments(text: string): TextEdit[] {
  const removed: Span[] = []
  let open: OpenComment[] = []

  for (const { 0: delimiter, 1: lineStart, 2: lineEnd, index } of text.matchAll(RE_DELIMITER)) {
    if (delimiter.endsWith('<!--')) {
      const start = index + (lineStart?.length ?? 0)
      // Only the two innermost open comments are tracked.
      open = [...open.slice(-1), { start, startsLine: lineStart !== undefined, inner: [] }]
      continue
    }

    const comment = open.pop()
    if (!comment) continue
    open.at(-1)?.inner.push({ start: comment.start, end: index + '-->'.length })

    // Inside a line, the outer delimiters may be unrelated, unless they are around whole hidden ranges.
    const hasOwnLines = comment.startsLine && lineEnd !== undefined
    if (hasOwnLines || areWholeRanges(comment.inner, text)) removed.push(...extendOverRanges(comment.inner, text))
  }
  return removed.map(span => ({ ...span, replacement: '' }))
}

/** Extends each start marker over its hidden range, so that removing the marker doesn't uncover the range. */
function extendOverRanges(comments: Span[], text: string): Span[] {
  const extended = comments.map(comment => ({ ...comment }))
  const open: Span[] = []

  for (const comment of extended) {
    const side = getRangeSide(text, comment)
    if (side === undefined) continue

    if (side === 'start') {
      open.push(comment)
    } else {
      const range = open.pop()
      if (range) range.end = comment.end
    }
  }
  return extended
}

/** Whether all of these comments are range markers, with each start followed by its end. */
function areWholeRanges(comments: Span[], text: string): boolean {
  if (comments.length % 2 === 1) return false

  return comments.every((comment, index) => {
    const expectedSide = index % 2 === 0 ? 'start' : 'end'
    return getRangeSide(text, comment) === expectedSide
  })
}

function getRangeSide(text: string, comment: Span): string | undefined {
  const [match] = readSpan(text, comment).matchAll(RE_LOOSE_RANGE_MARKER)
  if (!match) return undefined
  return match[1] ? 'end' : 'start'
}
