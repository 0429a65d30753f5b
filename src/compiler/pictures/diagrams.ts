import type { Code, Image, Nodes, Paragraph, RootContent } from 'mdast'
import type { Article } from '../article.ts'
import { lineOf } from '../tree.ts'

/** A drawing of an article's diagram, or of a part of it. */
export interface DrawnDiagram {
  /** Under which the deck finds it. */
  name: string
  /** Size in px. */
  width: number
  height: number
  /** What it is called, where its source says so. */
  title: string
}

/** What was drawn of an article's diagrams, by their sources as {@link diagramsIn} gives them. */
export type DrawnDiagrams = ReadonlyMap<string, DrawnDiagram[]>

declare module 'mdast' {
  interface ImageData {
    /** The name of a drawing of ours that stands in place of a file. */
    drawing?: string
  }
  interface CodeData {
    /** The source of what the slide shows as a drawing. */
    drawn?: boolean
  }
}

/** The Mermaid diagrams of an article, each with the line on which its source begins. */
export function diagramsIn(article: Article): { source: string, line: number }[] {
  const find = (node: Nodes): Code[] => {
    if (node.data?.private)
      return []
    return isDiagram(node) ? [node] : 'children' in node ? (node.children as Nodes[]).flatMap(find) : []
  }
  return find(article.tree).map(node => ({ source: sourceOf(node), line: lineOf(node, article) + 1 }))
}

/** Puts drawings in the place of the diagrams that were drawn; their sources go to the notes. The others stay code. */
export function showDiagrams(article: Article, drawn: DrawnDiagrams): Article {
  if (drawn.size === 0)
    return article
  const show = (node: Nodes): Nodes[] => {
    if (node.data?.private)
      return [node]
    const drawings = isDiagram(node) ? drawn.get(sourceOf(node)) : undefined
    if (drawings) {
      return [
        ...drawings.map(drawing => pictureOf(drawing, node as Code)),
        { ...node, data: { ...node.data, drawn: true, skipped: true } } as Code,
      ]
    }
    return ['children' in node ? { ...node, children: (node.children as Nodes[]).flatMap(show) } as Nodes : node]
  }
  return { ...article, tree: { ...article.tree, children: article.tree.children.flatMap(show) as RootContent[] } }
}

function isDiagram(node: Nodes): node is Code {
  return (
    node.type === 'code' && /^(?:language-)?mermaid$|^\{\.?mermaid\b/i.test(node.lang ?? '') && node.value.trim() !== ''
  )
}

/** A fence's lines to light, `{6-7|8-11|all}`, become a comment of the diagram: they decide how it is drawn. */
function sourceOf({ value, meta }: Code): string {
  const marks = /^\{([\w,|\-* ]+)\}/.exec(meta ?? '')?.[1]
  return value.trimEnd() + (marks ? `\n%% clicks ${marks}` : '')
}

function pictureOf({ name, width, height, title }: DrawnDiagram, { position }: Code): Paragraph {
  const image: Image = { type: 'image', url: name, alt: title, position, data: { drawing: name, width, height } }
  return { type: 'paragraph', children: [image], position }
}
