import type { DelimiterReplacement, Dialect, InlineMatch } from './dialect.ts'
import { wrapInElement } from './dialect.ts'

const RE_PUNCTUATION = /[\p{P}\p{S}]/u
/** Scripts without spaces between words, and with full-width punctuation. */
const UNSPACED = String.raw`[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}\p{Script=Thai}]`
const RE_UNSPACED = new RegExp(UNSPACED, 'u')

/**
 * Handles `**「重要」**な`, `` 使う**`let`**を `` and `**Note:**text`, which CommonMark's flanking rules reject because there
 * is no space beside the delimiter. Other emphasis is left to the parser.
 */
function fixFlankingEmphasis({ match, text }: InlineMatch): DelimiterReplacement | undefined {
  const [whole, delimiter = '', content = ''] = match
  const before = text[match.index - 1] ?? ' '
  const after = text[match.index + whole.length] ?? ' '
  const isTouching = (edge: string, beside: string) => RE_PUNCTUATION.test(edge) && /[\p{L}\p{N}]/u.test(beside)
  const [opens, closes] = [isTouching(content[0]!, before), isTouching(content.at(-1)!, after)]
  const isEmphasis =
    (opens && RE_UNSPACED.test(before)) ||
    (closes &&
      (RE_UNSPACED.test(after) || (delimiter.length === 2 && /\s/.test(before) && /\p{L}[:.!?]$/u.test(content))))
  return isEmphasis ? wrapInElement(delimiter.length === 2 ? 'strong' : 'em', delimiter.length) : undefined
}

/** Emphasis as Python-Markdown, kramdown, Pandoc and most Chinese and Japanese sites read it. */
export const looseEmphasis: Dialect = {
  name: 'loose-emphasis',
  selectors: {
    markup: [
      new RegExp(String.raw`${UNSPACED}\*{1,2}(?!\*)[\p{P}\p{S}]|(?!\*)[\p{P}\p{S}]\*{1,2}${UNSPACED}`, 'u'),
      /(?<!\S)\*\*\p{Lu}[^*\n]{0,60}\p{L}[:.!?]\*\*\p{L}/u,
    ],
  },
  inline: [
    { pattern: /(?<![*\\])(\*{1,2})(?=[^\s*])([^*\n]{1,400})(?<=[^\s*\\])\1(?!\*)/g, replace: fixFlankingEmphasis },
  ],
}
