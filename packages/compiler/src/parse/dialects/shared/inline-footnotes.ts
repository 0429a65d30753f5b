import type { TextEdit } from '../../../text/apply-edits.ts'
import type { CollectedContent } from './collected-content.ts'
import { collectFootnote } from './collected-content.ts'

/** Parses an inline footnote: `^[Text [with](links).]`. Ignores regular expressions such as `^[a-z]+`. */
export function parseInlineFootnote(text: string, start: number, collected: CollectedContent): TextEdit | undefined {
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
