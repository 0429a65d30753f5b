import type { RootContent } from 'mdast'
import type { SourceBlock } from './source-block.ts'

const RE_HEADING_TAG = /(<\/?)h[1-6](?=[\s>])/gi

/** Keeps a block from starting a section or a slide, and drops its directives. */
export function flattenBlock(block: SourceBlock): SourceBlock {
  return { ...block, nodes: block.nodes.map(demoteHeading), directives: [], slideDirectives: [] }
}

function demoteHeading(node: RootContent): RootContent {
  if (node.type === 'html') return { ...node, value: node.value.replaceAll(RE_HEADING_TAG, '$1p') }
  if (node.type !== 'heading') return node

  const { children, position, data } = node
  return { type: 'paragraph', children: [{ type: 'strong', children }], position, data }
}
