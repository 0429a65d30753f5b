/** Tells the author which lines each `slide: this, hide` hides, so that they can write a range instead. */
import type { Article } from '../model/article.ts'
import type { PositionedDirective } from '../model/directive.ts'
import type { HiddenParts } from '../model/hidden-parts.ts'
import type { Leaf, Lines } from './leaves.ts'
import type { TrimmedLeaves } from './trim-blocks.ts'
import { locateLine } from '../model/article.ts'
import { getEndLine } from '../model/nodes.ts'
import { createLineLookup } from '../text/line-lookup.ts'
import { RANGE_MARKERS } from './find-hidden-parts.ts'
import { findTargeted } from './remove-hidden-directives.ts'

interface Removal {
  /** All of the article's. */
  leaves: Leaf[]
  trimmed: TrimmedLeaves
  directives: PositionedDirective[]
}

const BLOCK_NAMES: Partial<Record<string, string>> = {
  list: 'list',
  table: 'table',
  code: 'code block',
  blockquote: 'quotation',
}

/** Returns a function that finds where a directive is written. The `line` of a `slide: this` is that of its slide. */
function createDirectiveLocator(article: Article): (directive: PositionedDirective) => Lines {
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

/** The sections of an adapted talk come from two files, and in another order. */
function areInOrder(first: number, second: number, article: Article): boolean {
  const start = locateLine(article, first)
  const end = locateLine(article, second)
  return start.file === end.file && end.line - start.line === second - first
}

/** Joins the hidden lines between which nothing stays. */
function joinRanges(hidden: Lines[], kept: Lines[], article: Article): Lines[] {
  const ranges: Lines[] = []

  for (const { first, last } of hidden.toSorted((a, b) => a.first - b.first)) {
    const previous = ranges.at(-1)
    const isApart =
      !previous ||
      kept.some(lines => previous.last < lines.first && lines.first < first) ||
      !areInOrder(previous.last, first, article)

    if (isApart) ranges.push({ first, last })
    else previous.last = Math.max(previous.last, last)
  }

  return ranges
}

function formatRange({ first, last }: Lines, article: Article): string {
  const start = locateLine(article, first)
  const end = start.line + last - first
  const lines = end > start.line ? `${start.line}–${end}` : `${start.line}`
  return start.file === article.file ? lines : `${lines} of ${start.file}`
}

function measureDistance(line: number, { first, last }: Lines): number {
  return Math.max(0, first - line, line - last)
}

function findClosest<T>(items: T[], measure: (item: T) => number): T | undefined {
  return items.reduce((closest, item) => (measure(item) < measure(closest!) ? item : closest), items[0])
}

function reportPartlyHidden(article: Article, { leaves, trimmed }: Removal): void {
  const hiddenBlocks = new Set(leaves.filter(({ node }) => trimmed.has(node)).map(({ block }) => block))

  for (const { node, block, first } of leaves) {
    if (trimmed.get(node)?.length === 0 || !hiddenBlocks.delete(block)) continue

    article.report.notify(
      block.position ? block.position.start.line + article.bodyLine - 1 : first,
      `slide: this, hide only leaves a part of this ${BLOCK_NAMES[block.type] ?? 'paragraph'} public. ` +
        `To hide all of it, put it between ${RANGE_MARKERS} instead`,
      'partly-hidden',
    )
  }
}

function listHiddenRanges(article: Article, removal: Removal): Lines[] {
  const locate = createDirectiveLocator(article)
  const removed = new Set(removal.directives)
  const directives = [...article.directives, ...article.slideDirectives].filter(({ hide }) => !hide)
  // A range takes the footnotes of its text along.
  const leaves = removal.leaves.filter(({ block }) => !block.data?.footnote || block.data.isUnreferenced)

  const listLines = (isHidden: boolean) => [
    ...leaves.filter(({ node }) => removal.trimmed.has(node) === isHidden),
    ...directives.filter(directive => removed.has(directive) === isHidden).map(locate),
  ]
  return joinRanges(listLines(true), listLines(false), article)
}

function formatTarget({ nthSlide = 1 }: PositionedDirective): string {
  return nthSlide > 1 ? `slide: this ${nthSlide}` : 'slide: this'
}

function describeRanges(directive: PositionedDirective, ranges: Lines[], article: Article): string {
  const name = `${formatTarget(directive)}, hide${directive.isExact ? ' only' : ''}`
  const lines = ranges.map(range => formatRange(range, article)).join(', ')
  const isOneLine = ranges.length === 1 && ranges[0]!.first === ranges[0]!.last

  return (
    `${name} hides ${isOneLine ? 'line' : 'lines'} ${lines}. ` +
    `To choose the text yourself, remove the directive, and put ${isOneLine ? 'it' : 'them'} between ${RANGE_MARKERS}`
  )
}

export function reportUnmatched(article: Article, { unmatched }: HiddenParts): void {
  for (const directive of article.slideDirectives) {
    if (!directive.hide || !findTargeted(unmatched, directive, article)) continue

    const message = `${formatTarget(directive)} matches no slide. Move it above the slide’s text, or remove it`
    article.report.warn(directive.line, message, 'directive-not-applied')
  }
}

/** Each range goes to the closest directive, and each directive gets at least its closest range. */
export function reportHiddenLines(article: Article, removal: Removal, { unmatched }: HiddenParts): void {
  const locate = createDirectiveLocator(article)
  const ranges = listHiddenRanges(article, removal)
  const hiding = article.slideDirectives.filter(
    directive => directive.hide && !findTargeted(unmatched, directive, article),
  )
  const owners = ranges.map(range => findClosest(hiding, ({ line }) => measureDistance(line, range)))

  for (const directive of hiding) {
    const closest = findClosest(ranges, range => measureDistance(directive.line, range))
    const own = ranges.filter((range, index) => owners[index] === directive || range === closest)
    if (closest)
      article.report.notify(locate(directive).first, describeRanges(directive, own, article), 'ambiguous-hide')
  }

  reportPartlyHidden(article, removal)
}
