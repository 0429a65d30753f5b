import type { Citations } from '../../../model/citations.ts'
import type { Include } from '../../includes/parse-include.ts'
import { INCLUDE_END, INCLUDE_START } from '../../../model/sentinel-characters.ts'

/** A warning or a notice about a body. */
export interface LineProblem {
  /** Zero-based. */
  line: number
  message: string
  isNotice?: boolean
}

/** Content that dialect rules take out of the text for later steps. */
export interface CollectedContent {
  /** Texts of inline footnotes. */
  footnotes: string[]
  /** Included files. Each has a placeholder in the text. */
  inclusions: Include[]
  /** Set once the includes are resolved. */
  hasMissingInclude?: boolean
  /** Tags that only the site can render. */
  omittedTags: { tag: string; line: number }[]
  /** Warnings about Podium's own components. */
  componentProblems: LineProblem[]
  /** Shared by the article and its included files. Undefined without a bibliography. */
  citations?: Citations
  citationProblems: LineProblem[]
}

export function createCollectedContent(citations?: Citations): CollectedContent {
  return { footnotes: [], inclusions: [], omittedTags: [], componentProblems: [], citations, citationProblems: [] }
}

/** Stores a footnote and returns its reference. */
export function collectFootnote({ footnotes }: CollectedContent, content: string): string {
  footnotes.push(content.replace(/\s+/g, ' ').trim())
  return `[^note-${footnotes.length}]`
}

/** Stores an include and returns its placeholder, as a block if `alone` and otherwise inline. */
export function collectInclude({ inclusions }: CollectedContent, inclusion: Include, alone = true): string {
  inclusions.push(inclusion)
  const placeholder = `${INCLUDE_START}${inclusions.length - 1}${INCLUDE_END}`
  return alone ? `<!--${placeholder}-->` : placeholder
}

/** Creates a lookup from offset to zero-based line. */
export function createLineLookup(text: string): (offset: number) => number {
  const starts = [0, ...[...text.matchAll(/\n/g)].map(({ index }) => index + 1)]
  return offset => {
    let low = 0
    for (let high = starts.length - 1; low < high;) {
      const middle = (low + high + 1) >> 1
      if (starts[middle]! <= offset) low = middle
      else high = middle - 1
    }
    return low
  }
}

/** A replacement for a range of text. */
export interface TextEdit {
  start: number
  end: number
  replacement: string
}

/** Applies edits and preserves the line count. Of overlapping edits, the first wins. */
export function applyEdits(text: string, edits: TextEdit[]): string {
  let out = ''
  let from = 0
  for (const { start, end, replacement } of edits.toSorted((a, b) => a.start - b.start)) {
    if (start < from) continue
    const lost = countLines(text.slice(start, end)) - countLines(replacement)
    out += text.slice(from, start) + replacement + '\n'.repeat(Math.max(0, lost))
    from = end
  }
  return out + text.slice(from)
}

function countLines(text: string): number {
  return text.split('\n').length
}
