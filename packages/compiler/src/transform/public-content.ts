import type { Nodes, RootContent } from 'mdast'
import type { Article } from '../model/article.ts'
import type { Slide } from '../model/slide.ts'
import { getEndLine, getStartLine } from '../model/nodes.ts'
import { findNodes, rewriteTree } from '../model/tree.ts'

const CONTAINER_TYPES = new Set(['list', 'listItem', 'blockquote'])

/** Selects the public content of an article, for the outputs that show its text rather than its slides. */
export interface PublicFilter {
  /** Drops private blocks, and the items, rows and lines of code that are on hidden slides. */
  filterBlocks: (blocks: RootContent[]) => RootContent[]
  /** Whether a heading, a directive or an answer is on a slide that isn't hidden. */
  isVisible: (line: number) => boolean
}

/**
 * @param article the normalized article
 * @param hiddenSlides line ranges of the slides with `slide: this, hide`, which only the slide layout can determine
 */
export function createPublicFilter(article: Article, hiddenSlides: Slide['source'][]): PublicFilter {
  const isHidden = (from: number, to = from) => hiddenSlides.some(({ first, last }) => from >= first && to <= last)
  const isOnHiddenSlide = (node: Nodes) => isHidden(getStartLine(node, article), getEndLine(node, article))

  function trimBlock(node: Nodes): Nodes | Nodes[] | undefined {
    if (node.data?.private || isOnHiddenSlide(node)) return []
    if (hiddenSlides.length === 0) return node

    if (node.type === 'code') {
      const start = getStartLine(node, article) + 1
      const lines = node.value.split('\n').filter((_, index) => !isHidden(start + index))
      return { ...node, value: lines.join('\n') }
    }
    if (node.type === 'table')
      return { ...node, children: node.children.filter((row, index) => index === 0 || !isOnHiddenSlide(row)) }

    return CONTAINER_TYPES.has(node.type) ? undefined : node
  }
  const trim = (blocks: RootContent[]) => rewriteTree(blocks, { enter: trimBlock })

  const body = article.tree.children.filter(({ data }) => !data?.footnote)
  const orphans = findOrphanedFootnotes(article.tree.children, trim(body))

  return {
    filterBlocks: blocks => trim(blocks.filter(({ data }) => !orphans.has(data?.footnote ?? 0))),
    isVisible(line) {
      const owner = hiddenSlides.length > 0 && body.findLast(block => getStartLine(block, article) <= line)
      return !owner || !isOnHiddenSlide(owner)
    },
  }
}

/** Returns the numbers of the footnotes that only hidden text refers to. */
function findOrphanedFootnotes(blocks: RootContent[], publicBody: RootContent[]): Set<number> {
  const footnotes = blocks.filter(({ data }) => data?.footnote)
  if (footnotes.length === 0) return new Set()

  const used = new Set(findFootnoteNumbers(publicBody))
  // A footnote follows the block that refers to it, so one pass also reaches footnotes of footnotes.
  for (const block of footnotes) {
    if (used.has(block.data?.footnote ?? 0)) findFootnoteNumbers(block).forEach(number => used.add(number))
  }

  return new Set(findFootnoteNumbers(blocks).filter(number => !used.has(number)))
}

export function findFootnoteNumbers(tree: Nodes | Nodes[]): number[] {
  return findNodes(tree, 'footnoteReference').map(({ label }) => Number(label))
}

/** Lists the outermost nodes of a type, outside private blocks. */
export function findPublicNodes<T extends Nodes['type']>(tree: Nodes, type: T): (Nodes & { type: T })[] {
  const found = findNodes(tree, type, node => node.type === type || node.data?.private)
  return found.filter(({ data }) => !data?.private)
}
