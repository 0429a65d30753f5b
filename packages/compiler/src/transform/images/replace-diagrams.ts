import type { Code, Heading, Image, Nodes, Paragraph, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { DrawnDiagram } from '../../model/compile-options.ts'
import type { NormalizeContext } from '../article-transform.ts'
import { isNotesOnly } from '../../model/blocks.ts'
import { getStartLine } from '../../model/nodes.ts'
import { hasOutlineName } from '../../model/outline-name.ts'
import { rewriteTree } from '../../model/tree.ts'
import { countDisplayLines } from '../../text/measure/display-text.ts'
import { body, columns, gaps, getBodyHeight, title } from '../../text/measure/geometry.ts'
import { measureBlocks } from '../../text/measure/heights.ts'
import { findPublicNodes } from '../public-content.ts'
import { appendDiagramContext, findDiagramSeries, splitDiagramContext } from './diagram-context.ts'
import { stripDiagramComments } from './strip-diagram-comments.ts'

/** Returns each Mermaid block's source, with its context. */
function listDiagrams(article: Article): Map<Nodes, string> {
  const blocks = article.tree.children
  const diagrams = findPublicNodes(article.tree, 'code').filter(isDiagram)
  const sources = diagrams.map(getDiagramSource)
  const series = findDiagramSeries(sources)

  const isOutline = hasOutlineName(article.file) || undefined
  const withoutOtherDiagrams = (node: Code) => blocks.filter(block => block === node || !isDiagram(block))

  return new Map(
    diagrams.map((node, index) => {
      const maxHeight = isOutline ? measureDiagramRoom(node, withoutOtherDiagrams(node)) : undefined
      const context = { isOutline, maxHeight, series: series[index] }
      return [node, appendDiagramContext(sources[index]!, context)]
    }),
  )
}

/** Finds an article's Mermaid diagrams and the line where each source starts. */
export function findDiagrams(article: Article): { source: string; line: number }[] {
  return [...listDiagrams(article)].map(([node, source]) => ({ source, line: getStartLine(node, article) + 1 }))
}

/** Replaces diagrams with their renderings and moves the sources to the notes. Unrendered diagrams remain code. */
export function replaceDiagrams(article: Article, { diagrams }: NormalizeContext): Article {
  const sources = listDiagrams(article)
  if (sources.size === 0) return article

  // A diagram's neighbours may have changed since it was drawn.
  const withoutContext = new Map([...diagrams].map(([key, drawings]) => [splitDiagramContext(key).source, drawings]))

  function replaceDiagram(node: Nodes): Nodes | Nodes[] | undefined {
    if (node.data?.private) return node
    if (!isDiagram(node)) return undefined

    const drawings = diagrams.get(sources.get(node)!) ?? withoutContext.get(getDiagramSource(node))
    // Readers of the drawing would never see its comments, so the code that replaces it must not show them.
    if (!drawings) return { ...node, value: stripDiagramComments(node.value).replace(/^\n+/, '') }

    const data = { ...node.data, drawn: true, skipped: true }
    return [...drawings.map(drawing => createDiagramImage(drawing, node)), { ...node, data }]
  }

  return { ...article, tree: rewriteTree(article.tree, { enter: replaceDiagram }) }
}

function isDiagram(node: Nodes): node is Code {
  return (
    node.type === 'code' && /^(?:language-)?mermaid$|^\{\.?mermaid\b/i.test(node.lang ?? '') && node.value.trim() !== ''
  )
}

/** Appends the fence's highlight ranges (`{6-7|8-11|all}`) as a comment, because they affect rendering. */
function getDiagramSource({ value, meta }: Code): string {
  const clickRanges = /^\{([\w,|\-* ]+)\}/.exec(meta ?? '')?.[1]
  return value.trimEnd() + (clickRanges ? `\n%% clicks ${clickRanges}` : '')
}

function createDiagramImage({ name, width, height, title }: DrawnDiagram, { position }: Code): Paragraph {
  const image: Image = { type: 'image', url: name, alt: title, position, data: { drawing: name, width, height } }
  return { type: 'paragraph', children: [image], position }
}

/** Blocks that are stacked with a diagram. Text and lists are its caption, or beside it. */
const STACKED_TYPES = new Set(['code', 'table', 'blockquote'])
/** The other blocks get smaller text before the diagram gets less than this, in px. */
const COMFORTABLE_HEIGHT = 210

function isSlideHeading(block: RootContent): block is Heading {
  return block.type === 'heading' && block.depth <= 2
}

/**
 * Returns the height in px that the other blocks of its slide leave for a diagram, or undefined if it has the stage.
 * @param diagram its Mermaid block
 * @param blocks the whole outline
 */
function measureDiagramRoom(diagram: Nodes, blocks: RootContent[]): number | undefined {
  const position = (blocks as Nodes[]).indexOf(diagram)
  const heading = blocks.slice(0, position + 1).findLast(isSlideHeading)
  if (!heading) return undefined

  const below = blocks.slice(blocks.indexOf(heading) + 1)
  const end = below.findIndex(isSlideHeading)
  const others = below
    .slice(0, end < 0 ? undefined : end)
    .filter(block => block !== diagram && block.type !== 'html' && !block.data?.private && !isNotesOnly(block))
  if (!others.some(({ type }) => STACKED_TYPES.has(type))) return undefined

  const height = getBodyHeight(countDisplayLines(heading.children, title.size, columns.full))
  const rooms = (['large', 'medium', 'normal'] as const).map(size =>
    Math.floor(height - gaps.block - measureBlocks(others, columns.full, body, size)),
  )
  const room = rooms.find(px => px >= COMFORTABLE_HEIGHT) ?? Math.max(...rooms)
  return room > 0 ? room : undefined
}
