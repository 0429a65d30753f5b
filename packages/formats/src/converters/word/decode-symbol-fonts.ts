/** Symbol fonts draw other characters than the ones stored: "m" in the Symbol font is "μ". */
import type { WarningSink } from '../types.ts'
import { codePoint } from 'dingbat-to-unicode'

const RE_SYMBOL_FONT = /^(?:symbol|webdings|wingdings(?: [23])?|zapf ?dingbats|mt extra|marlett|monotype sorts)$/i
/** Word stores a symbol font's characters either as they are or at this offset, in the private use area. */
const PRIVATE_OFFSET = 0xf000

/** Wingdings' arrows, which Word's AutoCorrect inserts, are in a Unicode block that few fonts have. */
function simplifyArrow(symbol: string): string {
  const offset = (symbol.codePointAt(0) ?? 0) - 0x1f800
  return offset < 0 || offset > 0x87 ? symbol : '←↑→↓↖↗↘↙'.charAt(offset % (offset < 0x50 ? 4 : 8))
}

export function decodeSymbols(text: string, font: string, warnings: WarningSink): string {
  return text.replaceAll(RE_SYMBOL_FONT.test(font) ? /[\x21-\xFF\uF020-\uF0FF]/g : /[\uF020-\uF0FF]/g, character => {
    const symbol = RE_SYMBOL_FONT.test(font) ? codePoint(font, character.charCodeAt(0) % PRIVATE_OFFSET) : undefined
    if (!symbol) warnings.add('unknown-symbol')
    return symbol ? simplifyArrow(symbol.string) : '\uFFFD'
  })
}
