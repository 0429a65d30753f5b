import type { Nodes, PhrasingContent, Text } from 'mdast'
import { toSubscript, toSuperscript } from './superscripts-and-subscripts.ts'
import { isParent, rewriteTree } from './tree.ts'

/** The first line of a node in the article's file. */
export function getStartLine(node: Nodes, { bodyLine }: { bodyLine: number }): number {
  return (node.position?.start.line ?? 1) + bodyLine - 1
}

/** The last line of a node in the article's file. */
export function getEndLine(node: Nodes, { bodyLine }: { bodyLine: number }): number {
  return (node.position?.end.line ?? 1) + bodyLine - 1
}

export function getLineRange(node: Nodes, article: { bodyLine: number }): { first: number; last: number } {
  return { first: getStartLine(node, article), last: getEndLine(node, article) }
}

/** Returns a copy of a node with more fields in its `data`. */
export function withData<T extends Nodes>(node: T, data: T['data']): T {
  return { ...node, data: { ...node.data, ...data } }
}

/** Skips single spaces, which are most of the matches and need no change. */
const RE_COLLAPSIBLE = /[ \t\n\f\r]{2,}|[\t\n\f\r]/g

/** Returns a node's visible text, with breakable white space collapsed. Images contribute their alt text. */
export function toPlainText(node: Nodes | Nodes[]): string {
  return collectText(node).replace(RE_COLLAPSIBLE, ' ').replace(/^ | $/g, '')
}

const RE_VISIBLE = /[^\s\p{Default_Ignorable_Code_Point}\p{Cc}\p{Cf}\p{Cs}]/u

/** Whether a text contains more than white space, byte order marks, joiners and control characters. */
export function hasVisibleText(text: string): boolean {
  return RE_VISIBLE.test(text)
}

function collectText(node: Nodes | Nodes[]): string {
  if (Array.isArray(node)) return node.map(collectText).join('')
  if (node.type === 'inlineMath' || node.type === 'math') return node.data.words
  if ('value' in node) return node.type === 'html' ? '' : node.value
  if (node.type === 'break') return ' '
  if (node.type === 'image' || node.type === 'imageReference') return node.alt ?? ''
  if (node.type === 'footnoteReference') return ''
  if (node.type === 'ruby') return `${collectText(node.children)}(${node.reading})`
  if (node.type === 'superscript' || node.type === 'subscript')
    return (node.type === 'superscript' ? toSuperscript : toSubscript)(collectText(node.children))
  if (!isParent(node)) return ''
  const between = isInline(node.children) ? '' : ' '
  return node.children.map(collectText).join(between)
}

const INLINE = new Set([
  'text',
  'emphasis',
  'strong',
  'delete',
  'inlineCode',
  'break',
  'link',
  'image',
  'html',
  'linkReference',
  'imageReference',
  'footnoteReference',
  'inlineMath',
  'superscript',
  'subscript',
  'ruby',
])

function isInline(children: Nodes[]): boolean {
  return children.every(child => INLINE.has(child.type))
}

export function isPhrasing(node: Nodes): node is PhrasingContent {
  return INLINE.has(node.type)
}

/** Copies blocks, giving them and all their descendants the same position. */
export function setPosition<T extends Nodes>(blocks: T[], position: Nodes['position']): T[] {
  return rewriteTree(blocks, { exit: node => ({ ...node, position }) })
}

export function createText(value: string): Text {
  return { type: 'text', value }
}

/** Merges adjacent text nodes and removes empty ones. */
export function mergeTextNodes(children: PhrasingContent[]): PhrasingContent[] {
  const joined: PhrasingContent[] = []
  for (const child of children) {
    const last = joined.at(-1)
    if (child.type === 'text' && last?.type === 'text')
      joined[joined.length - 1] = { ...last, value: last.value + child.value }
    else if (child.type !== 'text' || child.value !== '') joined.push(child)
  }
  return joined
}
