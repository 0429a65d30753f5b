import type { VNode } from 'vue'
import { cloneVNode, isVNode } from 'vue'

/** How a paragraph begins that says whose words these are. The compiler measures by the same rule. */
export const RE_BY = /^\s*(?:[—–―]|--?)\s*(?=\p{L})/u

function textOf(node: unknown): string {
  if (Array.isArray(node))
    return node.map(textOf).join('')
  return isVNode(node) ? textOf(node.children) : typeof node === 'string' ? node : ''
}

/**
 * Sets who said something apart from what was said; anything but a quotation of two paragraphs or more stays as it is.
 */
export function withSource(node: VNode): VNode {
  const paragraphs = Array.isArray(node.children) ? node.children.filter(isVNode) : []
  const last = paragraphs.at(-1)
  if (node.type !== 'blockquote' || paragraphs.length < 2 || !last || !RE_BY.test(textOf(last)))
    return node
  const copy = cloneVNode(node)
  copy.children = [...paragraphs.slice(0, -1), cloneVNode(last, { class: 'by' })]
  return copy
}
