import type { Nodes, Paragraph, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { PositionedDirective } from '../../model/directive.ts'
import { findLinks, isLeadIn } from '../../model/blocks.ts'
import { getStartLine, toPlainText } from '../../model/nodes.ts'
import { INLINE_DIRECTIVE_GUARD, KEY_SENTENCE, PAUSE_SENTINEL } from '../../model/sentinel-characters.ts'
import { flattenInline } from '../../text/prose/split-sentences.ts'

/**
 * Runs after all tree transforms: converts key sentence sentinels to paragraph data, and merges speaker notes into the
 * directive list.
 */
export function finalizeDirectives(article: Article): Article {
  const original = article.tree.children
  const notes = article.speakerNotes.map((block): PositionedDirective => ({
    config: {},
    notes: [resolveSentinels({ ...block, data: { ...block.data, isSpeakerNote: true } } as RootContent)],
    line: getStartLine(block, article),
    offset: block.position?.start.offset ?? 0,
  }))
  const directives = [...article.directives, ...notes].toSorted((a, b) => a.offset - b.offset)
  const blocks = original.map(resolveSentinels).map(skipTableOfContents)
  // "Table of contents:" is skipped with its list.
  const isContents = (i: number) => blocks[i]?.data?.skipped === true && !original[i]!.data?.skipped
  const children = blocks.map((block, i): RootContent => {
    // So is a heading that contains nothing else.
    const isItsHeading = block.type === 'heading' && (blocks[i + 2]?.type ?? 'heading') === 'heading'
    return isContents(i + 1) && (isLeadIn(block) || isItsHeading)
      ? {
          type: 'paragraph',
          children: isItsHeading || block.type === 'paragraph' ? block.children : [],
          position: block.position,
          data: { ...block.data, skipped: true },
        }
      : block
  })
  return { ...article, directives, speakerNotes: [], tree: { ...article.tree, children } }
}

const RE_TO_TOP =
  /^\W*(?:back to (?:the )?top|to the top|top|nach oben|haut de (?:la )?page|retour en haut|volver arriba)\W*$/i

/** Skips a table of contents or a "back to top" link: a deck has its own overview. */
function skipTableOfContents(block: RootContent): RootContent {
  if (block.type === 'paragraph' && findLinks(block).length === 1 && RE_TO_TOP.test(toPlainText(block)))
    return { ...block, data: { ...block.data, skipped: true } }
  if (block.type !== 'list') return block
  const links = findLinks(block)
  const getTextLength = (nodes: Nodes[]) =>
    nodes.map(node => toPlainText(node).replace(/\s/g, '').length).reduce((sum, length) => sum + length, 0)
  const isContents =
    links.length >= 3 &&
    links.every(({ url }) => url.startsWith('#')) &&
    getTextLength(links) >= getTextLength([block]) * 0.7
  return isContents ? { ...block, data: { ...block.data, skipped: true } } : block
}

const RE_SENTINELS = new RegExp(`[${KEY_SENTENCE}${INLINE_DIRECTIVE_GUARD}${PAUSE_SENTINEL}]`, 'g')

function resolveSentinels<T extends Nodes>(node: T): T {
  if ('value' in node) return { ...node, value: node.value.replaceAll(RE_SENTINELS, '') }
  if (!('children' in node)) return node
  const flat =
    node.type === 'paragraph' ? flattenInline((node as Paragraph).children).replaceAll(INLINE_DIRECTIVE_GUARD, '') : ''
  let at = 0
  const keys = flat
    .replaceAll(PAUSE_SENTINEL, '')
    .split(KEY_SENTENCE)
    .slice(0, -1)
    .map(({ length }) => (at += length))
  const children = (node.children as Nodes[]).map(resolveSentinels)
  const data = {
    ...node.data,
    ...(keys.length > 0 && { keys }),
    ...(flat.startsWith(PAUSE_SENTINEL) && { paused: true }),
  }
  return { ...node, children, ...(Object.keys(data).length > 0 && { data }) }
}
