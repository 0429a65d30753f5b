import type { Nodes } from 'mdast'
import type { Part } from './split-into-parts.ts'
import { rewriteTree } from '../../model/tree.ts'

/** Points a part's `#id` links to the new IDs of renamed sections. */
export function renameLinks(part: Part, renamed: ReadonlyMap<string, string>): Part {
  function exit(node: Nodes): Nodes | undefined {
    if (node.type !== 'link' || !node.url.startsWith('#')) return undefined

    const id = renamed.get(node.url.slice(1))
    return id === undefined ? undefined : { ...node, url: `#${id}` }
  }

  const directives = part.directives.map(directive =>
    directive.notes ? { ...directive, notes: rewriteTree(directive.notes, { exit }) } : directive,
  )
  return { ...part, blocks: rewriteTree(part.blocks, { exit }), directives }
}
