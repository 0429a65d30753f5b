import type { Nodes, Paragraph, PhrasingContent } from 'mdast'
import type { Article } from '../model/article.ts'
import { createText } from '../model/nodes.ts'
import { isScript } from '../model/scripts.ts'
import { isParent, rewriteTree } from '../model/tree.ts'
import { countCodeColumns } from '../text/measure/text-metrics.ts'

/** Editors wrap prose at more columns than this. */
const MAX_CUE_COLUMNS = 60
/** The end of a sentence or a clause. A cue can be a question, unless that began on an earlier line. */
const RE_PROSE = /[.,;]["'”’)]?$|\p{Ll}{3}\.\s|[。，、；]|^\p{Ll}.*[?!]$/u
const RE_BREAK_TAG = /^<br\s*\/?>$/i

function getText(node: Nodes): string {
  if (node.type === 'break') return '\n'
  if (node.type === 'text' || node.type === 'inlineCode') return node.value
  return isParent(node) ? node.children.map(getText).join('') : ''
}

function hasOnlyCues(paragraph: Paragraph): boolean {
  const lines = getText(paragraph).split('\n')
  return lines.every(line => countCodeColumns(line) <= MAX_CUE_COLUMNS && !RE_PROSE.test(line.trim()))
}

/** Turns soft line breaks into hard ones. */
function keepLineBreaks(paragraph: Paragraph): Paragraph {
  let followsTag = false

  function splitText(node: Nodes): PhrasingContent[] | undefined {
    const text = node.type === 'text' && (followsTag ? node.value.trimStart() : node.value)
    followsTag = node.type === 'html' && RE_BREAK_TAG.test(node.value)
    if (text === false) return undefined

    const parts = text.split(/(\n)/).filter(Boolean)
    return parts.map((part): PhrasingContent => (part === '\n' ? { type: 'break' } : createText(part)))
  }

  return rewriteTree(paragraph, { enter: splitText })
}

/** Keeps the lines of a note apart if each is a cue. Marp keeps those of any note. */
export function keepCueLines(article: Article): Article {
  const isMarp = article.meta.tool === 'marp'

  function convertNode(node: Nodes): Nodes | undefined {
    if (node.type !== 'root' && isScript(node)) return node
    return node.type === 'paragraph' && (isMarp || hasOnlyCues(node)) ? keepLineBreaks(node) : undefined
  }

  return { ...article, tree: rewriteTree(article.tree, { enter: convertNode }) }
}
