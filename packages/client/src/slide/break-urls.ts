import type { VNode, VNodeArrayChildren } from 'vue'
import { Fragment, h, isVNode } from 'vue'
import { getChildren } from './vnodes.ts'

/** Before a separator, so that the next line shows that the URL goes on. */
const RE_URL_BREAK = /(?<=[^\s/:])(?=[/?#&_]\S)|(?=\.[\p{L}-]{4})/u

/** Lets the URLs in an element's text wrap between their parts. Browsers would break them inside a word. */
export function breakUrls(node: VNode): VNode {
  if (node.type === Fragment) return h(Fragment, getChildren(node).filter(isVNode).map(breakUrls))
  if (typeof node.type !== 'string') return node

  const children = getChildren(node).flatMap((child): VNodeArrayChildren => {
    if (typeof child !== 'string') return [isVNode(child) ? breakUrls(child) : child]
    return child.split(RE_URL_BREAK).flatMap((part, index) => (index > 0 ? [h('wbr'), part] : [part]))
  })
  return h(node.type, node.props, children)
}
