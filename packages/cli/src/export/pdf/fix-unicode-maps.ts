/** Chromium derives a font's ToUnicode map from its glyphs, which is wrong where characters and glyphs aren't one to one. */
import type { PdfDict, PdfFile } from './pdf-file.ts'
import { decodeUtf16Hex, getDict } from './pdf-file.ts'

/** The UTF-16 text of each glyph code, both in hex. */
type GlyphTexts = Map<string, string>

/** A change of font, the start of a span with its real text, or the glyph that ends a span. */
const RE_TEXT_OPERATOR = /\/(\w+) [\d.]+ Tf|\/ActualText <FEFF([\dA-F]+)>|<([\dA-F]+)> Tj(\s+EMC)?/g
const RE_CJK_CHARACTER = /^[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{scx=Hangul}\uFF01-\uFF60]$/u
/** The placeholder box, which must keep counting as missing text. */
const RE_NOTDEF = /^0+$/

/** Adds the glyphs of a page or a form that have an `ActualText` to those of their fonts. */
function collectGlyphTexts(pdf: PdfFile, owner: string, textsByFont: Map<PdfDict, GlyphTexts>): void {
  const fonts = getDict(pdf, owner, 'Resources', 'Font')
  if (!fonts) return

  const content = pdf.readStream(getDict(pdf, owner)?.get('Contents') ?? owner)
  let font: PdfDict | undefined
  let spanText: string | undefined

  for (const [, fontName, actualText, code, endsSpan] of content.matchAll(RE_TEXT_OPERATOR)) {
    if (fontName) {
      font = getDict(pdf, fonts, fontName)
      continue
    }
    if (
      font &&
      code &&
      endsSpan &&
      spanText &&
      !RE_NOTDEF.test(code) &&
      RE_CJK_CHARACTER.test(decodeUtf16Hex(spanText))
    )
      textsByFont.getOrInsert(font, new Map()).set(code, spanText)
    spanText = actualText
  }
}

/**
 * Makes text searchable in viewers that ignore `ActualText`, such as pdf.js. They would read the apostrophe ’ as the
 * letter ʼ, 门 as the radical that shares its glyph, and the Japanese form of a character in a Chinese font as nothing.
 */
export function fixUnicodeMaps(pdf: PdfFile): void {
  const textsByFont = new Map<PdfDict, GlyphTexts>()
  for (const owner of pdf.findObjects('Resources')) collectGlyphTexts(pdf, owner, textsByFont)

  for (const font of pdf.findObjects('ToUnicode').map(ref => getDict(pdf, ref))) {
    const ref = font?.get('ToUnicode')
    if (!font || typeof ref !== 'string') continue

    // A later entry overrides an earlier one.
    const entries = [...(textsByFont.get(font) ?? [])].map(
      ([code, text]) => `1 beginbfchar\n<${code}> <${text}>\nendbfchar\n`,
    )
    const original = pdf.readStream(ref)
    const fixed = original.replaceAll('<02BC>', '<2019>').replace('endcmap', `${entries.join('')}endcmap`)
    if (fixed !== original) pdf.writeStream(ref, fixed)
  }
}
