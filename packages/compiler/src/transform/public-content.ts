import type { Nodes, RootContent } from 'mdast'
import type { Article } from '../model/article.ts'
import type { Slide } from '../model/slide.ts'
import { getEndLine, getStartLine } from '../model/nodes.ts'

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

  function trim<T extends Nodes>(node: T): T[] {
    if (node.data?.private || isOnHiddenSlide(node)) return []
    if (hiddenSlides.length === 0) return [node]
    if (node.type === 'code') {
      const start = getStartLine(node, article) + 1
      return [
        {
          ...node,
          value: node.value
            .split('\n')
            .filter((_, index) => !isHidden(start + index))
            .join('\n'),
        },
      ]
    }
    if (node.type === 'table')
      return [{ ...node, children: node.children.filter((row, index) => index === 0 || !isOnHiddenSlide(row)) }]
    if (node.type === 'list' || node.type === 'listItem' || node.type === 'blockquote')
      return [{ ...node, children: (node.children as Nodes[]).flatMap(trim) }]
    return [node]
  }

  const { children } = article.tree
  const body = children.filter(({ data }) => !data?.footnote)
  const referenced = new Set(children.flatMap(findFootnoteNumbers))
  const used = new Set(body.flatMap(trim).flatMap(findFootnoteNumbers))
  // A footnote follows the block that refers to it, so one pass also reaches footnotes of footnotes.
  for (const block of children.filter(({ data }) => data?.footnote)) {
    if (used.has(block.data?.footnote ?? 0)) findFootnoteNumbers(block).forEach(number => used.add(number))
  }
  const isOrphan = ({ data }: RootContent) => referenced.has(data?.footnote ?? 0) && !used.has(data?.footnote ?? 0)

  return {
    filterBlocks: blocks => blocks.filter(block => !isOrphan(block)).flatMap(trim),
    isVisible(line) {
      const owner = hiddenSlides.length > 0 && body.findLast(block => getStartLine(block, article) <= line)
      return !owner || !isOnHiddenSlide(owner)
    },
  }
}

export function findFootnoteNumbers(node: Nodes): number[] {
  if (node.type === 'footnoteReference') return [Number(node.label)]
  return 'children' in node ? (node.children as Nodes[]).flatMap(findFootnoteNumbers) : []
}
