import type { Dialect } from '../dialect.ts'

const RE_SUBSCRIPT = /(?<=[\p{Script=Latin}\p{Script=Greek})^])~([\p{L}\p{N}+\-=()]{1,12})~(?!~)/gu
/** In `2^n+2^-1`, each caret starts an exponent. */
const RE_SUPERSCRIPT = /(?<=[\p{L}\p{N})~])\^([^\s^]{1,16})\^(?![\p{L}\p{N}([{^]|[+-]\p{N}|[+-]\p{L}(?!\p{L}))/gu

/** `H~2~O` and `10^9^`. */
export const superscripts: Dialect = {
  name: 'superscripts',
  selectors: {
    markup: [
      /(?<=[\p{Script=Latin}\p{Script=Greek})])~[\p{L}\p{N}]{1,4}~(?!~)/u,
      /(?<=[\p{L}\p{N})])\^[-−]?[\p{L}\p{N}]{1,4}[+-]?\^(?=[\s.,;:)|]|$)/u,
    ],
  },
  inline: [
    { pattern: RE_SUBSCRIPT, replace: ({ match }) => `<sub>${match[1]}</sub>` },
    { pattern: RE_SUPERSCRIPT, replace: ({ match }) => (isBalanced(match[1]!) ? `<sup>${match[1]}</sup>` : undefined) },
  ],
}

function isBalanced(content: string): boolean {
  let depth = 0
  return [...content].every(char => (depth += char === '(' ? 1 : char === ')' ? -1 : 0) >= 0) && depth === 0
}
