import type { HiddenSpan, Span } from '../scanner/spans.ts'
import { LINE_JOINER } from '../../model/sentinel-characters.ts'
import { createLineLookup, getLineOffsets } from '../../text/line-lookup.ts'
import { mergeSpans, RE_LINE_CONTENT } from '../scanner/spans.ts'

/** Indentation, blockquote markers and list markers. */
const RE_CONTAINER_PREFIX = /^(?:[ \t>]|(?:[-*+]|\d{1,9}[.)])[ \t])*$/
const RE_NOT_QUOTE_OR_TAB = /[^>\t]/g
const RE_ONLY_SPACES = /^[ \t]*$/
const RE_TRAILING_SPACE = /[ \t]$/
/** Closing punctuation takes no space before it. */
const RE_WORD_START = /^[^\s.,;:!?)]/
const RE_HEADING_START = /^ {0,3}#/
/** A line that starts and ends with a tag, or starts with an end tag. */
const RE_HTML_LINE = /^\s*<[^!]*>$|^\s*<\//
const RE_LEADING_TAG = /^\s*<[^!]/
/** Limits the text that `RE_CONTAINER_PREFIX` is tested on. */
const MAX_PREFIX_LENGTH = 200

/** The text around a span. */
interface Surroundings {
  /** The offset of its first line. */
  lineStart: number
  /** The line breaks inside it, which the result must keep. */
  breakCount: number
  /** The text before it in its first line. */
  prefix: string
  /** The text after it in its last line. */
  rest: string
  lineAbove: string
  lineBelow: string
}

/** Removes spans from Markdown. The remaining text keeps its line numbers, and paragraphs and quotes stay whole. */
export function removeSpans(text: string, spans: HiddenSpan[]): string {
  const readSurroundings = createSurroundingsReader(text)
  const merged = mergeSpans(spans, (left, right) => areAdjacent(text, left, right))
  let result = ''
  let from = 0

  for (const span of merged) {
    const around = readSurroundings(span)
    const isFirstInLine = from <= around.lineStart && RE_CONTAINER_PREFIX.test(around.prefix)

    if (isFirstInLine && !span.replacement) {
      // Spaces after the span would become indentation, and could turn the rest of the line into code.
      const spaceCount = around.rest.length - around.rest.trimStart().length
      result += text.slice(from, around.lineStart) + fillLines(around)
      from = span.end + spaceCount
    } else {
      result += closeGap(text.slice(from, span.start), around, span.replacement)
      from = span.end
    }
  }
  return result + text.slice(from)
}

function createSurroundingsReader(text: string): (span: Span) => Surroundings {
  const lines = text.split('\n')
  const lineStarts = getLineOffsets(lines)
  const lineAt = createLineLookup(text)

  return ({ start, end }) => {
    const first = lineAt(start)
    const last = lineAt(end)
    const lineStart = lineStarts[first]!
    const lineEnd = lineStarts[last]! + lines[last]!.length

    return {
      lineStart,
      breakCount: last - first,
      prefix: text.slice(lineStart, Math.min(start, lineStart + MAX_PREFIX_LENGTH)),
      rest: text.slice(end, lineEnd),
      lineAbove: lines[first - 1] ?? '',
      lineBelow: lines[last + 1] ?? '',
    }
  }
}

function areAdjacent(text: string, left: HiddenSpan, right: HiddenSpan): boolean {
  if (left.replacement || right.replacement) return false
  return RE_ONLY_SPACES.test(text.slice(left.end, right.start))
}

/** For a span that follows text or has a replacement, returns the text before it and what takes its place. */
function closeGap(before: string, { prefix, rest, breakCount }: Surroundings, replacement = ''): string {
  // Two spaces before a line break would make it a hard break.
  const keptLength = Math.max(before.trimEnd().length, before.lastIndexOf('\n') + 1)
  const needsSpace = RE_TRAILING_SPACE.test(before) && RE_WORD_START.test(replacement || rest)
  const space = needsSpace ? ' ' : ''
  // A blank line would end the paragraph, but a heading ends with its line anyway.
  const lineBreak = RE_HEADING_START.test(prefix) ? '\n' : `\n${LINE_JOINER}`

  return before.slice(0, keptLength) + lineBreak.repeat(breakCount) + space + replacement
}

/** Returns what takes the place of a span that starts its line, and of its prefix. */
function fillLines(around: Surroundings): string {
  const filler = getFiller(around)
  const lastLine = isPrefixNeeded(around) ? around.prefix : filler

  return `${filler}\n`.repeat(around.breakCount) + lastLine
}

/** Returns the content of an emptied line. */
function getFiller({ prefix, rest, lineAbove, lineBelow }: Surroundings): string {
  // A blank line would end an HTML block in the middle of a table or a list.
  const isInHtml = RE_HTML_LINE.test(lineAbove) && RE_LEADING_TAG.test(lineBelow)
  if (isInHtml && rest.trim() === '') return LINE_JOINER

  // A line without its `>` would split the quote.
  return prefix.replace(RE_NOT_QUOTE_OR_TAB, ' ').trimEnd()
}

/** Whether any text remains that belongs to the prefix's quote or list item. */
function isPrefixNeeded({ prefix, rest, lineBelow }: Surroundings): boolean {
  if (rest.trim() !== '') return true

  const hasListMarker = RE_LINE_CONTENT.test(prefix)
  const continuesBelow = lineBelow.search(RE_LINE_CONTENT) >= prefix.length
  return hasListMarker && continuesBelow
}
