import type { Nodes, RootContent } from 'mdast'
import type { Slide } from '../model/slide.ts'
import type { CitableBlock } from './cited-article.ts'
import { toExternalUrl } from '../layout/links/resolve-links.ts'
import { toNoteBlock } from '../layout/sections/normalize-blocks.ts'
import { toPlainText } from '../model/nodes.ts'
import { isDiagram } from './slide-lines.ts'

/** Keeps the links that work outside the article, and drops the source of diagrams. */
function detachFromArticle(node: Nodes): Nodes[] {
  if (isDiagram(node)) return []
  if (!('children' in node)) return [node]
  const children = (node.children as Nodes[]).flatMap(detachFromArticle)
  if (node.type === 'heading') return [{ type: 'paragraph', children: [{ type: 'strong', children }] } as Nodes]
  if (node.type !== 'link') return [{ ...node, children } as Nodes]
  const url = toExternalUrl(node.url)
  return url ? [{ ...node, url, children } as Nodes] : children
}

/** Makes the cited blocks the slide's article text. The presenter sees the outline's private notes first. */
export function attachPassage(slide: Slide, passage: readonly CitableBlock[]): Slide {
  if (passage.length === 0) return slide
  const ownNotes = slide.notes.map(block =>
    block.data?.isSpeakerNote && !block.data.answer
      ? ({ ...block, data: { ...block.data, isSpeakerNote: false, private: true } } as RootContent)
      : block,
  )
  const text = (passage.flatMap(({ node }) => detachFromArticle(node)) as RootContent[])
    .map(toNoteBlock)
    .filter(block => toPlainText(block) !== '')
  const cites = [...new Set(passage.map(({ sectionId }) => sectionId))]
  return { ...slide, notes: [...ownNotes, ...text], props: { ...slide.props, cites } }
}
