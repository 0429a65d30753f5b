import type { HiddenSpan } from '../scanner/spans.ts'
import { LINE_JOINER } from '../../model/sentinel-characters.ts'
import { createLineLookup, getLineOffsets } from '../../text/line-lookup.ts'
import { mergeSpans } from '../scanner/spans.ts'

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
    const first = lineAt(start)
    const last = lineAt(end)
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

    const above = lines[first - 1] ?? ''
    const below = lines[last + 1] ?? ''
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
