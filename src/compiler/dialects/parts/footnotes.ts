import type { Edit, Gathered } from './gathered.ts'
import { withFootnote } from './gathered.ts'

/** `^[Words [with](links).]`: a footnote where it stands. A pattern such as `^[a-z]+` is none. */
export function footnoteAt(text: string, start: number, gathered: Gathered): Edit | undefined {
  let depth = 0
  for (let at = start + 1; at < Math.min(text.length, start + 3000); at++) {
    depth += text[at] === '[' ? 1 : text[at] === ']' ? -1 : 0
    if (depth === 0) {
      const words = text.slice(start + 2, at)
      const isText = /\S/.test(text[start - 1] ?? ' ') ? /\p{L}{2}/u.test(words) : /\p{L}\s/u.test(words)
      return isText && !/[+*{$]/.test(text[at + 1] ?? '') && !/\n[ \t]*\n/.test(words)
        ? { start, end: at + 1, by: withFootnote(gathered, words) }
        : undefined
    }
  }
  return undefined
}
