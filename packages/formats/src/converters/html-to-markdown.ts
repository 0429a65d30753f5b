/** Converts a word processor's HTML to Markdown, keeping headings, lists, tables and emphasis. */
import type { Element, Root as HtmlRoot } from 'hast'
import { toMarkdown } from 'mdast-util-to-markdown'
import remarkGfm from 'remark-gfm'
import { unified } from 'unified'
import { markFootnotes } from './html-footnotes.ts'
import { convertHtmlTree, parseHtmlFragment } from './html-to-mdast.ts'

/** Google Docs wraps everything in a `<b>` with normal font weight. */
const RE_NOT_BOLD = /<b\s[^>]*font-weight:\s*normal[^>]*>([\s\S]*)<\/b>/i
/** Word writes list items as paragraphs that contain their bullets. */
const RE_WORD_ITEM = /<p\s[^>]*mso-list:[^>]*>([\s\S]*?)<\/p>/gi
const RE_WORD_BULLET = /<!--\[if !supportLists\]-->([\s\S]*?)<!--\[endif\]-->/i
/** A link target without an `href`. */
const RE_ANCHOR = /<a(?: (?:id|name)="[^"]*")+>([\s\S]*?)<\/a>/gi
/** Word restarts emphasis for each text run and includes surrounding spaces in it. */
const EMPHASIS: [RegExp, string][] = [
  [/<(strong|b)><(em|i)>([^<]*)<\/\2><\/\1>/g, '<$2><$1>$3</$1></$2>'],
  [/<\/(strong|b|em|i)>(\s*)<\1>/g, '$2'],
  [/<(strong|b|em|i)>(\s+)/g, '$2<$1>'],
  [/(\s+)<\/(strong|b|em|i)>/g, '</$2>$1'],
]
const RE_ADJACENT_LISTS = /<\/(ul|ol)>\s*<\1>/g

function convertWordListItem(_: string, text: string): string {
  const bullet = RE_WORD_BULLET.exec(text)?.[1] ?? ''
  const list = /\d/.test(bullet.replaceAll(/<[^>]*>/g, '')) ? 'ol' : 'ul'
  return `<${list}><li>${text.replace(RE_WORD_BULLET, '')}</li></${list}>`
}

/** How Word marks hidden text, tracked deletions and comments on the clipboard. */
const RE_PRIVATE_STYLE = /display:\s*none|mso-hide:\s*all|mso-element:\s*comment|mso-special-character:\s*comment/i
const RE_PRIVATE_CLASS = /\b(?:msoDel|msocomanchor)\b/i

function removePrivateElements(parent: HtmlRoot | Element): void {
  const isPrivate = ({ properties: { hidden, style = '', className = [] } }: Element) =>
    hidden || RE_PRIVATE_STYLE.test(String(style)) || RE_PRIVATE_CLASS.test(String(className))
  parent.children = parent.children.filter(child => child.type !== 'element' || !isPrivate(child))
  parent.children.forEach(child => child.type === 'element' && removePrivateElements(child))
}

export function htmlToMarkdown(html: string): string {
  const body = /<!--StartFragment-->([\s\S]*)<!--EndFragment-->/.exec(html)?.[1] ?? html
  const joined = EMPHASIS.reduce((html, [runs, by]) => html.replaceAll(runs, by), body)
  const value = joined
    .replaceAll(RE_ANCHOR, '$1')
    .replace(RE_NOT_BOLD, '$1')
    .replaceAll(RE_WORD_ITEM, convertWordListItem)
    .replaceAll(RE_ADJACENT_LISTS, '')
  const page = parseHtmlFragment(value)
  removePrivateElements(page)
  const tree = convertHtmlTree(markFootnotes(page))
  const gfm = unified().use(remarkGfm).freeze().data('toMarkdownExtensions')
  return toMarkdown(tree, { bullet: '-', extensions: gfm?.flat() as never })
}
