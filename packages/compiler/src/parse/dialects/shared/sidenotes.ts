import type { TextEdit } from '../../../text/apply-edits.ts'
import type { TagContext } from '../dialect.ts'
import { collectFootnote } from './collected-content.ts'

const NOTE = '(?:foot|side|margin)-?notes?'
/** Sidenote elements: `<d-footnote>`, `<Sidenote>`, and Tufte's `<span class="sidenote">`. */
const RE_OPENING = new RegExp(
  `<((?:d-)?${NOTE}|(?:span|small)(?=[^<>]*\\sclass=["']?[^"'<>]*\\b${NOTE}\\b))(?:\\s[^<>]*)?>`,
  'gi',
)
const MAX_NOTE_LENGTH = 3000

/** Turns HTML sidenotes into footnotes, so that they don't read as part of the sentence. */
export function convertSidenotes({ text, codeAt, collected }: TagContext): TextEdit[] {
  return [...text.matchAll(RE_OPENING)].flatMap(({ 0: opening, 1: name = '', index }): TextEdit[] => {
    const from = index + opening.length
    const rest = text.slice(from, from + MAX_NOTE_LENGTH)
    const length = rest.search(new RegExp(`</${name}\\s*>`, 'i'))
    const content = rest.slice(0, Math.max(length, 0))
    if (opening.endsWith('/>') || content.trim() === '' || /\n[ \t]*\n/.test(content) || codeAt(index) !== undefined)
      return []
    return [
      { start: index, end: text.indexOf('>', from + length) + 1, replacement: collectFootnote(collected, content) },
    ]
  })
}
