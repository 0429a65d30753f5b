import type { Nodes, RootContent } from 'mdast'
import type { Article } from '../model/article.ts'
import type { HiddenParts, HidingTarget, LeafId, PublicExcerpt } from '../model/hidden-parts.ts'
import type { Leaf } from './leaves.ts'
import type { TrimmedLeaves } from './trim-blocks.ts'
import { pinHeadingIds } from '../model/headings.ts'
import { getStartLine, withData } from '../model/nodes.ts'
import { findFootnoteNumbers } from '../transform/public-content.ts'
import { assertPublicSceneFiles } from './assert-public-scene-files.ts'
import { findUnreadFiles } from './find-unread-files.ts'
import { hideSkippedHtml } from './hide-skipped-html.ts'
import { getLineId, indexLeaves, listLineIds, listSourceLeaves } from './leaves.ts'
import { removeHiddenDirectives } from './remove-hidden-directives.ts'
import { keepTitle, removeDeadLinks } from './removed-headings.ts'
import { reportHiddenLines, reportUnmatched } from './report-hidden-lines.ts'
import { measureLeaf, trimBlocks } from './trim-blocks.ts'

function toKey({ line, index }: LeafId): string {
  return `${line}/${index}`
}

/** Anything on a hidden line is hidden, unless it still is what the excerpt describes. */
function findTrimmedLeaves(leaves: Leaf[], article: Article, parts: HiddenParts, target: HidingTarget): TrimmedLeaves {
  const hidden = parts[target]
  const content = new Set(hidden.content)
  const excerpts = new Map(hidden.excerpts.map(excerpt => [toKey(excerpt), excerpt]))
  const trimmed = new Map<Nodes, PublicExcerpt['ranges']>()

  for (const [leaf, id] of indexLeaves(leaves, article)) {
    if (!listLineIds(article, leaf).some(line => content.has(line))) continue

    const length = measureLeaf(leaf.node)
    const excerpt = excerpts.get(toKey(id))
    const ranges = excerpt?.length === length ? excerpt.ranges : []
    if (!ranges.some(({ start, end }) => end - start === length)) trimmed.set(leaf.node, ranges)
  }
  for (const { node } of findUnreadFiles(leaves, article, parts)) trimmed.set(node, [])

  return trimmed
}

/** Returns the blocks that lose their start, and those that lose their end. */
function findCutBlocks(leaves: Leaf[], trimmed: TrimmedLeaves): Record<'atStart' | 'atEnd', Set<RootContent>> {
  const cut = { atStart: new Set<RootContent>(), atEnd: new Set<RootContent>() }

  for (const [index, { node, block }] of leaves.entries()) {
    const ranges = trimmed.get(node)
    if (!ranges) continue

    if (leaves[index - 1]?.block !== block && ranges[0]?.start !== 0) cut.atStart.add(block)
    if (leaves[index + 1]?.block !== block && ranges.at(-1)?.end !== measureLeaf(node)) cut.atEnd.add(block)
  }

  return cut
}

/** The text on both sides of a hidden slide was on different slides, and stays there. */
function removeContent(article: Article, leaves: Leaf[], trimmed: TrimmedLeaves): RootContent[] {
  const touched = new Set(leaves.filter(({ node }) => trimmed.has(node)).map(({ block }) => block))
  const { atStart, atEnd } = findCutBlocks(leaves, trimmed)
  let followsGap = false

  return article.tree.children.flatMap(block => {
    const remaining = touched.has(block) ? trimBlocks([block], trimmed) : [block]
    if (block.data?.footnote) return remaining

    const startsSlide = block.type !== 'heading' && (followsGap || atStart.has(block))
    followsGap = atEnd.has(block)
    return remaining.map((part, index) => (index > 0 || startsSlide ? withData(part, { follows: 'break' }) : part))
  })
}

function markHeadingsWithoutSlide(blocks: RootContent[], article: Article, parts: HiddenParts): RootContent[] {
  const lines = new Set(parts.headingsWithoutSlide)

  return blocks.map(block =>
    block.type === 'heading' && lines.has(getLineId(article, getStartLine(block, article)))
      ? withData(block, { hasNoSlide: true })
      : block,
  )
}

/** Puts each footnote after the first remaining block that refers to it, and drops it if there is none. */
function placeFootnotes(blocks: RootContent[]): RootContent[] {
  const isFootnote = ({ data }: RootContent) => data?.footnote !== undefined && !data.isUnreferenced
  const unplaced = new Set(blocks.filter(isFootnote))

  function appendFootnotes(block: RootContent): RootContent[] {
    const numbers = findFootnoteNumbers(block)
    const own = numbers.length > 0 ? [...unplaced].filter(({ data }) => numbers.includes(data!.footnote!)) : []
    for (const footnote of own) unplaced.delete(footnote)

    return [block, ...own.flatMap(appendFootnotes)]
  }

  return blocks.filter(block => !isFootnote(block)).flatMap(appendFootnotes)
}

/**
 * Removes what `slide: this, hide` hides, and the directive itself.
 * @throws {ArticleError} if a scene that stays reads a hidden code block
 */
export function removeHiddenParts(whole: Article, released: HiddenParts | undefined, target: HidingTarget): Article {
  if (!released) return whole

  const parts = hideSkippedHtml(released, whole)
  const article = pinHeadingIds(whole)
  const leaves = listSourceLeaves(article.tree.children, article)
  const trimmed = findTrimmedLeaves(leaves, article, parts, target)
  const blocks = markHeadingsWithoutSlide(removeContent(article, leaves, trimmed), article, parts)
  const { removed, ...directives } = removeHiddenDirectives(article, trimmed, parts, target)

  assertPublicSceneFiles({ ...article, ...directives }, trimmed)
  reportUnmatched(article, parts)
  if (target === 'deck') {
    const text = findTrimmedLeaves(leaves, article, parts, 'text')
    const removedFromText = new Set(removeHiddenDirectives(article, text, parts, 'text').removed)
    const hidden = removed.filter(directive => removedFromText.has(directive))
    reportHiddenLines(article, { leaves, deck: trimmed, text, directives: hidden }, parts)
  }

  const remaining = { ...article, ...directives, tree: { ...article.tree, children: placeFootnotes(blocks) } }
  return removeDeadLinks(article, keepTitle(article, remaining), target)
}
