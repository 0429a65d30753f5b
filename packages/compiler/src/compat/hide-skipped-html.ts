/**
 * 0.9.0 looked past HTML for the content below a `slide: this, hide`, and so could hide a neighbouring slide instead. That
 * slide stays hidden, and the HTML is hidden too.
 */
import type { Article } from '../model/article.ts'
import type { HiddenLines, HiddenParts } from '../model/hidden-parts.ts'
import type { Leaf, Lines } from './leaves.ts'
import { overlaps } from '../model/slide.ts'
import { createLineLookup } from '../text/line-lookup.ts'
import { getLineId, indexLeaves, listLineIds, listSourceLeaves } from './leaves.ts'
import { measureLeaf } from './trim-blocks.ts'

function listBodyLeaves(article: Article): Leaf[] {
  return listSourceLeaves(article.tree.children, article).filter(({ block }) => !block.data?.footnote)
}

function findUntouchedLeaves(leaves: Leaf[], article: Article, { content, excerpts }: HiddenLines): Set<Leaf> {
  const hiddenLines = new Set(content)
  const kept = new Set(
    excerpts
      .filter(({ ranges, length }) => ranges.some(({ start, end }) => end - start === length))
      .map(({ line, index, length }) => `${line}/${index}/${length}`),
  )

  const untouched = new Set<Leaf>()
  for (const [leaf, { line, index }] of indexLeaves(leaves, article)) {
    const isOnHiddenLine = listLineIds(article, leaf).some(id => hiddenLines.has(id))
    if (!isOnHiddenLine || kept.has(`${line}/${index}/${measureLeaf(leaf.node)}`)) untouched.add(leaf)
  }
  return untouched
}

/** Returns the lines of the HTML that each directive missed. */
function findMissedLines(leaves: Leaf[], article: Article, parts: HiddenParts): Lines[] {
  const lineAt = createLineLookup(article.text)
  const untouched = findUntouchedLeaves(leaves, article, parts.deck)

  return article.slideDirectives.flatMap(({ offset, htmlBelow, nthSlide = 1 }) => {
    if (!htmlBelow) return []

    const first = lineAt(offset + htmlBelow.start) + article.bodyLine
    const last = lineAt(offset + htmlBelow.end - 1) + article.bodyLine
    const below = leaves.filter(leaf => overlaps(leaf, { first, last }))
    const start = below.find(({ block }) => block.type !== 'heading')
    if (!start) return []

    const nextHeading = below.find(leaf => leaf.block.type === 'heading' && leaf.first > start.last)
    const lines = { first: start.first, last: nextHeading ? nextHeading.first - 1 : last }

    // `this 2` is meant to leave the start public.
    const targets = nthSlide > 1 ? below.filter(leaf => overlaps(leaf, lines)) : [start]
    return targets.every(leaf => untouched.has(leaf)) ? lines : []
  })
}

/** Returns the sections, without subsections, of which only the heading would be left. */
function findEmptiedSections(leaves: Leaf[], article: Article, missed: Lines[], { text }: HiddenParts): Lines[] {
  const untouched = findUntouchedLeaves(leaves, article, text)
  const headings = leaves.flatMap(({ block, first }) => (block.type === 'heading' ? { first, depth: block.depth } : []))

  return headings.flatMap(({ first, depth }, index) => {
    const next = headings[index + 1]
    const section = { first, last: (next?.first ?? article.lines + 1) - 1 }
    if ((next && next.depth > depth) || !missed.some(lines => overlaps(lines, section))) return []

    const content = leaves.filter(leaf => leaf.block.type !== 'heading' && overlaps(leaf, section))
    const isHidden = (leaf: Leaf) => !untouched.has(leaf) || missed.some(lines => overlaps(lines, leaf))
    const hasExcerpt = listLineIds(article, section).some(id => text.excerpts.some(({ line }) => line === id))
    return content.every(isHidden) && !hasExcerpt ? section : []
  })
}

export function hideSkippedHtml(parts: HiddenParts, article: Article): HiddenParts {
  if (!article.slideDirectives.some(({ htmlBelow }) => htmlBelow)) return parts

  const leaves = listBodyLeaves(article)
  const missed = findMissedLines(leaves, article, parts)
  const ranges = [...missed, ...findEmptiedSections(leaves, article, missed, parts)]
  const lineIds = new Set(ranges.flatMap(lines => listLineIds(article, lines)))
  const noteIds = article.directives.filter(({ notes }) => notes).map(({ line }) => getLineId(article, line))

  const addLines = ({ content, excerpts, directives }: HiddenLines): HiddenLines => ({
    content: [...content, ...lineIds],
    excerpts: excerpts.filter(({ line }) => !lineIds.has(line)),
    directives: [...directives, ...noteIds.filter(id => lineIds.has(id))],
  })
  return { ...parts, deck: addLines(parts.deck), text: addLines(parts.text) }
}
