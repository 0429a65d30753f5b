/** The characters of text drawings that packages/client/src/styles/fonts/code-symbols.woff2 has. */
const RE_CODE_SYMBOL = /[\u2190-\u2199\u2500-\u25A1▲△▶▷►▼▽◀◁◄◆◇●✓✗]/

/** Whether a character is one cell wide, although the main code font lacks it. */
export function isCodeSymbol(char: string): boolean {
  return RE_CODE_SYMBOL.test(char)
}
