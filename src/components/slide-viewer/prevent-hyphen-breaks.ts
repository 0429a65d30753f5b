import type { VNode, VNodeArrayChildren } from 'vue'
import { h, isVNode, Text } from 'vue'

/** Matches hyphenated words of up to six characters. The compiler measures with the same rule. */
export const RE_SHORT_HYPHENATED =
  /(?<![\p{L}\p{N}-])(?=[\p{L}\p{N}-]{3,6}(?![\p{L}\p{N}-]))[\p{L}\p{N}]+(?:-[\p{L}\p{N}]+)+/gu

/** Elements whose text is left unchanged. */
const VERBATIM_TAGS = new Set(['code', 'pre', 'svg', 'style', 'script'])

function wrapMatches(text: string): VNodeArrayChildren {
  let from = 0
  const parts: VNodeArrayChildren = []
  for (const { index, 0: word } of text.matchAll(RE_SHORT_HYPHENATED)) {
    parts.push(text.slice(from, index), h('span', { class: 'whole' }, word))
    from = index + word.length
  }
  return [...parts, text.slice(from)]
}

function transformChildren(nodes: unknown): VNodeArrayChildren {
  return (Array.isArray(nodes) ? nodes : [nodes]).flatMap((node): VNodeArrayChildren => {
    if (typeof node === 'string') return wrapMatches(node)
    if (isVNode(node) && node.type === Text) return wrapMatches(String(node.children))
    return [isVNode(node) ? preventHyphenBreaks(node) : node]
  })
}

/** Keeps short hyphenated words such as "CRI-O" on one line. Nodes without any are returned unchanged. */
export function preventHyphenBreaks(node: VNode): VNode {
  if (typeof node.type !== 'string' || VERBATIM_TAGS.has(node.type) || !hasShortHyphenatedWord(node)) return node
  const copy = h(node.type, { ...node.props, key: node.key ?? undefined }, transformChildren(node.children))
  copy.dirs = node.dirs
  return copy
}

function hasShortHyphenatedWord(node: unknown): boolean {
  if (typeof node === 'string') return node.search(RE_SHORT_HYPHENATED) >= 0
  return isVNode(node)
    ? hasShortHyphenatedWord(node.children)
    : Array.isArray(node) && node.some(hasShortHyphenatedWord)
}
