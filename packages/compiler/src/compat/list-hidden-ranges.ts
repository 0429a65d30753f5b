/** The lines that an author can put in a range, to hide what `slide: this, hide` hides. */
import type { Article } from '../model/article.ts'
import type { PositionedDirective } from '../model/directive.ts'
import type { Leaf, Lines } from './leaves.ts'
import { locateLine } from '../model/article.ts'
import { getEndLine } from '../model/nodes.ts'
import { overlaps } from '../model/slide.ts'
import { findContainers } from '../output/source-map/slide-ranges.ts'
import { findCode } from '../parse/scanner/find-code.ts'
import { createLineLookup } from '../text/line-lookup.ts'

export interface SourceItems {
  leaves: Leaf[]
  directives: PositionedDirective[]
}

/** Returns a function that finds where a directive is written. The `line` of a `slide: this` is that of its slide. */
export function createDirectiveLocator(article: Article): (directive: PositionedDirective) => Lines {
  const { text, bodyLine } = article
  const lineAt = createLineLookup(text)

  return ({ line, offset, nthSlide, notes, code }) => {
    if (notes) return { first: line, last: Math.max(line, ...notes.map(note => getEndLine(note, article))) }
    if (code !== undefined) return { first: line, last: line + code.split('\n').length + 1 }

    const end = text.startsWith('<!--', offset) ? text.indexOf('-->', offset) : -1
    if (end < 0) return { first: line, last: line }
    return { first: nthSlide ? Math.min(line, lineAt(offset) + bodyLine) : line, last: lineAt(end) + bodyLine }
  }
}

/** Returns lines of the article's own file. An adapted talk numbers them differently, and has those of its base too. */
export function toOwnLines({ first, last }: Lines, article: Article): Lines[] {
  const { file, line } = locateLine(article, first)
  return file === article.file ? [{ first: line, last: line + last - first }] : []
}

/** Joins the hidden lines between which nothing stays. */
function joinRanges(hidden: Lines[], keptLines: Set<number>): Lines[] {
  const ranges: Lines[] = []

  for (const { first, last } of hidden.toSorted((a, b) => a.first - b.first)) {
    const previous = ranges.at(-1)
    const gap = previous ? listNumbers({ first: previous.last + 1, last: first - 1 }) : []

    if (!previous || gap.some(line => keptLines.has(line))) ranges.push({ first, last })
    else previous.last = Math.max(previous.last, last)
  }

  return ranges
}

function listNumbers({ first, last }: Lines): number[] {
  return Array.from({ length: Math.max(0, last - first + 1) }, (_, index) => first + index)
}

/** Another tool's syntax, such as a grid table or an admonition, has more lines than the blocks that it becomes. */
function includeAdjacentLines({ first, last }: Lines, isFree: (line: number) => boolean): Lines {
  const range = { first, last }
  while (isFree(range.first - 1)) range.first--
  while (isFree(range.last + 1)) range.last++
  return range
}

/** MyST writes figures and admonitions as fences too. */
function listFences(text: string): Lines[] {
  const lineAt = createLineLookup(text)
  return findCode(text)
    .blocks.filter(({ start }) => /^\s*[`~]{3}/.test(text.slice(start, start + 80)))
    .map(({ start, end }) => ({ first: lineAt(start) + 1, last: lineAt(end - 1) + 1 }))
}

export function listHiddenRanges(article: Article, source: string, hidden: SourceItems, kept: SourceItems): Lines[] {
  const locate = createDirectiveLocator(article)
  const listLines = ({ leaves, directives }: SourceItems) =>
    [...leaves, ...directives.map(locate)].flatMap(lines => toOwnLines(lines, article))
  const hiddenLines = listLines(hidden)
  const keptLines = new Set(listLines(kept).flatMap(listNumbers))

  const texts = source.split(/\r\n?|\n/)
  const fences = listFences(texts.join('\n'))
  const emptied: Lines[] = []
  for (const container of [...fences, ...findContainers(texts, fences)]) {
    if (listNumbers(container).some(line => keptLines.has(line))) keptLines.add(container.first).add(container.last)
    else if (hiddenLines.some(lines => overlaps(lines, container))) emptied.push(container)
  }

  const isFree = (line: number) => line >= article.bodyLine && !keptLines.has(line) && /\S/.test(texts[line - 1] ?? '')
  const ranges = joinRanges([...hiddenLines, ...emptied], keptLines)
  return ranges.map(range => includeAdjacentLines(range, isFree))
}
