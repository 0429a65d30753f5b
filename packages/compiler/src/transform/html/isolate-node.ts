/**
 * `toMdast` merges adjacent nodes of one type, whatever their data, which would turn x₁² into x₁₂. A node has no
 * neighbours inside a wrapper. That is a link reference: phrasing content that `toMdast` neither creates nor merges.
 */
import type { LinkReference, Nodes, PhrasingContent } from 'mdast'

export function isolateNode(node: PhrasingContent): LinkReference {
  return { type: 'linkReference', identifier: '', referenceType: 'full', children: [node] }
}

export function unwrapIsolatedNode(node: Nodes): Nodes[] | undefined {
  return node.type === 'linkReference' ? node.children : undefined
}
