/** Tells the author which lines each `slide: this, hide` hides, so that they can write a range instead. */
import type { Article } from '../model/article.ts'
import type { PositionedDirective } from '../model/directive.ts'
import type { HiddenParts, HidingTarget } from '../model/hidden-parts.ts'
import type { Leaf, Lines } from './leaves.ts'
import type { TrimmedLeaves } from './trim-blocks.ts'
import { parseHeading } from '../model/headings.ts'
import { getStartLine, toPlainText } from '../model/nodes.ts'
import { RANGE_MARKERS } from './find-hidden-parts.ts'
import { createDirectiveLocator, listHiddenRanges, toOwnLines } from './list-hidden-ranges.ts'
import { findTargeted } from './remove-hidden-directives.ts'
import { readStructure } from './removed-headings.ts'

interface Removal extends Record<HidingTarget, TrimmedLeaves> {
  /** All of the article's. */
  leaves: Leaf[]
  /** Those of which nothing stays. */
  directives: PositionedDirective[]
}

type HiddenRange = Lines & { isPartial?: boolean }

const BLOCK_NAMES: Partial<Record<string, string>> = {
  list: 'list',
  table: 'table',
  code: 'code block',
  blockquote: 'quotation',
}

/** Lists the leaves that lose text in every output. The first heading stays on the cover if it is the title. */
function listTrimmedLeaves(article: Article, { leaves, deck, text }: Removal): Leaf[] {
  const { title } = readStructure(article)
  const isTitle = ({ node }: Leaf) =>
    node.type === 'heading' && !article.meta.title && toPlainText(parseHeading(node).title) === title
  const titleLeaf = leaves.find(isTitle)

  return leaves.filter(leaf => deck.has(leaf.node) && text.has(leaf.node) && leaf !== titleLeaf)
}

function listRanges(article: Article, source: string, removal: Removal): HiddenRange[] {
  // A range takes the footnotes of its text along.
  const isListed = ({ block }: Leaf) => !block.data?.footnote || block.data.isUnreferenced
  const trimmed = listTrimmedLeaves(article, removal).filter(isListed)
  const isRemoved = ({ node }: Leaf) => removal.deck.get(node)!.length + removal.text.get(node)!.length === 0
  const removed = new Set<Leaf | PositionedDirective>([...trimmed.filter(isRemoved), ...removal.directives])

  const selectItems = (isHidden: boolean) => ({
    leaves: removal.leaves.filter(leaf => isListed(leaf) && removed.has(leaf) === isHidden),
    directives: [...article.directives, ...article.slideDirectives].filter(
      directive => !directive.hide && removed.has(directive) === isHidden,
    ),
  })
  const partial = trimmed.filter(leaf => !isRemoved(leaf)).flatMap(leaf => toOwnLines(leaf, article))

  return [
    ...listHiddenRanges(article, source, selectItems(true), selectItems(false)),
    ...partial.map(lines => ({ ...lines, isPartial: true })),
  ]
}

function formatLines(ranges: Lines[]): string {
  const texts = new Set(ranges.map(({ first, last }) => (last > first ? `${first}–${last}` : `${first}`)))
  const list = [...texts].join(', ')
  return `${/\D/.test(list) ? 'lines' : 'line'} ${list}`
}

function formatTarget({ nthSlide = 1 }: PositionedDirective): string {
  return nthSlide > 1 ? `slide: this ${nthSlide}` : 'slide: this'
}

function describeRanges(directive: PositionedDirective, ranges: HiddenRange[]): string {
  const name = `${formatTarget(directive)}, hide${directive.isExact ? ' only' : ''}`
  const whole = ranges.filter(({ isPartial }) => !isPartial)
  const partial = ranges.filter(({ isPartial }) => isPartial)
  const hidden = [whole.length > 0 && formatLines(whole), partial.length > 0 && `a part of ${formatLines(partial)}`]

  const fix = `To choose the text yourself, remove the directive, and put the text between ${RANGE_MARKERS}`
  return `${name} hides ${hidden.filter(Boolean).join(' and ')}. ${fix}`
}

function measureDistance(line: number, { first, last }: Lines): number {
  return Math.max(0, first - line, line - last)
}

function findClosest<T>(items: T[], measure: (item: T) => number): T | undefined {
  return items.reduce((closest, item) => (measure(item) < measure(closest!) ? item : closest), items[0])
}

function reportPartlyHidden(article: Article, { leaves, deck }: Removal): void {
  const hiddenBlocks = new Set(leaves.filter(({ node }) => deck.has(node)).map(({ block }) => block))

  for (const { node, block } of leaves) {
    if (deck.get(node)?.length === 0 || !hiddenBlocks.delete(block)) continue

    article.report.notify(
      getStartLine(block, article),
      `slide: this, hide only leaves a part of this ${BLOCK_NAMES[block.type] ?? 'paragraph'} public. ` +
        `To hide all of it, put it between ${RANGE_MARKERS} instead`,
      'partly-hidden',
    )
  }
}

export function reportUnmatched(article: Article, { unmatched }: HiddenParts): void {
  for (const directive of article.slideDirectives) {
    if (!directive.hide || !findTargeted(unmatched, directive, article)) continue

    const message = `${formatTarget(directive)} matches no slide. Move it above the slide’s text, or remove it`
    article.report.warn(directive.line, message, 'directive-not-applied')
  }
}

/** Each range goes to the closest directive, and each directive gets at least its closest range. */
export function reportHiddenLines(article: Article, removal: Removal, { source, unmatched }: HiddenParts): void {
  const locate = createDirectiveLocator(article)
  const ranges = listRanges(article, source, removal)

  // A directive above an include has a copy for the included file.
  const directives = article.slideDirectives.filter(
    (directive, index, all) =>
      directive.hide &&
      !findTargeted(unmatched, directive, article) &&
      all.findIndex(({ offset }) => offset === directive.offset) === index,
  )
  const hiding = directives.flatMap(directive =>
    toOwnLines(locate(directive), article).map(({ first }) => ({ directive, line: first })),
  )
  const owners = ranges.map(range => findClosest(hiding, ({ line }) => measureDistance(line, range))?.directive)

  for (const { directive, line } of hiding) {
    const closest = findClosest(ranges, range => measureDistance(line, range))
    const own = ranges.filter((range, index) => owners[index] === directive || range === closest)
    if (closest) article.report.notify(line, describeRanges(directive, own), 'ambiguous-hide', article.file)
  }

  reportPartlyHidden(article, removal)
}
