import type { DelimiterReplacement, Dialect, InlineMatch } from './dialect.ts'
import { wrapInElement } from './dialect.ts'
import { escapeTablePipes, mayHaveLiteralPipes } from './shared/escape-table-pipes.ts'
import { convertLetteredLists, RE_LETTERED_ITEM } from './shared/lettered-lists.ts'
import { preserveLineBreaks, RE_SIGNIFICANT_LINES } from './shared/preserve-line-breaks.ts'

const OPERAND = '(?=[\\d(]|\\p{L}(?!\\p{L})|\\p{L}+\\()'
/** An emphasized symbol, as in Δ*p*, is not a multiplication. */
const NOT_EMPHASIZED_SYMBOL = '(?!(\\*{1,2})\\p{L}[\\p{L}\\p{N}]{0,8}\\1(?![\\p{L}\\p{N}(*]))'

/**
 * Plain-text habits that Markdown misreads: multiplication, file globs, significant line breaks, and emphasis without
 * surrounding spaces.
 */
export const plainTextConventions: Dialect = {
  blocks: [
    { detect: mayHaveLiteralPipes, rewrite: escapeTablePipes },
    { detect: RE_LETTERED_ITEM, rewrite: convertLetteredLists },
    { detect: RE_SIGNIFICANT_LINES, rewrite: preserveLineBreaks },
  ],
  inline: [
    { pattern: /(?<=\d)~(?=\d)/g, replace: () => '\\~' },
    // Products and powers: 3*4*5, 2**10, n*k*m.
    {
      pattern: new RegExp(`(?<=[\\d)]|(?<![\\p{L}\\p{N}*_])\\p{L})${NOT_EMPHASIZED_SYMBOL}\\*{1,2}${OPERAND}`, 'gu'),
      replace: ({ match }) => [...match[0]].map(() => '\\*').join(''),
    },
    // File names and globs, such as __init__.py.
    {
      pattern:
        /(?<=\/)\*{1,2}(?=\/|\.\w)|(?<![^\s/])\*\*(?=\/)|(?<![\p{L}\p{N}_])__[a-z0-9]+(?:_[a-z0-9]+)*__(?=\.\w|\()/gu,
      replace: ({ match }) => match[0].replace(/[*_]/g, '\\$&'),
    },
    { pattern: /(?<![*\\])(\*{1,2})(?=[^\s*])([^*\n]{1,400})(?<=[^\s*\\])\1(?!\*)/g, replace: fixFlankingEmphasis },
  ],
}

const RE_PUNCTUATION = /[\p{P}\p{S}]/u
/** Scripts without spaces between words, and with full-width punctuation. */
const RE_UNSPACED = /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}\p{Script=Thai}]/u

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
