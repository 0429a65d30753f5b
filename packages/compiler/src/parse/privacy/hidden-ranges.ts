/** Removes the text between `slide: hide start` and `slide: hide end`. Line numbers are preserved. */
import type { Span } from '../scanner/spans.ts'
import type { PrivacyContext, SourceWarning } from './context.ts'
import { LINE_JOINER } from '../../model/sentinel-characters.ts'
import { createLineLookup } from '../../text/line-lookup.ts'
import { parseCached } from '../markdown/parse.ts'
import { MASK, maskSpans, mergeSpans, RE_BLANK_LINE, readSpan } from '../scanner/spans.ts'
import { checkPartialRanges, checkRanges } from './check-ranges.ts'
import { addWarnings } from './context.ts'
import { findDependentNotes } from './dependent-notes.ts'
import { findDependentSections } from './dependent-sections.ts'
import { findRangeMarkers, RANGE_END, RANGE_START } from './range-markers.ts'
import { removeSpans } from './remove-spans.ts'
import { repairComments } from './repair-comments.ts'

const RE_LETTER = /\p{L}/u
const RE_EMPTY_LINE = /^[ \t>]*$/
/** The row below a table's header, such as `| --- | :-: |`. Captures its indentation and blockquote markers. */
const RE_DELIMITER_ROW = /^(?=.*\|)(?=.*-)([ \t>]*)[|:-][ \t|:-]*$/

interface RemovedRanges {
  text: string
  removed: string[]
  warnings: SourceWarning[]
}

export function removeHiddenRanges(text: string, context: PrivacyContext): string {
  const { text: remaining, removed, warnings } = cutRanges(text)
  context.hidden.ranges = removed
  addWarnings(warnings, text, context)
  return remaining
}

/** Returns a test for whether a 0-based line lies between the markers of a hidden range. */
export function createHiddenLineTest(source: string): (line: number) => boolean {
  const text = repairComments(source)
  if (!text.includes(RANGE_START)) return () => false

  const lineAt = createLineLookup(text)
  const markerLines = findRangeMarkers(text).ranges.map(({ start, end, unclosed }) => ({
    first: lineAt(start),
    last: unclosed ? Infinity : lineAt(end),
  }))
  return line => markerLines.some(({ first, last }) => first < line && line < last)
}

function cutRanges(text: string): RemovedRanges {
  if (!text.includes(RANGE_START) && !text.includes(RANGE_END)) return { text, removed: [], warnings: [] }

  const markers = findRangeMarkers(text)
  const ranges = mergeSpans(markers.ranges)
  const tree = parseCached(text)
  const outside = maskSpans(text, ranges).replaceAll(MASK, ' ')

  // Removing a range can take the marker of other private text with it, so that text is removed too.
  const notes = findDependentNotes(text, ranges)
  const sections = findDependentSections(text, tree, ranges, markers.otherComments)
  const dependents = trimSpans([...notes, ...sections], outside)
  const spans = mergeSpans<Span>([...ranges, ...dependents])

  const cuts = spans.flatMap(span => splitAfterFirstLine(text, span))
  const lines = removeSpans(text, cuts).split('\n')
  bridgeTables(lines, text, spans)

  const warnings = checkRanges(markers, dependents)
  return {
    text: lines.join('\n'),
    removed: spans.map(span => readSpan(text, span)),
    warnings: warnings.length > 0 ? warnings : checkPartialRanges(text, outside, ranges),
  }
}

/** Ends each span after its last word in `text`, and drops those that have none. */
function trimSpans(spans: Span[], text: string): Span[] {
  return spans
    .map(span => ({ start: span.start, end: span.start + readSpan(text, span).trimEnd().length }))
    .filter(({ start, end }) => start < end)
}

/** Keeps a range that starts in one paragraph and ends in another from joining them. */
function splitAfterFirstLine(text: string, { start, end }: Span): Span[] {
  const lineStart = text.lastIndexOf('\n', start) + 1
  const followsText = RE_LETTER.test(text.slice(lineStart, start))
  if (!followsText || !RE_BLANK_LINE.test(text.slice(start, end))) return [{ start, end }]

  const lineEnd = text.indexOf('\n', start)
  return [
    { start, end: lineEnd },
    { start: lineEnd + 1, end },
  ]
}

/** Fills the hidden lines of a table with placeholder rows, because a blank line would end it. */
function bridgeTables(lines: string[], text: string, spans: Span[]): void {
  const masked = maskSpans(text, spans).split('\n')
  // Undefined outside a table.
  let rowPrefix: string | undefined
  let gap: number[] = []

  for (const [index, line] of lines.entries()) {
    if (RE_EMPTY_LINE.test(line)) {
      const wasHidden = masked[index]?.includes(MASK)
      if (wasHidden) gap.push(index)
      else rowPrefix = undefined
      continue
    }

    const continuesTable = rowPrefix !== undefined && line.includes('|')
    if (continuesTable) for (const hidden of gap) lines[hidden] = `${rowPrefix}|${LINE_JOINER}|`
    else rowPrefix = RE_DELIMITER_ROW.exec(line)?.[1]
    gap = []
  }
}
