import type { DelimiterReplacement, Dialect, InlineMatch } from './dialect.ts'
import { wrapInElement } from './dialect.ts'

const RE_EMPHASIS = /(?<![*\\])(\*{1,2})(?=[^\s*])([^*\n]{1,400})(?<=[^\s*\\])\1(?!\*)/g
const RE_PUNCTUATION = /[\p{P}\p{S}]/u
/** Scripts without spaces between words, and with full-width punctuation. */
const RE_UNSPACED = /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}\p{Script=Thai}]/u

/**
 * Handles `**「重要」**な`, `` 使う**`let`**を `` and `**Note:**text`, which CommonMark's flanking rules reject because there
 * is no space beside the delimiter. Other emphasis is left to the parser.
 */
function fixFlankingEmphasis({ match, text }: Pick<InlineMatch, 'match' | 'text'>): DelimiterReplacement | undefined {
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
  selectors: { markup: [text => [...text.matchAll(RE_EMPHASIS)].some(match => fixFlankingEmphasis({ match, text }))] },
  inline: [{ pattern: RE_EMPHASIS, replace: fixFlankingEmphasis }],
}
