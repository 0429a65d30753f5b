import type { TextEdit } from '../../text/apply-edits.ts'
import type { Dialect, InlineMatch, LineContext, TagContext } from './dialect.ts'
import { hasHidingAttribute } from '../privacy/hiding-attributes.ts'
import { attributes } from './attributes.ts'
import { isInHeading } from './dialect.ts'
import { looseEmphasis } from './loose-emphasis.ts'
import { definitionLists } from './pandoc/definition-lists.ts'
import { convertAttributeList } from './shared/image-options.ts'
import { FIRST_ATTRIBUTE } from './shared/link-attributes.ts'
import { tableOfContents } from './table-of-contents.ts'

/** Attribute lists: `{: .class #id}` in kramdown, `{ .class }` in MkDocs, and the table of contents marker. */
const RE_ATTRIBUTES = /^[ \t>]*\{(?::| ?[.#][\w-])[^{}]*\}[ \t]*$/
/** Unlike Elixir's `{:ok, value}`, it starts with an attribute, an extension or a definition. */
const LIST = String.raw`\{:(?:${FIRST_ATTRIBUTE}|[:/]|\w+:\s|(?:no_)?toc\b)[^{}\n]*\}`

/** A list that starts with a key, in the middle of a line: `**Titan**{: data-type="term"} is`. */
const RE_SPAN_ATTRIBUTES = /(?<=[*_`\])>])\{:[ \t]*[\w-]+=[^{}\n]*\}(?![ \t]*$)/gm
/** The same at the start of a list item, where it applies to the item. */
const RE_ITEM_ATTRIBUTES = /(?<=^[ \t>]{0,40}(?:[-*+]|\d{1,9}[.)])[ \t]{1,4})\{:[ \t]*[\w-]+=[^{}\n]*\}[ \t]+(?=\S)/gm
/** A line of a list, a quote or an indented block. */
const RE_NESTED_LINE = /^(?:[ \t>]|[-*+:] |\d+[.)] )/

const RE_TAG = /<(\/?)([a-z][\w-]*)((?:\s[^<>]*)?)>/gi
const RE_MARKDOWN = /\smarkdown(?=[\s=]|$)/

/** Removes the tags of elements that contain Markdown, such as `<div markdown="1">` in kramdown and MkDocs. */
function unwrapMarkdownInHtml({ text, codeAt }: TagContext): TextEdit[] {
  if (!RE_MARKDOWN.test(text)) return []
  const open = new Map<string, boolean[]>()
  return [...text.matchAll(RE_TAG)].flatMap(
    ({ 0: tag, 1: slash, 2: name = '', 3: attributes = '', index }): TextEdit[] => {
      if (attributes.endsWith('/') || codeAt(index) !== undefined) return []
      const opened = open.get(name) ?? []
      open.set(name, opened)
      const isRemoved = slash ? opened.pop() : RE_MARKDOWN.test(attributes)
      if (!slash) opened.push(isRemoved === true)
      return isRemoved ? [{ start: index, end: index + tag.length, replacement: '' }] : []
    },
  )
}

/** An attribute list right below a code block has its options. Without a language, they would be taken for one. */
function moveToFence(list: string, lines: string[], at: number): void {
  const closing = /^[ \t>]*(?:`{3,}|~{3,})(?=[ \t]*$)/.exec(lines[at - 1] ?? '')?.[0]
  if (!closing || list.includes('`') || list.includes('<!--')) return

  let opening = at - 2
  while (opening >= 0 && !lines[opening]!.startsWith(closing)) opening--
  if (/[`~][ \t]*\w/.test(lines[opening] ?? '')) lines[opening] += ` ${list.replace(/^[ \t>]*\{:?/, '{')}`
}

/** A lone `^` ends the block above it. Between two lines of a paragraph, it is text. */
function isEndOfBlock({ line, lines, at, isFormula }: LineContext): boolean {
  if (line.trimEnd() !== '^' || isFormula(at)) return false
  return [lines[at - 1] ?? '', lines[at + 1] ?? ''].some(
    other => ['', '^'].includes(other) || RE_NESTED_LINE.test(other),
  )
}

function convertSpanAttributes({ match, text }: InlineMatch): string {
  return /[)\]]/.test(text[match.index - 1] ?? '') ? convertAttributeList(match[0]) : ''
}

/** kramdown (Jekyll): attribute lists, end-of-block markers and Markdown inside HTML. */
export const kramdown: Dialect = {
  name: 'kramdown',
  selectors: {
    markup: [
      new RegExp(LIST),
      // The end of a list or a definition.
      /^[-*:] [^\n]+\n\n?\^\n/m,

      /(?<=\S[ \t]{0,9}\n)[ \t>]*\{ ?\.[a-z][^{}\n]*\}[ \t]*$|^#.*\n\{ ?#[a-z][^{}\n]*\}[ \t]*$/im,
      /<[a-z][^<>]{0,500}\smarkdown(?=[\s=>])/,
    ],
  },
  extends: [attributes, definitionLists, looseEmphasis, tableOfContents],
  tags: unwrapMarkdownInHtml,
  line(context) {
    const { line, lines, at } = context
    if (isEndOfBlock(context)) return ''
    if (/^[ \t]*[*-] TOC$/i.test(line) && /^\s*\{:toc/.test(lines[at + 1] ?? '')) return ''
    if (!RE_ATTRIBUTES.test(line)) return undefined
    const id = /#([\w-]+)/.exec(line)?.[1]
    if (id && /^#{1,6}\s/.test(lines[at - 1] ?? '') && !lines[at - 1]!.endsWith('}')) lines[at - 1] += ` {#${id}}`
    moveToFence(line, lines, at)
    return ''
  },
  inline: [
    {
      pattern: new RegExp(String.raw`${LIST}(?=[ \t]*$)|\{:\s?[.#][^{}\n]*\}`, 'gm'),
      replace: convertSpanAttributes,
    },
    {
      pattern: RE_SPAN_ATTRIBUTES,
      // A heading's URL comes from its text. A list that failed to hide its span stays, so that the author notices.
      replace: found =>
        isInHeading(found) || hasHidingAttribute(found.match[0]) ? undefined : convertSpanAttributes(found),
    },
    { pattern: RE_ITEM_ATTRIBUTES, replace: ({ match }) => (hasHidingAttribute(match[0]) ? undefined : '') },
  ],
}
