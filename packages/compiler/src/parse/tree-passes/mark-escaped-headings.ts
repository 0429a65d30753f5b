import type { Heading, Root, RootContent } from 'mdast'
import { withData } from '../../model/nodes.ts'
import { findNodes } from '../../model/tree.ts'
import { parseMarkdown } from '../markdown/parse.ts'

/**
 * Marks the headings that have placeholders, so that `keepHeadingIds` can give them their released IDs. `markdown` is
 * the tree's source before they were escaped.
 */
export function markEscapedHeadings(tree: Root, markdown: string): Root {
  const headings = parseMarkdown(markdown).children.filter(block => block.type === 'heading')
  const originals = new Map(headings.map(heading => [heading.position?.start.line, heading]))

  const children = tree.children.map((block): RootContent => {
    const original = originals.get(block.position?.start.line)
    if (block.type !== 'heading' || !original || countTags(original) === countTags(block)) return block
    return withData(block, { unescaped: original.children })
  })
  return { ...tree, children }
}

function countTags(heading: Heading): number {
  return findNodes(heading, 'html').length
}
