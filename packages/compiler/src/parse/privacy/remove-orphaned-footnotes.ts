import type { Definition, FootnoteDefinition, Root, RootContent } from 'mdast'
import type { BodyContext } from '../context.ts'
import { SKIP, visit } from 'unist-util-visit'
import { rewriteTree } from '../../model/tree.ts'
import { findFootnoteReferences } from '../resolve-references.ts'

export function removePrivateFootnotes(blocks: RootContent[], { classified }: BodyContext): RootContent[] {
  return removeOrphanedFootnotes(blocks, classified.privateFootnotes)
}

/** Removes the footnotes that only removed content refers to, directly or through other footnotes. */
export function removeOrphanedFootnotes(blocks: RootContent[], removedReferences: string[]): RootContent[] {
  if (removedReferences.length === 0) return blocks

  const footnotes = findDefinitions(blocks).filter(({ type }) => type === 'footnoteDefinition')
  const references = new Map(footnotes.map(footnote => [footnote.identifier, findFootnoteReferences(footnote)]))
  const candidates = followReferences(removedReferences, references)

  // A candidate stays if the rest of the text needs it too.
  const rest = removeFootnotes(blocks, label => candidates.has(label))
  const used = followReferences(rest.flatMap(findFootnoteReferences), references)
  return removeFootnotes(blocks, label => candidates.has(label) && !used.has(label))
}

/** Returns the labels, and all that their footnotes lead to. */
function followReferences(labels: string[], references: Map<string, string[]>): Set<string> {
  const reached = new Set(labels)
  // The loop also visits the labels that it adds.
  for (const label of reached) {
    for (const next of references.get(label) ?? []) reached.add(next)
  }
  return reached
}

/** Finds link and footnote definitions at any depth, apart from those inside a footnote. */
export function findDefinitions(nodes: RootContent[]): (Definition | FootnoteDefinition)[] {
  const definitions: (Definition | FootnoteDefinition)[] = []
  visit({ type: 'root', children: nodes } as Root, node => {
    if (node.type !== 'definition' && node.type !== 'footnoteDefinition') return undefined
    definitions.push(node)
    return SKIP
  })
  return definitions
}

function removeFootnotes(blocks: RootContent[], shouldRemove: (label: string) => boolean): RootContent[] {
  return rewriteTree(blocks, {
    enter: node => (node.type === 'footnoteDefinition' && shouldRemove(node.identifier) ? [] : undefined),
  })
}
