import type { TextEdit } from '../../text/apply-edits.ts'
import type { Dialect, TagContext } from './dialect.ts'
import { convertAttributeList } from './shared/image-options.ts'

/** Attribute lists: `{: .class #id}` in kramdown, `{ .class }` in MkDocs, and the table of contents marker. */
const RE_ATTRIBUTES = /^[ \t>]*\{(?::| ?[.#][\w-])[^{}]*\}[ \t]*$/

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

/** kramdown (Jekyll): attribute lists and Markdown inside HTML. */
export const kramdown: Dialect = {
  tags: unwrapMarkdownInHtml,
  line({ line, lines, at }) {
    if (/^[ \t]*[*-] TOC$/i.test(line) && /^\s*\{:toc/.test(lines[at + 1] ?? '')) return ''
    if (!RE_ATTRIBUTES.test(line)) return undefined
    const id = /#([\w-]+)/.exec(line)?.[1]
    if (id && /^#{1,6}\s/.test(lines[at - 1] ?? '') && !lines[at - 1]!.endsWith('}')) lines[at - 1] += ` {#${id}}`
    moveToFence(line, lines, at)
    return ''
  },
  inline: [
    {
      pattern: /\{:[^{}\n]*\}(?=[ \t]*$)|\{:\s?[.#][^{}\n]*\}/gm,
      replace: ({ match, text }) => (/[)\]]/.test(text[match.index - 1] ?? '') ? convertAttributeList(match[0]) : ''),
    },
  ],
}
