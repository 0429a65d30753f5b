import type { Code, RootContent } from 'mdast'
import type { TreeContext } from '../context.ts'
import { rewriteTree } from '../../model/tree.ts'

const RE_FENCE = /^( *)(`{3,}|~{3,}) *([^\s`~<][^`]*)$/
/** Opens something whose content authors indent: a list item, a definition, a tag, an admonition or a tab. */
const RE_CONTAINER = /^[ \t>]*(?:(?:[-*+:]|\d{1,9}[.)])[ \t]|<\/?[a-z]|\{[{%]|:::|!!!|\?\?\?|===|\/\/\/|\[\^)/i
/** As an example, these would publish a solution, a manifest's values or a chunk's hidden code. */
const RE_PRIVATE_BLOCK = /^\s*[`~]{3,} *(?:[{.]*(?:exercise|task|scene)\b|\{[\s\S]*\b(?:echo|include) *[=:])/i
const MAX_CONTAINER_LINES = 200

/**
 * Unwraps a fence that is indented too far inside a container, which Markdown parses as an indented code block. Any
 * other indented fence is an example, and so is one without a language.
 */
export function unwrapIndentedFences(blocks: RootContent[], context: TreeContext): RootContent[] {
  const { text, publicText, hidesChunks } = context
  // The dialects have removed the containers' lines from `text`.
  const lines = publicText.split('\n')

  function isMisplacedFence({ position, value }: Code): boolean {
    const isIndented = /\s/.test(text[position?.start.offset ?? text.length] ?? '')
    if (!isIndented) return false

    const isPrivate = RE_PRIVATE_BLOCK.test(value) || (hidesChunks && /^\s*`{3,} *\{/.test(value))
    return isPrivate || isInContainer(lines, position!.start.line - 1)
  }

  return rewriteTree(blocks, {
    enter: node => (node.type === 'code' && isMisplacedFence(node) ? unwrapFence(node) : undefined),
  })
}

/** Searches upwards, as far as the first line that isn't indented. */
function isInContainer(lines: string[], at: number): boolean {
  const above = lines.slice(Math.max(0, at - MAX_CONTAINER_LINES), at)
  const unindented = above.findLastIndex(line => /^(?:> ?)*[^\s>]/.test(line))
  return above.slice(Math.max(unindented, 0)).some(line => RE_CONTAINER.test(line))
}

function unwrapFence(node: Code): Code {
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
