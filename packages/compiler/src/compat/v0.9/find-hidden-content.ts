import type { RootContent } from 'mdast'
import type { HiddenLines, HidingTarget, LineId } from '../../model/hidden-parts.ts'
import type { Leaf, Lines } from '../leaves.ts'
import type { Ranges } from './find-public-ranges.ts'
import type { ReleasedLayout } from './lay-out-article.ts'
import type { Section, Slide } from './release.js'
import { getExcerptText, getLineId, indexLeaves, listLineIds, listSourceLeaves } from '../leaves.ts'
import { findPublicRanges, overlaps } from './find-public-ranges.ts'
import * as release from './release.js'

/** A heading and the leaves below it, up to the next heading. */
interface HeadingGroup {
  heading: Leaf
  leaves: Leaf[]
}

interface Removal {
  target: HidingTarget
  /** The leaves that lose text, with the ranges that stay. */
  trimmed: Map<Leaf, Ranges>
}

/** Returns a test for whether a leaf is in the text or the notes of one of the slides. */
function createSlideTest(slides: Slide[], { article }: ReleasedLayout): (leaf: Leaf) => boolean {
  const blocks = slides.flatMap(slide => [...release.getSlideBlocks(slide), ...slide.notes])
  const own = blocks.filter(({ data }) => !data?.isSpeakerNote)
  const lines = new Set(listSourceLeaves(own, article).flatMap(leaf => listLineIds(article, leaf)))

  return leaf => listLineIds(article, leaf).some(line => lines.has(line))
}

function groupByBlock(leaves: Leaf[]): Map<RootContent, Leaf[]> {
  const groups = new Map<RootContent, Leaf[]>()
  for (const leaf of leaves) {
    if (!groups.has(leaf.block)) groups.set(leaf.block, [])
    groups.get(leaf.block)!.push(leaf)
  }
  return groups
}

/** A hidden slide took its notes along, which can have blocks from outside its lines. The reading view kept them. */
function removeBlocksInNotes(leaves: Leaf[], layout: ReleasedLayout, { target, trimmed }: Removal): void {
  const isOnHiddenSlide = createSlideTest(layout.hiddenSlides, layout)
  const isOnVisibleSlide = createSlideTest(layout.finalSlides, layout)
  const isOnHiddenLines = (leaf: Leaf) => layout.hiddenLines.some(lines => overlaps(lines, leaf))
  const shownFootnotes = new Set(
    layout.finalSlides
      .filter(({ footnotes }) => footnotes)
      .flatMap(slide =>
        release.findFootnoteNumbers([...slide.title, ...release.getSlideBlocks(slide), ...slide.footnotes!]),
      ),
  )

  for (const [{ data }, own] of groupByBlock(leaves)) {
    const isLost = !own.some(isOnVisibleSlide) && own.some(leaf => isOnHiddenSlide(leaf) || isOnHiddenLines(leaf))
    if (!isLost || shownFootnotes.has(data?.footnote ?? 0)) continue

    if (target === 'deck' || data?.private) for (const leaf of own) trimmed.set(leaf, [])
  }
}

/** A footnote was dropped with the lines of its marks, even if a visible slide had one of them. */
function removeOrphanedFootnotes(leaves: Leaf[], { article, hiddenLines }: ReleasedLayout, { trimmed }: Removal): void {
  const { filterBlocks } = release.createPublicFilter(article, hiddenLines)

  for (const [block, own] of groupByBlock(leaves.filter(leaf => leaf.block.data?.footnote))) {
    if (filterBlocks([block]).length === 0) for (const leaf of own) trimmed.set(leaf, [])
  }
}

function groupByHeading(leaves: Leaf[]): HeadingGroup[] {
  const groups: HeadingGroup[] = []
  for (const leaf of leaves) {
    if (leaf.block.type === 'heading') groups.push({ heading: leaf, leaves: [] })
    else if (!leaf.block.data?.footnote || leaf.block.data.isUnreferenced) groups.at(-1)?.leaves.push(leaf)
  }
  return groups
}

/** The first heading has no section of its own if it is the title. */
function listSections({ article }: ReleasedLayout): Section[] {
  return release.splitIntoSections(article).sections.filter(({ level }) => level > 0)
}

function removeEmptiedHeadings(leaves: Leaf[], layout: ReleasedLayout, { target, trimmed }: Removal): void {
  const groups = groupByHeading(leaves)
  const sections = listSections(layout)
  const slides = target === 'deck' ? layout.finalSlides : []
  const shownIds = new Set(slides.flatMap(({ id, mergedIds = [] }) => [id.split('/')[0], ...mergedIds]))
  const isRemoved = (leaf: Leaf) => trimmed.get(leaf)?.length === 0

  for (const [index, { heading, leaves }] of groups.slice(groups.length - sections.length).entries()) {
    const { id, hasChildren } = sections[index]!
    const isTouched = leaves.some(isRemoved) || layout.hiddenLines.some(lines => overlaps(lines, heading))
    const isEmptied = leaves.every(leaf => isRemoved(leaf) || (target === 'text' && leaf.block.data?.private))

    if (isTouched && isEmptied && !hasChildren && !shownIds.has(id)) trimmed.set(heading, [])
  }
}

/** Finds the headings around hidden slides that have no visible slide of their own. */
export function findHeadingsWithoutSlide(layout: ReleasedLayout): LineId[] {
  const { article, parts, hiddenLines, finalSlides } = layout
  const sections = listSections(layout)
  const findEnd = (next: Section | undefined) => (next?.firstLine ?? Infinity) - 1

  return sections.flatMap(({ firstLine: first, level }, index) => {
    const chapter = { first, last: findEnd(sections.slice(index + 1).find(next => next.level <= level)) }
    const firstPart = { first, last: findEnd(parts.find(({ firstLine }) => firstLine > first)) }
    const hasSlide = finalSlides.some(slide => !release.isBoundary(slide) && overlaps(slide.source, firstPart))

    return !hasSlide && hiddenLines.some(lines => overlaps(lines, chapter)) ? [getLineId(article, first)] : []
  })
}

/** Lists the lines of hidden slides and sections. A later release may find content on those where 0.9.0 had none. */
function listClosedLines(leaves: Leaf[], { article, hiddenLines }: ReleasedLayout, { trimmed }: Removal): Lines[] {
  const headings = leaves.filter(({ block }) => block.type === 'heading')
  const sections = headings.flatMap((heading, index) => {
    const last = (headings[index + 1]?.first ?? article.lines + 1) - 1
    return trimmed.has(heading) ? [{ first: heading.first, last }] : []
  })

  return [...hiddenLines, ...sections]
}

/** `trimmedLines` are those of the leaves that lose text. */
export function findHiddenContent(
  layout: ReleasedLayout,
  target: HidingTarget,
): Omit<HiddenLines, 'directives'> & { trimmedLines: LineId[] } {
  const { article } = layout
  const leaves = listSourceLeaves(article.tree.children, article)
  const body = leaves.filter(({ block }) => block.type !== 'heading')
  const publicLeaves = body.filter(({ block }) => !block.data?.private)

  const removal: Removal = { target, trimmed: findPublicRanges(publicLeaves, layout, target) }
  removeBlocksInNotes(body, layout, removal)
  removeOrphanedFootnotes(publicLeaves, layout, removal)
  removeEmptiedHeadings(leaves, layout, removal)

  const listIds = (ranges: Lines[]) => ranges.flatMap(lines => listLineIds(article, lines))
  const trimmedLines = listIds([...removal.trimmed.keys()])
  const content = new Set([...trimmedLines, ...listIds(listClosedLines(leaves, layout, removal))])
  const excerpts = [...indexLeaves(leaves, article)].flatMap(([leaf, id]) => {
    if (!listLineIds(article, leaf).some(line => content.has(line))) return []

    const { length } = getExcerptText(leaf.node)
    const ranges = removal.trimmed.get(leaf) ?? [{ start: 0, end: length }]
    return ranges.length > 0 ? [{ ...id, length, ranges }] : []
  })

  return { content: [...content], excerpts, trimmedLines }
}
