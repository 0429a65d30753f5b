import type { Html, Nodes, RootContent } from 'mdast'
import { isParent } from '../../model/tree.ts'
import { parseDirective } from '../directives/parse-directive.ts'
import { flagPrivate } from './source-block.ts'

const RE_DIRECTIVE = /<!--\s*slide:([\s\S]*?)-->/g

interface Parts {
  /** Empty if nothing comes before the directive. */
  before: Nodes[]
  after: Nodes
}

/** Splits a block at a `slide: skip` inside it, so that every block is entirely public or entirely private. */
export function splitAtSkip(block: RootContent): RootContent[] {
  if (block.type === 'heading') return [block]

  const parts = splitNode(block)
  return parts ? ([...parts.before, parts.after] as RootContent[]) : [block]
}

/** Returns undefined if the node has no `slide: skip`. The directive ends up in the second part. */
function splitNode(node: Nodes): Parts | undefined {
  if (node.type === 'html') return splitHtml(node)
  if (!isParent(node)) return undefined

  const children: Nodes[] = node.children
  for (const [index, child] of children.entries()) {
    const parts = splitNode(child)
    if (!parts) continue

    const before = [...children.slice(0, index), ...parts.before]
    return splitParent(node, before, [parts.after, ...children.slice(index + 1)])
  }
  return undefined
}

/** The directive counts inside another comment too. */
function splitHtml(node: Html): Parts | undefined {
  const directives = [...node.value.matchAll(RE_DIRECTIVE)]
  const skip = directives.find(([, options = '']) => parseDirective(options).directive.skip)
  if (!skip) return undefined

  const before = skip.index > 0 ? [{ ...node, value: node.value.slice(0, skip.index) }] : []
  return { before, after: { ...node, value: node.value.slice(skip.index) } }
}

function splitParent(node: Nodes, before: Nodes[], after: Nodes[]): Parts {
  // Half a table has no header, so all of it becomes private.
  if (node.type === 'table') return { before: [], after: node }

  // A label has only one definition, so a footnote stays whole, with its private blocks flagged.
  if (node.type === 'footnoteDefinition') {
    const flagged = (after as RootContent[]).map(flagPrivate)
    return { before: [], after: { ...node, children: [...before, ...flagged] } as Nodes }
  }

  const start = after[0]?.position?.start
  const position = node.position && start && { start, end: node.position.end }
  return {
    before: before.length > 0 ? [{ ...node, children: before } as Nodes] : [],
    after: { ...node, position, children: after } as Nodes,
  }
}
