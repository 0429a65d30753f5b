/** Repairs mistyped HTML comments that would publish what their author meant to hide. Line numbers are preserved. */
import type { TextEdit } from '../../text/apply-edits.ts'
import { applyEdits } from '../../text/apply-edits.ts'
import { maskCode } from '../scanner/find-code.ts'
import { createSearch } from '../scanner/spans.ts'

/** Autocorrection turns `--` into a dash, and Word turns `-->` into an arrow. */
const RE_SMART_OPENING = /<![–—]/
const RE_SMART_CLOSING = /[–—]>|-->|[→\uF0E0](?=[ \t]*$)/m
/** Such as `<!-- Slide : Hide -->`. The whole comment must match: `Slide: hidden costs` is prose. */
const RE_LOOSE_DIRECTIVE = /<!-{2,}[^\S\n]*slides?[^\S\n]*(?::[^\S\n]*)?(hide|hidden|skip)(?: this)?\.?[^\S\n]*-{2,}>/gi
const RE_LOOSE_RANGE_MARKER = /<!-{2,}\s*slides?\s*(?::\s*)?hide\s+(start|end)\.?\s*-{2,}>/gi
/** A `-->` in the middle of a note, followed by the one that was meant to end it. */
const RE_NOTE_WITH_ARROW = /(?<=<!--\s{0,9}note:)(?:(?!<!--|\n\s*\n)[\s\S]){0,2000}(?=-->[ \t]*$)/gm
/** Captures whether an opening starts its line, and whether a closing ends it. */
const RE_DELIMITER = /(^[ \t>]*)<!--|<!--|-->([ \t]*$)|-->/gm

function findSmartDashes(text: string): TextEdit[] {
  const findOpening = createSearch(text, RE_SMART_OPENING)
  const findClosing = createSearch(text, RE_SMART_CLOSING)
  const edits: TextEdit[] = []
  for (let opening = findOpening(0); opening;) {
    const closing = findClosing(opening.end)
    if (!closing) break
    edits.push({ ...opening, replacement: '<!--' }, { ...closing, replacement: '-->' })
    opening = findOpening(closing.end)
  }
  return edits
}

function findLooseDirectives(text: string): TextEdit[] {
  return [...text.matchAll(RE_LOOSE_DIRECTIVE)].flatMap(({ 0: comment, 1: name = '', index: start }) => {
    // This form is valid, and selects one slide.
    if (/slide:\s*hide this/.test(comment)) return []
    const replacement = `<!-- slide: ${name.toLowerCase() === 'skip' ? 'skip' : 'hide'} -->`
    return replacement === comment ? [] : [{ start, end: start + comment.length, replacement }]
  })
}

function findLooseRangeMarkers(text: string): TextEdit[] {
  return [...text.matchAll(RE_LOOSE_RANGE_MARKER)].flatMap(({ 0: comment, 1: side = '', index: start }) => {
    const replacement = `<!-- slide: hide ${side.toLowerCase()} -->`
    return replacement === comment ? [] : [{ start, end: start + comment.length, replacement }]
  })
}

function findArrowsInNotes(text: string): TextEdit[] {
  return [...text.matchAll(RE_NOTE_WITH_ARROW)].flatMap(({ 0: note, index }) =>
    // An arrow at the end of a line does end the note.
    /-->[ \t]*\n/.test(note)
      ? []
      : [...note.matchAll(/(?<=--)>/g)].map(({ index: at }) => ({
          start: index + at,
          end: index + at + 1,
          replacement: '&gt;',
        })),
  )
}

/** Makes the removal of a hidden range's start marker take the whole range. */
function extendOverRanges(removals: TextEdit[], text: string): TextEdit[] {
  const extended = removals.map(removal => ({ ...removal }))
  const open: TextEdit[] = []
  for (const removal of extended) {
    const [match] = text.slice(removal.start, removal.end).matchAll(RE_LOOSE_RANGE_MARKER)
    if (match?.[1] === 'start') open.push(removal)
    else if (match && open.length > 0) open.pop()!.end = removal.end
  }
  return extended
}

/** Whether all of these comments are the markers of hidden ranges, with each start followed by its end. */
function areRangeMarkers(comments: TextEdit[], text: string): boolean {
  const sides = comments.map(({ start, end }) => [...text.slice(start, end).matchAll(RE_LOOSE_RANGE_MARKER)][0]?.[1])
  return sides.length % 2 === 0 && sides.every((side, index) => side === (index % 2 === 0 ? 'start' : 'end'))
}

/** HTML comments don't nest, so commenting out a passage that has a note or directive would hide only its beginning. */
function findNestedComments(text: string): TextEdit[] {
  const edits: TextEdit[] = []
  let open: { isOnOwnLine: boolean; start: number; inner: TextEdit[] }[] = []
  for (const { 0: marker, 1: lineStart, 2: lineEnd, index } of text.matchAll(RE_DELIMITER)) {
    if (marker.endsWith('<!--')) {
      const start = index + (lineStart?.length ?? 0)
      open = [...open.slice(-1), { isOnOwnLine: lineStart !== undefined, start, inner: [] }]
      continue
    }
    const comment = open.pop()
    if (!comment) continue
    const end = index + '-->'.length
    const isBlock = comment.isOnOwnLine && lineEnd !== undefined
    if (isBlock || areRangeMarkers(comment.inner, text)) edits.push(...extendOverRanges(comment.inner, text))
    open.at(-1)?.inner.push({ start: comment.start, end, replacement: '' })
  }
  return edits
}

const REPAIRS = [findSmartDashes, findLooseDirectives, findLooseRangeMarkers, findArrowsInNotes, findNestedComments]

export function repairComments(source: string): string {
  return REPAIRS.reduce((text, findEdits) => {
    // Finding code is the slow part, and most articles need no repair.
    if (findEdits(text).length === 0) return text
    return applyEdits(text, findEdits(maskCode(text)))
  }, source)
}
