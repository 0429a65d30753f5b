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
