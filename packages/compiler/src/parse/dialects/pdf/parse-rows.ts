import { replaceHtmlComments } from '../../../model/html-comments.ts'
import { COMMENT_LINE, COMMENT_START } from '../../../model/sentinel-characters.ts'
import { collapseWhitespace } from '../../../text/collapse-whitespace.ts'

export interface TextLine {
  /** The text without comments, with whitespace collapsed. */
  text: string
}

/** A non-blank line. */
export interface PdfRow extends TextLine {
  /** Zero-based line index. */
  at: number
  /** What precedes it: another line, a blank line or comment, or a page break. */
  above: 'line' | 'gap' | 'page'
}

const RE_PLACEHOLDERS = new RegExp(`[${COMMENT_START}${COMMENT_LINE}]`, 'g')

/** Returns the non-blank lines, ignoring comments such as directives. */
export function parsePdfRows(text: string): PdfRow[] {
  const bare = replaceHtmlComments(
    text,
    ({ source }) => COMMENT_START + `\n${COMMENT_LINE}`.repeat(source.split('\n').length - 1),
  )

  let isPage = false
  let empty = 0
  return bare.split('\n').flatMap((line, at): PdfRow[] => {
    const content = collapseWhitespace(line.replace(RE_PLACEHOLDERS, ''))
    isPage ||= line.includes('\f')
    if (content === '') {
      // A directive on its own line comes with one blank line, which doesn't count.
      empty += line.includes(COMMENT_START) ? -1 : line.includes(COMMENT_LINE) ? 0 : 1
      return []
    }
    const row: PdfRow = { text: content, at, above: isPage ? 'page' : empty > 0 ? 'gap' : 'line' }
    isPage = false
    empty = 0
    return [row]
  })
}

export const endsSentence = ({ text }: TextLine): boolean => /[.!?:;…。！？：；][\])"'”’»]*$/u.test(text)

export const startsLowercase = ({ text }: TextLine): boolean => /^\p{Ll}/u.test(text)

/** Estimates the characters in a full line. Returns undefined if the text is not hard-wrapped. */
export function estimateLineWidth(rows: PdfRow[]): number | undefined {
  const full = rows
    .filter(
      (row, i) => rows[i + 1]?.above === 'line' && !endsSentence(row) && /^[\p{Ll}\p{Lo}]/u.test(rows[i + 1]!.text),
    )
    .map(({ text }) => text.length)
    .sort((one, other) => one - other)
  const width = full[Math.floor(full.length * 0.75)] ?? 0
  return full.length >= 3 && width >= 25 && width <= 200 ? width : undefined
}

const RE_UNSPACED = /^[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Thai}]/u

/** Whether the next line's first word would not have fitted. This is an estimate, since character widths vary. */
export function isFullLine(row: PdfRow, next: PdfRow, width: number): boolean {
  const [word = ''] = next.text.split(' ')
  return row.text.length + 1 + (RE_UNSPACED.test(word) ? 1 : word.length) > width * (endsSentence(row) ? 0.95 : 0.85)
}
