import type { Nodes, RootContent } from 'mdast'
import { isParent } from '../../model/tree.ts'
import { parseDirective } from '../directives/parse-directive.ts'
import { flagPrivate } from './source-block.ts'

/** Returns the offset of the first `slide: skip` directive in HTML, or -1. It counts inside another comment too. */
function findSkipDirective(html: string): number {
  const directives = [...html.matchAll(/<!--\s*slide:([\s\S]*?)-->/g)]
  return directives.find(([, options = '']) => parseDirective(options).directive.skip)?.index ?? -1
}

/**
 * Splits a block at a `slide: skip` inside it, so that every block is entirely public or entirely private. The
 * directive ends up in the second part. A table isn't split: all of it becomes private. A footnote stays whole
 * too, with its private blocks flagged.
 */
export function splitAtSkip(block: RootContent): RootContent[] {
  const parts = block.type === 'heading' ? undefined : split(block)
  return parts ? ([...parts.before, parts.after] as RootContent[]) : [block]
}

function split(node: Nodes): { before: Nodes[]; after: Nodes } | undefined {
  if (node.type === 'html') {
    const index = findSkipDirective(node.value)
    if (index < 0) return undefined
    const before = index > 0 ? [{ ...node, value: node.value.slice(0, index) }] : []
    return { before, after: { ...node, value: node.value.slice(index) } }
  }
  if (!isParent(node)) return undefined

  const children: Nodes[] = node.children
  for (const [index, child] of children.entries()) {
    const parts = split(child)
    if (!parts) continue
    if (node.type === 'table') return { before: [], after: node }
    const before = [...children.slice(0, index), ...parts.before]
    const after = [parts.after, ...children.slice(index + 1)]
    if (node.type === 'footnoteDefinition') {
      const flagged = (after as RootContent[]).map(flagPrivate)
      return { before: [], after: { ...node, children: [...before, ...flagged] } as Nodes }
    }

    const start = parts.after.position?.start
    const position = node.position && start && { start, end: node.position.end }
    return {
      before: before.length > 0 ? [{ ...node, children: before } as Nodes] : [],
      after: { ...node, position, children: after } as Nodes,
    }
  }
  return undefined
}
