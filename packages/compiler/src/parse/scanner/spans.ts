/** Ranges of source text, and how to search around them. */
import type { Nodes } from 'mdast'
import { findPartitionPoint } from '../../text/partition-point.ts'

/** A range of source text. `end` is exclusive. */
export interface Span {
  start: number
  end: number
}

export interface HiddenSpan extends Span {
  /** Single-line text that takes the span's place. */
  replacement?: string
  /** The opening marker, if it is closed and could also be text. */
  marker?: string
  /** The opening marker, if it is never closed. */
  unclosed?: string
}

/** Returns the end of the span that contains an offset, if any. */
export type SpanLookup = (offset: number) => number | undefined

/** Replaces masked characters. No marker contains it. */
export const MASK = '\uFFFC'

export const RE_NEXT_HEADING = /\n(?=#{1,6}[ \t])/
export const RE_BLANK_LINE = /\n(?=[ \t>]*$)/m
/** Anything but indentation and blockquote markers. */
export const RE_LINE_CONTENT = /[^\s>]/

export function getSpan({ position }: Nodes): Span {
  return { start: position?.start.offset ?? 0, end: position?.end.offset ?? 0 }
}

export function readSpan(text: string, { start, end }: Span): string {
  return text.slice(start, end)
}

/** Tests a sticky pattern at an offset. */
export function matchesAt(pattern: RegExp, text: string, offset: number): boolean {
  pattern.lastIndex = offset
  return pattern.test(text)
}

/** Sorts spans and merges those that overlap. */
export function mergeSpans<T extends Span>(spans: T[], canBridge?: (left: T, right: T) => boolean): T[] {
  const merged: T[] = []
  for (const span of spans.toSorted((a, b) => a.start - b.start || b.end - a.end)) {
    const last = merged.at(-1)
    if (last && (span.start < last.end || canBridge?.(last, span))) last.end = Math.max(last.end, span.end)
    else merged.push({ ...span })
  }
  return merged
}

/** Masks spans so that patterns can't match in them. Offsets and line breaks are preserved. */
export function maskSpans(text: string, spans: Span[]): string {
  let result = ''
  let from = 0
  for (const { start, end } of mergeSpans(spans)) {
    result += text.slice(from, start) + text.slice(start, end).replace(/[^\n]/g, MASK)
    from = end
  }
  return result + text.slice(from)
}

export function createSpanLookup(spans: Span[]): SpanLookup {
  const sorted = mergeSpans(spans)

  return offset => {
    const span = sorted[findPartitionPoint(sorted, ({ end }) => end <= offset)]
    return span && span.start <= offset ? span.end : undefined
  }
}

/** Returns a search for the next match at or after an offset. Searches in ascending order take linear time in total. */
export function createSearch(text: string, pattern: RegExp): (from: number) => Span | undefined {
  const regex = new RegExp(pattern.source, `${pattern.flags.replace('g', '')}g`)
  let searchedFrom = Infinity
  let found: Span | undefined
  return from => {
    if (from < searchedFrom || (found && from > found.start)) {
      searchedFrom = regex.lastIndex = from
      const match = regex.exec(text)
      found = match ? { start: match.index, end: regex.lastIndex } : undefined
    }
    return found
  }
}
