import type { Span } from '../scanner/spans.ts'
import { createLineLookup } from '../../text/line-lookup.ts'
import { findNoteSpans } from '../speaker-notes/extract-notes.ts'
import { blankMarkers } from './range-markers.ts'
import { removeSpans } from './remove-spans.ts'

/** Finds the speaker notes that are no longer recognized, or end early, once the hidden ranges are removed. */
export function findDependentNotes(text: string, ranges: Span[]): Span[] {
  const remaining = removeSpans(text, ranges)
  const remainingNotes = findNoteSpans(remaining).spans
  // The two texts have different offsets, but the same line numbers.
  const lineAt = createLineLookup(text)
  const remainingLineAt = createLineLookup(remaining)

  const findRemaining = ({ start }: Span) => remainingNotes.find(note => remainingLineAt(note.start) === lineAt(start))
  const startsInRange = (note: Span) => ranges.some(({ start, end }) => start <= note.start && note.start < end)
  const writtenNotes = findNoteSpans(blankMarkers(text), text).spans
  const lost = writtenNotes.filter(note => startsInRange(note) || !findRemaining(note))

  // A range leaves blank lines, which end a note that is a paragraph or a quote.
  const joined = joinAroundRanges(text, ranges)
  const shortened = findNoteSpans(joined, text).spans.filter(note => {
    const rest = findRemaining(note)
    if (!rest) return false

    const lastLine = lineAt(joined.slice(0, note.end).trimEnd().length)
    return remainingLineAt(rest.end) < lastLine
  })

  return [...lost, ...shortened]
}

/** Replaces each range with spaces, including the line break above it if it has its lines to itself. */
function joinAroundRanges(text: string, ranges: Span[]): string {
  return ranges.reduce((joined, { start, end }) => {
    const hasOwnLines = text[start - 1] === '\n' && text[end] === '\n'
    const from = hasOwnLines ? start - 1 : start
    return joined.slice(0, from) + ' '.repeat(end - from) + joined.slice(end)
  }, text)
}
