/** Chromium derives a font's ToUnicode map from its glyphs, which is wrong where characters and glyphs aren't one to one. */
import type { PDFDocument, PDFObject } from 'pdf-lib'
import { Buffer } from 'node:buffer'
import { decodePDFRawStream, PDFDict, PDFHexString, PDFName, PDFRawStream, PDFRef } from 'pdf-lib'

interface FontUsage {
  /** The UTF-16 text of each glyph code that has an `ActualText`, both in hex. */
  texts: Map<string, string>
  /** The runs of glyph codes without one. They mean what the font's map says. */
  plainRuns: Set<string>
}

/** A change of font, the start of a span with its real text, or the glyph that ends a span. */
const RE_TEXT_OPERATOR = /\/(\w+) [\d.]+ Tf|\/ActualText <FEFF([\dA-F]+)>|<([\dA-F]+)> Tj(\s+EMC)?/g
const RE_CJK_CHARACTER = /^[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{scx=Hangul}\uFF01-\uFF60]$/u
/** The placeholder box, which must keep counting as missing text. */
const RE_NOTDEF = /^0+$/

const APOSTROPHE = '2019'

function readStream(stream: PDFObject | undefined): string {
  return stream instanceof PDFRawStream ? Buffer.from(decodePDFRawStream(stream).decode()).toString('latin1') : ''
}

/** Records how an object uses its fonts, if it is a page or a form. */
function collectGlyphTexts(object: PDFObject, usages: Map<PDFDict, FontUsage>): void {
  const dict = object instanceof PDFRawStream ? object.dict : object
  if (!(dict instanceof PDFDict)) return
  const fonts = dict.lookupMaybe(PDFName.Resources, PDFDict)?.lookupMaybe(PDFName.Font, PDFDict)
  if (!fonts) return

  const content = readStream(dict.lookup(PDFName.Contents) ?? object)
  let font: PDFDict | undefined
  let spanText: string | undefined

  for (const [, fontName, actualText, code, endsSpan] of content.matchAll(RE_TEXT_OPERATOR)) {
    if (fontName) {
      font = fonts.lookupMaybe(PDFName.of(fontName), PDFDict)
      continue
    }
    if (font && code) {
      const { texts, plainRuns } = usages.getOrInsertComputed(font, () => ({ texts: new Map(), plainRuns: new Set() }))
      if (!spanText) plainRuns.add(code)
      else if (endsSpan && !RE_NOTDEF.test(code) && isRestored(spanText)) texts.set(code, spanText)
    }
    spanText = actualText
  }
}

function isRestored(text: string): boolean {
  return text === APOSTROPHE || RE_CJK_CHARACTER.test(PDFHexString.of(`FEFF${text}`).decodeText())
}

/** Whether a glyph is also drawn for the character in the font's map, as for the letter ʼ in Ukrainian. */
function hasPlainUse(code: string, { plainRuns }: FontUsage): boolean {
  const pattern = new RegExp(`^(?:.{${code.length}})*?${code}`)
  return [...plainRuns].some(run => pattern.test(run))
}

/**
 * Makes text searchable in viewers that ignore `ActualText`, such as pdf.js. They would read the apostrophe ’ as the
 * letter ʼ, 门 as the radical that shares its glyph, and the Japanese form of a character in a Chinese font as nothing.
 */
export function fixUnicodeMaps({ context }: PDFDocument): void {
  const usages = new Map<PDFDict, FontUsage>()
  for (const [, object] of context.enumerateIndirectObjects()) collectGlyphTexts(object, usages)

  for (const [font, usage] of usages) {
    const ref = font.get(PDFName.of('ToUnicode'))
    const texts = [...usage.texts].filter(([code, text]) => text !== APOSTROPHE || !hasPlainUse(code, usage))
    if (!(ref instanceof PDFRef) || texts.length === 0) continue

    // A later entry overrides an earlier one.
    const entries = texts.map(([code, text]) => `1 beginbfchar\n<${code}> <${text}>\nendbfchar\n`)
    const map = readStream(context.lookup(ref)).replace('endcmap', `${entries.join('')}endcmap`)
    context.assign(ref, context.flateStream(map))
  }
}
