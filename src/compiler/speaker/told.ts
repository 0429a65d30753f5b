import type { Nodes, Root, RootContent } from 'mdast'
import type { Point } from 'unist'
import { resolveReferences } from '../references.ts'
import { placeAt, text } from '../tree.ts'

/** The blocks of a note, as a `note:` comment at that place would give them. */
export function toldAt(tree: Root, start: Point): RootContent[] {
  const { children } = resolveReferences({ tree: { ...tree, children: tree.children.map(inWords) } }).tree
  const told = (block: RootContent) => ({ ...block, data: { ...block.data, told: true } }) as RootContent
  return placeAt(children, { start, end: start }).map(told)
}

/** A note's pictures and diagrams are words: their files would lie in the site. Its headings are bold words. */
function inWords<T extends Nodes>(node: T): T {
  if (node.type === 'image' || node.type === 'imageReference')
    return text(node.alt ?? '') as Nodes as T
  if (node.type === 'code')
    return { ...node, lang: null }
  if (node.type === 'heading') {
    const bold = { type: 'strong', children: node.children.map(inWords) } as const
    const children = node.children.length > 0 ? [bold] : []
    return { type: 'paragraph', children, position: node.position } as Nodes as T
  }
  return 'children' in node ? { ...node, children: (node.children as Nodes[]).map(inWords) } : node
}

/** Puts notes between the blocks beside which they stood. */
export function withTold(shown: RootContent[], told: RootContent[]): RootContent[] {
  const placeOf = ({ position }: RootContent) => position?.start.offset ?? -1
  const left = [...told]
  const blocks = shown.flatMap((block) => {
    const next = left.findIndex(note => placeOf(note) >= placeOf(block))
    return [...left.splice(0, next < 0 ? left.length : next), block]
  })
  return [...blocks, ...left]
}
