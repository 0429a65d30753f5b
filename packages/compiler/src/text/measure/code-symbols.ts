import type { LayoutRules } from '../../model/layout-rules.ts'

/** The characters of text drawings that src/styles/fonts/code-symbols.woff2 has. */
const RE_CODE_SYMBOL = /[\u2190-\u2199\u2500-\u25A1▲△▶▷►▼▽◀◁◄◆◇●✓✗]/

/** Code is measured as plain lines, which carry no rules. */
let measuresCodeSymbols = true

/** Whether a character is one cell wide, although the main code font lacks it. */
export function isCodeSymbol(char: string): boolean {
  return measuresCodeSymbols && RE_CODE_SYMBOL.test(char)
}

/** Measures code by these rules while `work` runs. */
export function withCodeRules<T>(rules: LayoutRules, work: () => T): T {
  const outer = measuresCodeSymbols
  measuresCodeSymbols = rules.measuresCodeSymbols
  try {
    return work()
  } finally {
    measuresCodeSymbols = outer
  }
}
