import type { Dialect, Ends, FoundMark } from './dialect.ts'
import { within } from './dialect.ts'
import { keepLines, RE_TYPED } from './parts/fields.ts'
import { keepPipes, RE_PIPE_IN_CODE } from './parts/table-pipes.ts'

const OPERAND = '(?=[\\d(]|\\p{L}(?!\\p{L})|\\p{L}+\\()'
/** The name of a quantity, as Δ*p* has it, is no factor. */
const NO_NAME = '(?!(\\*{1,2})\\p{L}[\\p{L}\\p{N}]{0,8}\\1(?![\\p{L}\\p{N}(*]))'

/**
 * What people type and Markdown reads otherwise:
 * products, names of files, lines of their own, emphasis without a space beside it.
 */
export const asTyped: Dialect = {
  blocks: [
    { sign: RE_PIPE_IN_CODE, rewrite: keepPipes },
    { sign: RE_TYPED, rewrite: keepLines },
  ],
  marks: [
    { find: /(?<=\d)~(?=\d)/g, by: () => '\\~' },
    // Products and powers: 3*4*5, 2**10, n*k*m.
    {
      find: new RegExp(`(?<=[\\d)]|(?<![\\p{L}\\p{N}*_])\\p{L})${NO_NAME}\\*{1,2}${OPERAND}`, 'gu'),
      by: ({ match }) => [...match[0]].map(() => '\\*').join(''),
    },
    // Names of files: src/**/*.ts, __init__.py.
    {
      find: /(?<=\/)\*{1,2}(?=\/|\.\w)|(?<![^\s/])\*\*(?=\/)|(?<![\p{L}\p{N}_])__[a-z0-9]+(?:_[a-z0-9]+)*__(?=\.\w|\()/gu,
      by: ({ match }) => match[0].replace(/[*_]/g, '\\$&'),
    },
    { find: /(?<![*\\])(\*{1,2})(?=[^\s*])([^*\n]{1,400})(?<=[^\s*\\])\1(?!\*)/g, by: emphasised },
  ],
}

const RE_SIGN = /[\p{P}\p{S}]/u
/** Scripts that put no space between words, and write signs as wide as letters. */
const RE_UNSPACED = /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}\p{Script=Thai}]/u

/**
 * `**「重要」**な`, `使う**`let`**を`, `**Note:**text`: Markdown asks for a space between such a mark and the letter beside it,
 * which these authors don't write. What it reads by itself is left to it.
 */
function emphasised({ match, text }: FoundMark): Ends | undefined {
  const [whole, mark = '', words = ''] = match
  const before = text[match.index - 1] ?? ' '
  const after = text[match.index + whole.length] ?? ' '
  const isStuck = (sign: string, beside: string) => RE_SIGN.test(sign) && /[\p{L}\p{N}]/u.test(beside)
  const [opens, closes] = [isStuck(words[0]!, before), isStuck(words.at(-1)!, after)]
  const isMeant = (opens && RE_UNSPACED.test(before))
    || (closes && (RE_UNSPACED.test(after) || (mark.length === 2 && /\s/.test(before) && /\p{L}[:.!?]$/u.test(words))))
  return isMeant ? within(mark.length === 2 ? 'strong' : 'em', mark.length) : undefined
}
