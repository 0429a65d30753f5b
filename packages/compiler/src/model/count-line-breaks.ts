import type { Nodes } from 'mdast'
import { findNodes } from './tree.ts'

/** Counts the line breaks that inline content has in its source. */
export function countLineBreaks(nodes: Nodes[]): number {
  const text = findNodes(nodes, 'text').map(({ value }) => value)
  const inFormulas = findNodes(nodes, 'inlineMath').reduce((sum, { data }) => sum + (data.lineBreaks ?? 0), 0)

  return text.join('').split('\n').length - 1 + findNodes(nodes, 'break').length + inFormulas
}
