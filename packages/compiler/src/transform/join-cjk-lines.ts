import type { Nodes, Paragraph, PhrasingContent } from 'mdast'
import type { Article } from '../model/article.ts'
import { isParent, rewriteTree } from '../model/tree.ts'
import { flattenInline } from '../text/prose/split-sentences.ts'

const PUNCTUATION = String.raw`[\u3001-\u303F\uFF01-\uFF65]`
const LETTER = String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Bopomofo}ー・]`
/** The characters around a line break that is no space. A dash at the start of a line is a quotation's attribution. */
const RE_UNSPACED_PAIR = new RegExp(
  `^(?:${LETTER}{2}|${LETTER}[“”‘’…]|[“”‘’…—]${LETTER}|${PUNCTUATION}[^\\s—–―-]|.${PUNCTUATION})$`,
  'u',
)
/** Two numbers or Latin words, also in their full-width forms. */
const RE_ALPHANUMERIC_PAIR = /^[\p{Nd}\p{sc=Latin}]{2}$/u
/** A line break between two fields, such as 姓名：张三 and 电话：123. */
const RE_BETWEEN_FIELDS = /(?<=^[\p{L}\p{N}]{1,8}[:：][^\n，。]*)\n[\p{L}\p{N}]{1,8}[:：]/muy
const RE_HANGUL = /\p{sc=Hangul}/u
const RE_KOREAN = /^ko\b/i
const RE_LINE_BREAK = /\n/g

/** Like `flattenInline`, with the same offsets, but keeps the line breaks of the source. */
function getText(node: PhrasingContent): string {
  if (node.type === 'text') return node.value
  return isParent(node) ? node.children.map(getText).join('') : 'x'.repeat(flattenInline([node]).length)
}

function isUnspaced(text: string, index: number): boolean {
  const before = [...text.slice(Math.max(0, index - 2), index)].at(-1) ?? ''
  const [after = ''] = text.slice(index + 1, index + 3)
  const pair = before + after
  if (!RE_UNSPACED_PAIR.test(pair) || RE_HANGUL.test(pair) || RE_ALPHANUMERIC_PAIR.test(pair)) return false

  RE_BETWEEN_FIELDS.lastIndex = index
  return !RE_BETWEEN_FIELDS.test(text)
}

/** A line may end or start inside emphasis or a link, so its neighbours come from the whole block. */
function joinLines(paragraph: Paragraph): Paragraph {
  const text = paragraph.children.map(getText).join('')
  const removed = [...text.matchAll(RE_LINE_BREAK)].map(({ index }) => index).filter(index => isUnspaced(text, index))
  if (removed.length === 0) return paragraph

  let offset = 0
  function joinLeaf(node: Nodes): Nodes[] | undefined {
    if (isParent(node)) return undefined

    const start = offset
    offset += getText(node as PhrasingContent).length
    if (node.type !== 'text') return undefined

    const value = node.value.replace(RE_LINE_BREAK, (_, index: number) => (isUnspaced(text, start + index) ? '' : '\n'))
    return value === '' ? [] : [{ ...node, value }]
  }

  const keys = paragraph.data?.keys?.map(key => key - removed.filter(index => index < key).length)
  return { ...rewriteTree(paragraph, { enter: joinLeaf }), data: { ...paragraph.data, keys } }
}

/** Removes the line breaks in Chinese and Japanese text, which would show as spaces. Korean is written with spaces. */
export function joinCjkLines(article: Article, language: string): Article {
  if (RE_KOREAN.test(language)) return article

  const enter = (node: Nodes) => (node.type === 'paragraph' ? joinLines(node) : undefined)
  const directives = article.directives.map(directive =>
    directive.notes ? { ...directive, notes: rewriteTree(directive.notes, { enter }) } : directive,
  )
  return { ...article, tree: rewriteTree(article.tree, { enter }), directives }
}
