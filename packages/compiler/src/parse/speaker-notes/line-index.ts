import type { SpanLookup } from '../scanner/spans.ts'
import { getLineOffsets } from '../../text/line-lookup.ts'

/** Slide separators of reveal.js, remark, Deckset, Marp, GitPitch and converters. */
const RE_SEPARATOR = /^(?:-{2,4}|\+{3}|<!--\s*slide number:\s*\d+\s*-->|<!--\s*slide:\s*break\b.*-->)[ \t]*$/i
const RE_HEADING = /^#{1,6}[ \t]/

/** A text's lines (0-based) and the boundaries at which notes end. */
export interface LineIndex {
  text: string
  lines: string[]
  /** The offset of each line. */
  starts: number[]
  isCode: (line: number) => boolean
  isHeading: (line: number) => boolean
  /** Slide separator lines. */
  separators: Set<number>
  /** Finds the next slide separator at or after a line. `part` also stops at a heading, `paragraph` at a blank line. */
  findEnd: Record<'slide' | 'part' | 'paragraph', (from: number) => number>
}

export function createLineIndex(text: string, codeAt: SpanLookup): LineIndex {
  const lines = text.split('\n')
  const starts = getLineOffsets(lines)
  const isCode = (line: number) => codeAt(starts[line]! + lines[line]!.search(/\S|$/)) !== undefined
  const isHeading = (line: number) => RE_HEADING.test(lines[line]!) && !isCode(line)
  const separators = new Set(lines.flatMap((line, at) => (RE_SEPARATOR.test(line) && !isCode(at) ? [at] : [])))
  const findEnd = {
    slide: createLineSearch(lines, at => separators.has(at)),
    part: createLineSearch(lines, at => separators.has(at) || isHeading(at)),
    paragraph: createLineSearch(lines, at => separators.has(at) || lines[at]!.trim() === ''),
  }
  return { text, lines, starts, isCode, isHeading, separators, findEnd }
}

/** Returns a search for the next matching line at or after a given one. It returns the line count if there is none. */
function createLineSearch(lines: string[], isEnd: (line: number) => boolean): (from: number) => number {
  const ends = Array.from<number>({ length: lines.length + 1 }).fill(lines.length)
  for (let at = lines.length - 1; at >= 0; at--) ends[at] = isEnd(at) ? at : ends[at + 1]!
  return from => ends[Math.min(from, lines.length)]!
}
