import type { Component, Slots, VNode, VNodeArrayChildren } from 'vue'
import { h, isVNode, Text } from 'vue'
import { splitLongWords } from '#compiler/typography'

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

function transformText(text: string, pattern: RegExp, isInTable: boolean): VNodeArrayChildren {
  const pieces = isInTable ? splitLongWords(text) : [text]
  return pieces.flatMap((piece, i) => [...(i > 0 ? [h('wbr')] : []), ...wrapMatches(piece, pattern)])
}

function transformChildren(nodes: unknown, pattern: RegExp, isInTable: boolean): VNodeArrayChildren {
  return (Array.isArray(nodes) ? nodes : [nodes]).flatMap((node): VNodeArrayChildren => {
    if (typeof node === 'string') return transformText(node, pattern, isInTable)
    if (isVNode(node) && node.type === Text) return transformText(String(node.children), pattern, isInTable)
    return [isVNode(node) ? transformElement(node, isInTable) : node]
  })
}

/** Keeps short hyphenated words such as "CRI-O", and those of code, on one line. Lets long words in tables break. */
export function preventHyphenBreaks(node: VNode): VNode {
  return transformElement(node, false)
}

function isLink({ type, props }: VNode): boolean {
  return typeof type !== 'string' && props?.to !== undefined
}

/** A link to a slide is a component, so its text is in a slot. */
function getLinkSlot(node: VNode): Slots['default'] {
  return isLink(node) ? (node.children as Slots | null)?.default : undefined
}

function transformElement(node: VNode, isInTable: boolean): VNode {
  const linkSlot = isInTable && !node.dirs && getLinkSlot(node)
  if (linkSlot) {
    const renderText = (slotProps: unknown) => transformChildren(linkSlot(slotProps), RE_SHORT_HYPHENATED, true)
    return h(node.type as Component, node.props, { default: renderText })
  }

  if (typeof node.type !== 'string' || VERBATIM_TAGS.has(node.type) || !hasMatch(node)) return node
  const children = transformChildren(node.children, getPattern(node), isInTable || node.type === 'table')
  const copy = h(node.type, { ...node.props, key: node.key ?? undefined }, children)
  copy.dirs = node.dirs
  return copy
}

function getPattern({ type }: VNode): RegExp {
  return type === 'code' ? RE_CODE_WORD : RE_SHORT_HYPHENATED
}

function hasMatch(node: unknown, pattern = RE_SHORT_HYPHENATED): boolean {
  if (typeof node === 'string') return node.search(pattern) >= 0 || splitLongWords(node).length > 1
  if (Array.isArray(node)) return node.some(child => hasMatch(child, pattern))
  if (isVNode(node) && getLinkSlot(node)) return true
  return isVNode(node) && hasMatch(node.children, node.type === Text ? pattern : getPattern(node))
}
