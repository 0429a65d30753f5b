import type { Data, Nodes, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import { RE_MARKDOWN } from '../../model/markdown-name.ts'
import { getEndLine, getStartLine } from '../../model/nodes.ts'
import { listCredits } from '../../model/slide-credits.ts'
import { isParent } from '../../model/tree.ts'
import { isMarkdownLanguage } from '../../parse/privacy/find-markers.ts'
import { MASK } from '../../parse/scanner/spans.ts'

/** A paragraph, heading, table cell, formula or code block. */
export interface PublishedText {
  text: string
  /** An `example` is a code block with Markdown. */
  kind: 'prose' | 'code' | 'example'
  /** Lines of the article. In converted HTML, those of the whole block. */
  first: number
  last: number
  /** The included file that it comes from. Its lines are then those of the include. */
  include?: NonNullable<Data['includes']>[number]
}

type Origin = Omit<PublishedText, 'text' | 'kind'>

/** Keeps line breaks, and masks inline code, in which a marker is an example. */
function readProse(node: Nodes): string {
  if (node.type === 'inlineCode') return MASK
  if (node.type === 'break') return '\n'
  if (node.type === 'image') return `${node.alt ?? ''}${MASK}`
  if ('value' in node) return node.value
  return isParent(node) ? node.children.map(readProse).join('') : ''
}

function listTexts(node: Nodes, parent: Origin, article: Article): PublishedText[] {
  const origin = {
    first: node.position ? getStartLine(node, article) : parent.first,
    last: node.position ? getEndLine(node, article) : parent.last,
    include: node.data?.includes?.at(-1) ?? parent.include,
  }

  if (node.type === 'code') {
    const info = `${node.lang ?? ''} ${node.meta ?? ''}`
    // The end of a comment can follow a fence. An included source file has no fence line.
    const text = origin.include && !RE_MARKDOWN.test(origin.include.address) ? node.value : `${info}\n${node.value}`
    return [{ ...origin, text, kind: isMarkdownLanguage(info) ? 'example' : 'code' }]
  }
  if (node.type === 'math') return [{ ...origin, text: node.value, kind: 'code' }]
  if (node.type === 'paragraph' || node.type === 'heading' || node.type === 'tableCell')
    return [{ ...origin, text: readProse(node), kind: 'prose' }]

  return isParent(node) ? node.children.flatMap(child => listTexts(child, origin, article)) : []
}

/** Lists the text of the public blocks, and of the answers, credits, scenes and exercises that directives hold. */
export function listPublishedText(blocks: RootContent[], article: Article): PublishedText[] {
  const fromDirectives = article.directives.flatMap(({ code, notes = [], line }): PublishedText[] => {
    const answers = notes.filter(({ data }) => data?.answer)
    if (code === undefined) return answers.flatMap(answer => listTexts(answer, { first: line, last: line }, article))
    return [{ text: `\n${code}`, kind: 'code', first: line, last: line + code.split('\n').length }]
  })

  const credits = listCredits(article).map(({ text, line }): PublishedText => ({
    text,
    kind: 'prose',
    first: line,
    last: line,
  }))

  return [...blocks.flatMap(block => listTexts(block, { first: 1, last: 1 }, article)), ...fromDirectives, ...credits]
}
