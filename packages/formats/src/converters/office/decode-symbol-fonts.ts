/** Symbol fonts draw other characters than the ones stored: "m" in the Symbol font is "μ". */
import type { WarningSink } from '../types.ts'
import { codePoint } from 'dingbat-to-unicode'

const RE_SYMBOL_FONT = /^(?:symbol|webdings|wingdings(?: [23])?|zapf ?dingbats|mt extra|marlett|monotype sorts)$/i
/** Word stores a symbol font's characters either as they are or at this offset, in the private use area. */
const PRIVATE_OFFSET = 0xf000

/** Unicode added many symbols only for Wingdings, so few fonts have them. Each range has a common look-alike. */
const COMMON_SYMBOLS: [rare: RegExp, common: string][] = [
  [/\u{1F5F8}/u, '✓'],
  [/[\u{1F5D9}\u{1F5F4}\u{1F5F6}\u{1F7A8}-\u{1F7AE}]/u, '✗'],
  [/\u{1F5F9}/u, '☑'],
  [/[\u2BBD\u{1F5F5}\u{1F5F7}]/u, '☒'],
  [/[\u{1F78E}-\u{1F793}]/u, '☐'],
  [/[\u2BBE\u2BBF]/u, '⊗'],
  [/[\u2B58\u{1F53E}\u{1F785}-\u{1F789}]/u, '○'],
  [/[\u{1F78A}\u{1F78B}]/u, '◉'],
  [/[\u2B1D\u{1F78C}\u{1F78D}]/u, '▪'],
  [/[\u{1F794}-\u{1F796}]/u, '▣'],
  [/[\u2BC1\u{1F797}-\u{1F799}\u{1F79D}-\u{1F79F}]/u, '◆'],
  [/[\u{1F7A1}-\u{1F7A7}]/u, '✚'],
  [/[\u{1F7AF}-\u{1F7BF}]/u, '✱'],
  [/[\u{1F7C0}-\u{1F7D4}]/u, '★'],
  [/[\u2B8A\u2B9A]/u, '➢'],
  [/[\u{1F57E}\u{1F57F}]/u, '☎'],
  [/[\u{1F582}\u{1F583}]/u, '✉'],
  [/[\u{1F589}\u{1F58A}]/u, '✎'],
]

function simplifySymbol(symbol: string): string {
  return COMMON_SYMBOLS.find(([rare]) => rare.test(symbol))?.[1] ?? simplifyArrow(symbol)
}

/** Word's AutoCorrect inserts these arrows, which repeat their directions in several weights. */
function simplifyArrow(symbol: string): string {
  const offset = (symbol.codePointAt(0) ?? 0) - 0x1f800
  return offset < 0 || offset > 0x87 ? symbol : '←↑→↓↖↗↘↙'.charAt(offset % (offset < 0x50 ? 4 : 8))
}

export function decodeSymbols(text: string, font: string, warnings: WarningSink): string {
  return text.replaceAll(RE_SYMBOL_FONT.test(font) ? /[\x21-\xFF\uF020-\uF0FF]/g : /[\uF020-\uF0FF]/g, character => {
    const symbol = RE_SYMBOL_FONT.test(font) ? codePoint(font, character.charCodeAt(0) % PRIVATE_OFFSET) : undefined
    if (!symbol) warnings.add('unknown-symbol')
    return symbol ? simplifySymbol(symbol.string) : '\uFFFD'
  })
}
