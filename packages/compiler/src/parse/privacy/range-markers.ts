import type { HiddenSpan, Span } from '../scanner/spans.ts'
import { scanSource } from '../scanner/scan-source.ts'
import { readSpan } from '../scanner/spans.ts'
import { repairComments } from './repair-comments.ts'

export const RANGE_START = '<!-- slide: hide start -->'
export const RANGE_END = '<!-- slide: hide end -->'

export interface RangeMarkers {
  /** From each start marker to its end marker, nested ranges included, in source order. */
  ranges: HiddenSpan[]
  strayEnds: Span[]
  /** The HTML comments that neither open nor close a range. */
  otherComments: Span[]
}

/** Pairs `slide: hide start` with `slide: hide end`, in any tolerated spelling. Markers in code are text. */
export function findRangeMarkers(text: string): RangeMarkers {
  const markers: RangeMarkers = { ranges: [], strayEnds: [], otherComments: [] }
  if (!text.includes('<!--')) return markers

  const open: HiddenSpan[] = []
  for (const comment of scanSource(text).comments.html) {
    const source = repairComments(readSpan(text, comment))
    if (source === RANGE_START) {
      // Until its end marker is found, a range hides the rest of the file.
      const range = { start: comment.start, end: text.length, unclosed: source }
      open.push(range)
      markers.ranges.push(range)
      continue
    }

    const range = source === RANGE_END ? open.pop() : undefined
    if (range) {
      range.end = comment.end
      range.unclosed = undefined
      continue
    }

    markers.otherComments.push(comment)
    if (source === RANGE_END) markers.strayEnds.push(comment)
  }
  return markers
}

/** Replaces the range markers with spaces. */
export function blankMarkers(text: string): string {
  return [RANGE_START, RANGE_END].reduce((rest, marker) => rest.replaceAll(marker, ' '.repeat(marker.length)), text)
}

/** Pairs the markers in a part of a file, where the other marker of a range may be outside. */
export function balanceRangeMarkers(part: string): string {
  const { ranges, strayEnds } = findRangeMarkers(part)
  const starts = strayEnds.map(() => RANGE_START)
  const ends = ranges.filter(({ unclosed }) => unclosed).map(() => RANGE_END)

  return [...starts, part, ...ends].join('\n')
}
