import type { Code, Image, Nodes, Paragraph, RootContent } from 'mdast'
import type { Article } from '../article/article.ts'
import { getStartLine } from '../markdown/nodes.ts'

/** A rendered diagram, or one part of it. */
export interface DrawnDiagram {
  /** The key under which the deck looks it up. */
  name: string
  /** Size in px. */
  width: number
  height: number
  /** The title from the diagram's source, if any. */
  title: string
}

/** Rendered diagrams, keyed by their source as returned by {@link findDiagrams}. */
export type RenderedDiagrams = ReadonlyMap<string, DrawnDiagram[]>

declare module 'mdast' {
  interface ImageData {
    /** Name of a rendered diagram, used instead of a file. */
    drawing?: string
  }
  interface CodeData {
    /** Set on the source of a diagram that was rendered. */
    drawn?: boolean
  }
}

/** Finds an article's Mermaid diagrams and the line where each source starts. */
export function findDiagrams(article: Article): { source: string; line: number }[] {
  const find = (node: Nodes): Code[] => {
    if (node.data?.private) return []
    return isDiagram(node) ? [node] : 'children' in node ? (node.children as Nodes[]).flatMap(find) : []
  }
  return find(article.tree).map(node => ({ source: getDiagramSource(node), line: getStartLine(node, article) + 1 }))
}

/** Replaces diagrams with their renderings and moves the sources to the notes. Unrendered diagrams remain code. */
export function replaceDiagrams(article: Article, drawn: RenderedDiagrams): Article {
  const replace = (node: Nodes): Nodes[] => {
    if (node.data?.private) return [node]
    const drawings = isDiagram(node) ? drawn.get(getDiagramSource(node)) : undefined
    if (drawings) {
      return [
        ...drawings.map(drawing => createDiagramImage(drawing, node as Code)),
        { ...node, data: { ...node.data, drawn: true, skipped: true } } as Code,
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

/** Appends the fence's highlight ranges (`{6-7|8-11|all}`) as a comment, because they affect rendering. */
function getDiagramSource({ value, meta }: Code): string {
  const clickRanges = /^\{([\w,|\-* ]+)\}/.exec(meta ?? '')?.[1]
  return value.trimEnd() + (clickRanges ? `\n%% clicks ${clickRanges}` : '')
}

function createDiagramImage({ name, width, height, title }: DrawnDiagram, { position }: Code): Paragraph {
  const image: Image = { type: 'image', url: name, alt: title, position, data: { drawing: name, width, height } }
  return { type: 'paragraph', children: [image], position }
}
