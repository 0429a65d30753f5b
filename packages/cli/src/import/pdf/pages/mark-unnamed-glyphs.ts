import type { Glyph } from './place-glyphs.ts'

type CodedGlyph = Pick<Glyph, 'text' | 'code' | 'font'>

const RE_OFFICE_MATH_FONT = /cambria.?math/i

const hasCodeAsText = ({ text, code }: CodedGlyph): boolean => text.codePointAt(0) === code
/** Standard encodings differ from Unicode only between 127 and 255. */
const isRenumbered = (glyph: CodedGlyph): boolean => !hasCodeAsText(glyph) && (glyph.code < 127 || glyph.code > 255)

/**
 * Office names no index or large sign of an equation, and pdf.js then reads its number in the font as a character.
 * That would turn x² into xS, so it becomes U+FFFD.
 */
export function markUnnamedGlyphs(glyphs: CodedGlyph[]): void {
  for (const [font, members] of Map.groupBy(glyphs, glyph => glyph.font)) {
    if (!RE_OFFICE_MATH_FONT.test(font.name) || !members.some(isRenumbered)) continue

    for (const glyph of members) if (hasCodeAsText(glyph) && glyph.text.trim()) glyph.text = '\uFFFD'
  }
}
