import type { VNode, VNodeArrayChildren } from 'vue'
import { h, isVNode, Text } from 'vue'

/** Matches hyphenated words of up to six characters. The compiler measures with the same rule. */
export const RE_SHORT_HYPHENATED =
  /(?<![\p{L}\p{N}-])(?=[\p{L}\p{N}-]{3,6}(?![\p{L}\p{N}-]))[\p{L}\p{N}]+(?:-[\p{L}\p{N}]+)+/gu

/** Matches the hyphenated words of inline code, such as `--dry-run`, unless they may be longer than a line. */
export const RE_CODE_WORD = /(?<!\S)(?=\S*-)\S{2,30}(?!\S)/g

/** Elements whose text is left unchanged. */
const VERBATIM_TAGS = new Set(['pre', 'svg', 'style', 'script'])

function wrapMatches(text: string, pattern: RegExp): VNodeArrayChildren {
  let from = 0
  const parts: VNodeArrayChildren = []
  for (const { index, 0: word } of text.matchAll(pattern)) {
    parts.push(text.slice(from, index), h('span', { class: 'whole' }, word))
    from = index + word.length
  }
  return [...parts, text.slice(from)]
}

function transformChildren(nodes: unknown, pattern: RegExp): VNodeArrayChildren {
  return (Array.isArray(nodes) ? nodes : [nodes]).flatMap((node): VNodeArrayChildren => {
    if (typeof node === 'string') return wrapMatches(node, pattern)
    if (isVNode(node) && node.type === Text) return wrapMatches(String(node.children), pattern)
    return [isVNode(node) ? preventHyphenBreaks(node) : node]
  })
}

/** Keeps short hyphenated words such as "CRI-O", and those of code, on one line. Other nodes are returned unchanged. */
export function preventHyphenBreaks(node: VNode): VNode {
  if (typeof node.type !== 'string' || VERBATIM_TAGS.has(node.type) || !hasMatch(node)) return node
  const children = transformChildren(node.children, getPattern(node))
  const copy = h(node.type, { ...node.props, key: node.key ?? undefined }, children)
  copy.dirs = node.dirs
  return copy
}

function getPattern({ type }: VNode): RegExp {
  return type === 'code' ? RE_CODE_WORD : RE_SHORT_HYPHENATED
}

function hasMatch(node: unknown, pattern = RE_SHORT_HYPHENATED): boolean {
  if (typeof node === 'string') return node.search(pattern) >= 0
  if (Array.isArray(node)) return node.some(child => hasMatch(child, pattern))
  return isVNode(node) && hasMatch(node.children, node.type === Text ? pattern : getPattern(node))
}
