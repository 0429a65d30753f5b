import type { Code, RootContent } from 'mdast'
import type { TreeContext } from '../context.ts'
import { rewriteTree } from '../../model/tree.ts'

const RE_FENCE = /^( *)(`{3,}|~{3,}) *([^\s`~<][^`]*)$/

/**
 * Unwraps an over-indented fence, which Markdown parses as an indented code block. Fences without a language stay,
 * since they may be examples.
 */
export function unwrapIndentedFences(blocks: RootContent[], { text }: TreeContext): RootContent[] {
  return rewriteTree(blocks, { enter: node => (node.type === 'code' ? unwrapFence(node, text) : undefined) })
}

function unwrapFence(node: Code, text: string): Code {
  const isIndented = /\s/.test(text[node.position?.start.offset ?? text.length] ?? '')
  if (!isIndented) return node

  const [first = '', ...lines] = node.value.split('\n')
  const [, indent = '', marker, info = ''] = RE_FENCE.exec(first) ?? []
  if (marker === undefined || lines.pop()?.trim() !== marker) return node

  const [lang, ...meta] = info.trim().split(/\s+/)
  return {
    ...node,
    lang,
    meta: meta.join(' ') || null,
    value: lines.map(line => (line.startsWith(indent) ? line.slice(indent.length) : line.trimStart())).join('\n'),
  }
}
