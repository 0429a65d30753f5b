import type { Nodes } from 'mdast'
import type { Article } from './article.ts'

declare module 'mdast' {
  interface Data {
    /** The block is laid out by the rules of release 8beba6ae. A rule that moves slide breaks must skip it. */
    isReleased?: boolean
    /** The text that release 8beba6ae showed instead. An empty one means that it didn't have this node. */
    releasedText?: string
  }
}

function restoreNodes(nodes: Nodes[]): Nodes[] {
  return nodes.flatMap((node): Nodes[] => {
    const releasedText = node.data?.releasedText
    if (releasedText === '') return []
    if (node.type === 'text') return [{ ...node, value: releasedText ?? node.value }]
    if (!('children' in node)) return [node]
    const data = node.type === 'paragraph' || node.type === 'heading' ? { ...node.data, isReleased: true } : node.data
    return [{ ...node, data, children: restoreNodes(node.children) } as Nodes]
  })
}

/** Returns a normalized article as release 8beba6ae read it. Hide directives and citations were written against that. */
export function restoreReleasedContent(article: Article): Article {
  return { ...article, tree: restoreNodes([article.tree])[0] as Article['tree'] }
}
