import type { Nodes, RootContent } from 'mdast'
import { findFootnoteReferences } from '../resolve-references.ts'

/** Removes the footnotes that only removed content refers to, directly or through other footnotes. */
export function removeOrphanedFootnotes(blocks: RootContent[], removedReferences: string[]): RootContent[] {
  if (removedReferences.length === 0) return blocks
  const references = new Map(
    findDefinitions(blocks).flatMap(definition =>
      definition.type === 'footnoteDefinition'
        ? [[definition.identifier, findFootnoteReferences(definition)] as const]
        : [],
    ),
  )
  const follow = (labels: string[]) => {
    const reached = new Set(labels)
    for (const label of reached) references.get(label)?.forEach(next => reached.add(next))
    return reached
  }
  const candidates = follow(removedReferences)
  const used = follow(removeFootnotes(blocks, label => candidates.has(label)).flatMap(findFootnoteReferences))
  return removeFootnotes(blocks, label => candidates.has(label) && !used.has(label))
}

/** Finds link and footnote definitions at any depth. */
export function findDefinitions(nodes: Nodes[]): RootContent[] {
  return nodes.flatMap(node => {
    if (node.type === 'definition' || node.type === 'footnoteDefinition') return [node]
    return 'children' in node ? findDefinitions(node.children) : []
  })
}

function removeFootnotes<T extends Nodes>(nodes: T[], shouldRemove: (label: string) => boolean): T[] {
  return nodes
    .filter(node => node.type !== 'footnoteDefinition' || !shouldRemove(node.identifier))
    .map(node =>
      'children' in node ? { ...node, children: removeFootnotes<Nodes>(node.children, shouldRemove) } : node,
    )
}
