import type { Nodes, RootContent } from 'mdast'
import { LINE_JOINER, RE_LINE_JOINERS } from '../../model/sentinel-characters.ts'
import { isParent, rewriteTree } from '../../model/tree.ts'

function startsWithPlaceholder(node: Nodes | undefined): boolean {
  if (node && isParent(node)) return startsWithPlaceholder(node.children[0])
  return node?.type === 'text' && node.value.startsWith(LINE_JOINER)
}

/** Stands for a hidden line of a table. */
function isPlaceholderRow(node: Nodes): boolean {
  if (node.type !== 'tableRow') return false
  const [first, ...rest] = node.children.flatMap(({ children }) => children)
  return first?.type === 'text' && first.value === LINE_JOINER && rest.length === 0
}

/** Strips placeholders from every string field, since they may be in code, tags and image names too. */
function stripPlaceholders(node: Nodes): Nodes {
  const entries = Object.entries(node).map(([key, value]: [string, unknown]) => [
    key,
    typeof value === 'string' ? value.replace(RE_LINE_JOINERS, '') : value,
  ])
  return Object.fromEntries(entries) as Nodes
}

/** Removes the placeholders that the PDF dialect and hidden text leave to preserve line numbers. */
export function removeLinePlaceholders(blocks: RootContent[]): RootContent[] {
  const unwrapped = blocks.flatMap((block): RootContent[] =>
    block.type === 'list' && startsWithPlaceholder(block)
      ? block.children.flatMap(({ children }) => children)
      : [block],
  )
  return rewriteTree(unwrapped, { enter: node => (isPlaceholderRow(node) ? [] : undefined), exit: stripPlaceholders })
}
