import type { Nodes } from 'mdast'
import type { Slide } from '../model/slide.ts'
import type { CitableBlock } from './cited-article.ts'
import { toExternalUrl } from '../layout/links/resolve-links.ts'
import { toNoteBlock } from '../layout/sections/normalize-blocks.ts'
import { toPlainText } from '../model/nodes.ts'
import { rewriteTree } from '../model/tree.ts'
import { isDiagram } from './slide-lines.ts'

/** Keeps the links that work outside the article, and drops the source of diagrams. */
function detachFromArticle(node: Nodes): Nodes | Nodes[] | undefined {
  if (isDiagram(node)) return []
  if (node.type === 'heading') return { type: 'paragraph', children: [{ type: 'strong', children: node.children }] }
  if (node.type !== 'link') return undefined

  const url = toExternalUrl(node.url)
  return url ? { ...node, url } : node.children
}

/** Makes the cited blocks the slide's article text. Unless they are public, `cites` is empty, and they are only notes. */
export function attachPassage(
  slide: Slide,
  passage: readonly CitableBlock[],
  isPublic: boolean,
  articleLang?: string,
): Slide {
  if (passage.length === 0) return slide
  const blocks = passage.map(({ node }) => node)
  const text = rewriteTree(blocks, { exit: detachFromArticle })
    .map(toNoteBlock)
    .filter(block => toPlainText(block) !== '')
  const cites = isPublic ? [...new Set(passage.map(({ sectionId }) => sectionId))] : []
  return {
    ...slide,
    notes: [...slide.notes, ...text],
    props: { ...slide.props, cites, ...(articleLang && { articleLang }) },
  }
}
