import katex from 'katex'
import { hasNumberedRows, toInlineTex } from './render-formula.ts'

/** Unicode's letters and digits for each `mathvariant`. Those that were encoded earlier are outside the ranges. */
const ALPHABETS: Record<string, RegExp> = {
  'bold': /[\u{1D400}-\u{1D433}\u{1D6A8}-\u{1D6E1}\u{1D7CE}-\u{1D7D7}]/u,
  'bold-italic': /[\u{1D468}-\u{1D49B}\u{1D71C}-\u{1D755}\u{1D7CE}-\u{1D7D7}]/u,
  'double-struck': /[\u{1D538}-\u{1D56B}\u{1D7D8}-\u{1D7E1}ℂℍℕℙℚℝℤ]/u,
  'fraktur': /[\u{1D504}-\u{1D537}ℭℌℑℜℨ]/u,
  'monospace': /[\u{1D670}-\u{1D6A3}\u{1D7F6}-\u{1D7FF}]/u,
  'sans-serif': /[\u{1D5A0}-\u{1D5D3}\u{1D7E2}-\u{1D7EB}]/u,
  'script': /[\u{1D49C}-\u{1D4CF}ℬℰℱℋℐℒℳℛℯℊℴ]/u,
}

const listCharacters = (first: number, length: number) =>
  Array.from({ length }, (_, offset) => String.fromCodePoint(first + offset))

/** The blocks Letterlike Symbols and Mathematical Alphanumeric Symbols, with the plain letter of each. */
const STYLED_LETTERS = [...listCharacters(0x2100, 80), ...listCharacters(0x1d400, 1024)].map(styled => ({
  styled,
  plain: styled.normalize('NFKC'),
}))

const RE_STYLED_TEXT = /(<m[in] mathvariant="([\w-]+)">)([^<&]+)/g

function styleLetter(letter: string, alphabet: RegExp): string {
  const normalized = letter.normalize('NFKC')
  const matches = STYLED_LETTERS.filter(({ plain, styled }) => plain === normalized && alphabet.test(styled))
  // Variants such as ϵ come after the letters that they normalize to.
  return matches.at(letter === normalized ? 0 : -1)?.styled ?? letter
}

/** Renders MathML, which needs no style sheet or fonts. Chromium ignores `mathvariant`, so ℝ must be written as such. */
export function renderMathmlMarkup(tex: string, displayMode: boolean): string {
  // KaTeX's MathML leaves out the numbers of rows.
  const source = displayMode && !hasNumberedRows(tex) ? tex : toInlineTex(tex)
  const markup = katex.renderToString(source, { output: 'mathml', displayMode, throwOnError: false, strict: false })

  return markup.replace(RE_STYLED_TEXT, (match, tag: string, variant: string, text: string) => {
    const alphabet = ALPHABETS[variant]
    return alphabet ? tag + Array.from(text, letter => styleLetter(letter, alphabet)).join('') : match
  })
}
