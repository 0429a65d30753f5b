import type { Edit, Gathered } from './gathered.ts'
import { withFootnote } from './gathered.ts'

const NOTE = '(?:foot|side|margin)-?notes?'
/** Elements that hold a note beside the text: `<d-footnote>`, `<Sidenote>`, and Tufte's `<span class="sidenote">`. */
const RE_OPENING = new RegExp(
  `<((?:d-)?${NOTE}|(?:span|small)(?=[^<>]*\\sclass=["']?[^"'<>]*\\b${NOTE}\\b))(?:\\s[^<>]*)?>`,
  'gi',
)
/** Characters of one note. */
const LONGEST = 3000

/**
 * Notes that HTML sets beside a sentence are footnotes: in the sentence they would be read as a part of it.
 * @param text Markdown
 * @param codeAt the end of the code that a place lies in, if it does
 * @param gathered takes their words
 */
export function notesInHtml(text: string, codeAt: (offset: number) => number | undefined, gathered: Gathered): Edit[] {
  return [...text.matchAll(RE_OPENING)].flatMap(({ 0: opening, 1: name = '', index }): Edit[] => {
    const from = index + opening.length
    const rest = text.slice(from, from + LONGEST)
    const length = rest.search(new RegExp(`</${name}\\s*>`, 'i'))
    const words = rest.slice(0, Math.max(length, 0))
    if (opening.endsWith('/>') || words.trim() === '' || /\n[ \t]*\n/.test(words) || codeAt(index) !== undefined)
      return []
    return [{ start: index, end: text.indexOf('>', from + length) + 1, by: withFootnote(gathered, words) }]
  })
}
