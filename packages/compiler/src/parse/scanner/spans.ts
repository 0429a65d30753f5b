import type { DiagnosticCode } from '../../model/diagnostic-codes.ts'
import { LINE_JOINER } from '../../model/sentinel-characters.ts'
import { createLineLookup } from '../dialects/shared/collected-content.ts'
import { getLineOffsets } from '../speaker-notes/line-index.ts'

/** A range of source text. `end` is exclusive. */
export interface Span {
  start: number
  end: number
}

export interface HiddenSpan extends Span {
  /** Single-line text that takes the span's place. */
  replacement?: string
  /** The opening marker, if it is never closed. */
  unclosed?: string
}

export interface SourceWarning {
  offset: number
  message: string
  code: DiagnosticCode
  isNotice?: boolean
}

/** Replaces masked characters. No marker contains it. */
export const MASK = '\uFFFC'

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

export const RE_NEXT_HEADING = /\n(?=#{1,6}[ \t])/
export const RE_BLANK_LINE = /\n(?=[ \t>]*$)/m

/** Indentation, blockquote markers and list markers. */
const RE_CONTAINER_PREFIX = /^(?:[ \t>]|(?:[-*+]|\d{1,9}[.)])[ \t])*$/
const MAX_PREFIX_LENGTH = 200

/** Removes spans from Markdown. The remaining text keeps its line numbers, and paragraphs and quotes stay whole. */
export function removeSpans(text: string, spans: HiddenSpan[]): string {
  const lines = text.split('\n')
  const starts = getLineOffsets(lines)
  const lineAt = createLineLookup(text)
  const isAdjacent = (left: HiddenSpan, right: HiddenSpan) =>
    !left.replacement && !right.replacement && /^[ \t]*$/.test(text.slice(left.end, right.start))
  let result = ''
  let from = 0
  for (const { start, end, replacement = '' } of mergeSpans(spans, isAdjacent)) {
    const [first, last] = [lineAt(start), lineAt(end)]
    const prefix = text.slice(starts[first], Math.min(start, starts[first]! + MAX_PREFIX_LENGTH))
    const rest = text.slice(end, starts[last]! + lines[last]!.length)
    if (replacement || from > starts[first]! || !RE_CONTAINER_PREFIX.test(prefix)) {
      const before = text.slice(from, start)
      const needsSpace = /[ \t]$/.test(before) && /^[^\s.,;:!?)]/.test(replacement || rest)
      const lineBreak = /^ {0,3}#/.test(prefix) ? '\n' : `\n${LINE_JOINER}`
      const kept = before.slice(0, Math.max(before.trimEnd().length, before.lastIndexOf('\n') + 1))
      result += kept + lineBreak.repeat(last - first) + (needsSpace ? ' ' : '') + replacement
      from = end
      continue
    }
    const [above = '', below = ''] = [lines[first - 1], lines[last + 1]]
    const isLineEmptied = rest.trim() === ''
    const quote = prefix.replace(/[^>\t]/g, ' ').trimEnd()
    // A blank line would end an HTML block in the middle of a table or a list.
    const filler = isLineEmptied && /^\s*<[^!]*>$|^\s*<\//.test(above) && /^\s*<[^!]/.test(below) ? LINE_JOINER : quote
    const keepsMarker = !isLineEmptied || (/[^\s>]/.test(prefix) && below.search(/[^\s>]/) >= prefix.length)
    result += text.slice(from, starts[first]) + `${filler}\n`.repeat(last - first) + (keepsMarker ? prefix : filler)
    from = end + rest.length - rest.trimStart().length
  }
  return result + text.slice(from)
}
