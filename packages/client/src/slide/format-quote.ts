import type { VNode } from 'vue'
import { cloneVNode, h } from 'vue'
import { getChildren, getElements, getText } from './vnodes.ts'

/** Matches the start of a quotation's attribution. The compiler measures with the same rule. */
export const RE_ATTRIBUTION = /^\s*(?:[—–―]|--?)\s*(?=\p{L})/u

/** Shows "— Name, source" as the name above its source. */
function formatAttribution(paragraph: VNode): VNode {
  const [first, ...rest] = getChildren(paragraph)
  const text = typeof first === 'string' ? first.replace(/^\s*[—–―-]+\s*/, '') : undefined
  const comma = text?.search(/[,，、،]/) ?? -1
  const children =
    text && comma > 0
      ? [h('b', text.slice(0, comma)), h('br'), text.slice(comma + 1).trimStart(), ...rest]
      : [h('b', [text ?? first, ...rest])]
  return h('p', { class: 'by' }, children)
}

/** Sets a quotation in the title font, and formats its attribution. Returns other nodes unchanged. */
export function formatQuote(node: VNode): VNode {
  const paragraphs = getElements(node, 'p')
  // A hand-written quotation may have other blocks.
  if (node.type !== 'blockquote' || paragraphs.length < getChildren(node).filter(child => getText(child).trim()).length)
    return node
  const isAttribution = (paragraph: VNode, index: number) =>
    index > 0 && index === paragraphs.length - 1 && RE_ATTRIBUTION.test(getText(paragraph))
  const copy = h(
    'blockquote',
    node.props,
    paragraphs.map((p, index) =>
      isAttribution(p, index) ? formatAttribution(p) : cloneVNode(p, { class: 'display' }),
    ),
  )
  copy.dirs = node.dirs
  return copy
}
