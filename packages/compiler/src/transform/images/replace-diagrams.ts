import type { Code, Image, Nodes, Paragraph, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { DrawnDiagram, RenderedDiagrams } from '../../model/compile-options.ts'
import { getStartLine } from '../../model/nodes.ts'
import { hasOutlineName } from '../../model/outline-name.ts'
import { appendDiagramContext, findDiagramSeries, splitDiagramContext } from './diagram-context.ts'
import { measureDiagramRoom } from './diagram-room.ts'

/** Returns each Mermaid block's source, with its context. */
function listDiagrams(article: Article): Map<Nodes, string> {
  const find = (node: Nodes): Code[] => {
    if (node.data?.private) return []
    return isDiagram(node) ? [node] : 'children' in node ? (node.children as Nodes[]).flatMap(find) : []
  }
  const nodes = find(article.tree)
  const sources = nodes.map(getDiagramSource)
  const series = findDiagramSeries(sources)
  const isOutline = hasOutlineName(article.file) || undefined
  const headings = article.tree.children.flatMap(node => (node.type === 'heading' ? getStartLine(node, article) : []))
  const findSection = (line: number): number => headings.findLastIndex(start => start <= line)
  const hiding = new Set(article.slideDirectives.flatMap(({ hide, line }) => (hide ? findSection(line) : [])))
  return new Map(
    nodes.map((node, i) => {
      const hidesSlide = hiding.has(findSection(getStartLine(node, article)))
      const isNearHiddenSlide = (!isOutline && hidesSlide) || undefined
      const blocks = article.tree.children.filter(block => block === node || !isDiagram(block))
      const maxHeight = isOutline && !hidesSlide ? measureDiagramRoom(node, blocks) : undefined
      // A hidden slide can span headings, so a directive in any section counts.
      const keepsReleasedRenderer = hiding.size > 0 || undefined
      const context = { isOutline, isNearHiddenSlide, keepsReleasedRenderer, maxHeight, series: series[i] }
      return [node, appendDiagramContext(sources[i]!, context)]
    }),
  )
}

/** Finds an article's Mermaid diagrams and the line where each source starts. */
export function findDiagrams(article: Article): { source: string; line: number }[] {
  return [...listDiagrams(article)].map(([node, source]) => ({ source, line: getStartLine(node, article) + 1 }))
}

/** Replaces diagrams with their renderings and moves the sources to the notes. Unrendered diagrams remain code. */
export function replaceDiagrams(article: Article, drawn: RenderedDiagrams): Article {
  const sources = listDiagrams(article)
  // A diagram's neighbours may have changed since it was drawn.
  const withoutContext = new Map([...drawn].map(([key, drawings]) => [splitDiagramContext(key).source, drawings]))
  const replace = (node: Nodes): Nodes[] => {
    if (node.data?.private) return [node]
    const drawings = isDiagram(node) && (drawn.get(sources.get(node)!) ?? withoutContext.get(getDiagramSource(node)))
    if (drawings) {
      return [
        ...drawings.map(drawing => createDiagramImage(drawing, node as Code)),
        { ...node, data: { ...node.data, drawn: true, skipped: true, isSplit: drawings.length > 1 } } as Code,
      ]
    }
    if (isDiagram(node)) return [{ ...node, value: stripComments(node.value) }]
    return ['children' in node ? ({ ...node, children: (node.children as Nodes[]).flatMap(replace) } as Nodes) : node]
  }
  return { ...article, tree: { ...article.tree, children: article.tree.children.flatMap(replace) as RootContent[] } }
}

/** A quoted label or an init directive, which stay, or else a comment with the line break before a whole-line one. */
const RE_COMMENT = /("[^"\n]*"|%%\{\s*(?:init|initialize|config|wrap)\b(?:[^%]|%(?!%))*\}%%)|\n[ \t]*%%(?!\{).*|%%.*/g

/** Readers of the drawing would never see its comments, so the code that replaces it must not show them. */
function stripComments(source: string): string {
  return source.replace(RE_COMMENT, '$1').replace(/^\n+/, '')
}

function isDiagram(node: Nodes): node is Code {
  return (
    node.type === 'code' && /^(?:language-)?mermaid$|^\{\.?mermaid\b/i.test(node.lang ?? '') && node.value.trim() !== ''
  )
}

/** Whether a block is a diagram that is shown as code. */
export function isUndrawnDiagram(node: Nodes): boolean {
  return isDiagram(node) && !node.data?.drawn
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
