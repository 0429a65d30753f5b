import type { TextEdit } from '../../../text/apply-edits.ts'
import type { Dialect } from '../dialect.ts'
import type { CollectedContent } from '../shared/collected-content.ts'
import { collectFootnote } from '../shared/collected-content.ts'

/** Footnotes in the text, as in Pandoc, Obsidian and markdown-it. */
export const inlineFootnotes: Dialect = {
  name: 'inline-footnotes',
  selectors: { markup: [/\^\[(?:[^[\]\n]{0,80}\p{L}{2}[,.:]? \S|\p{Lu}\p{Ll}{2}|[<[]?https?:|\p{Lo}{2})/u] },
  inline: [
    {
      pattern: /\^\[/g,
      replace: ({ match, text, collected }) => parseInlineFootnote(text, match.index, collected),
    },
  ],
}

/** Parses an inline footnote: `^[Text [with](links).]`. Ignores regular expressions such as `^[a-z]+`. */
function parseInlineFootnote(text: string, start: number, collected: CollectedContent): TextEdit | undefined {
  let depth = 0
  for (let at = start + 1; at < Math.min(text.length, start + 3000); at++) {
    depth += text[at] === '[' ? 1 : text[at] === ']' ? -1 : 0
    if (depth === 0) {
      const content = text.slice(start + 2, at)
      const isText = /\S/.test(text[start - 1] ?? ' ') ? /\p{L}{2}/u.test(content) : /\p{L}\s/u.test(content)
      return isText && !/[+*{$]/.test(text[at + 1] ?? '') && !/\n[ \t]*\n/.test(content)
        ? { start, end: at + 1, replacement: collectFootnote(collected, content) }
        : undefined
    }
  }
  return undefined
}
