import type { Dialect } from './dialect.ts'
import { unwrapMarkdownInHtml } from './shared/markdown-in-html.ts'

/** Attribute lists: `{: .class #id}` in kramdown, `{ .class }` in MkDocs, and the table of contents marker. */
const RE_ATTRIBUTES = /^[ \t>]*\{(?::| ?[.#][\w-])[^{}]*\}[ \t]*$/

/** kramdown (Jekyll): attribute lists and Markdown inside HTML. */
export const kramdown: Dialect = {
  tags: unwrapMarkdownInHtml,
  line({ line, lines, at }) {
    if (/^[ \t]*[*-] TOC$/i.test(line) && /^\s*\{:toc/.test(lines[at + 1] ?? '')) return ''
    if (!RE_ATTRIBUTES.test(line)) return undefined
    const id = /#([\w-]+)/.exec(line)?.[1]
    if (id && /^#{1,6}\s/.test(lines[at - 1] ?? '') && !lines[at - 1]!.endsWith('}')) lines[at - 1] += ` {#${id}}`
    return ''
  },
  inline: [{ pattern: /\{:[^{}\n]*\}(?=[ \t]*$)|\{:\s?[.#][^{}\n]*\}/gm, replace: () => '' }],
}
