import type { Nodes, RootContent } from 'mdast'
import type { Article } from '../model/article.ts'
import { findNodes } from '../model/tree.ts'

/** Drops private blocks, and the footnotes that only they refer to. */
export type PublicFilter = (blocks: RootContent[]) => RootContent[]

function removePrivateBlocks(blocks: RootContent[]): RootContent[] {
  return blocks.filter(({ data }) => !data?.private)
}

/** For the outputs that show a normalized article's text rather than its slides. */
export function createPublicFilter({ tree }: Pick<Article, 'tree'>): PublicFilter {
  const body = tree.children.filter(({ data }) => !data?.footnote)
  const orphans = findOrphanedFootnotes(tree.children, removePrivateBlocks(body))

  return blocks => removePrivateBlocks(blocks.filter(({ data }) => !orphans.has(data?.footnote ?? 0)))
}

export function listPublicBlocks(article: Pick<Article, 'tree'>): RootContent[] {
  return createPublicFilter(article)(article.tree.children)
}

/** Unlike other notes, answers are in the reading view. */
export function listAnswers({ directives }: Pick<Article, 'directives'>): RootContent[] {
  return directives.flatMap(({ notes = [] }) => notes.filter(({ data }) => data?.answer))
}

/** Returns the numbers of the footnotes that only private text refers to. */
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
