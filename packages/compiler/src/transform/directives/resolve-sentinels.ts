import type { Nodes } from 'mdast'
import type { Article } from '../../model/article.ts'
import { INLINE_DIRECTIVE_GUARD, KEY_SENTENCE, PAUSE_SENTINEL } from '../../model/sentinel-characters.ts'
import { rewriteTree } from '../../model/tree.ts'
import { flattenInline } from '../../text/prose/split-sentences.ts'

const RE_SENTINELS = new RegExp(`[${KEY_SENTENCE}${INLINE_DIRECTIVE_GUARD}${PAUSE_SENTINEL}]`, 'g')

/** Converts the sentinels of key sentences and pauses to paragraph data. */
export function resolveSentinels(article: Article): Article {
  return {
    ...article,
    tree: rewriteTree(article.tree, { enter: resolveNode }),
    speakerNotes: rewriteTree(article.speakerNotes, { enter: resolveNode }),
  }
}

function resolveNode(node: Nodes): Nodes | undefined {
  if ('value' in node) return { ...node, value: node.value.replaceAll(RE_SENTINELS, '') }
  if (node.type !== 'paragraph') return undefined

  const text = flattenInline(node.children).replaceAll(INLINE_DIRECTIVE_GUARD, '')
  const keys = findKeyOffsets(text.replaceAll(PAUSE_SENTINEL, ''))

  const paragraph = { ...node, children: rewriteTree(node.children, { enter: resolveNode }) }
  if (keys.length > 0) paragraph.data = { ...paragraph.data, keys }
  if (text.startsWith(PAUSE_SENTINEL)) paragraph.data = { ...paragraph.data, paused: true }
  return paragraph
}

/** Returns where each key sentence starts once the sentinels are removed. */
function findKeyOffsets(text: string): number[] {
  const parts = text.split(KEY_SENTENCE).slice(0, -1)
  let offset = 0
  return parts.map(({ length }) => (offset += length))
}
