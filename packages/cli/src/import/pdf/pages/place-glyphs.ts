import type { Path2D } from '@napi-rs/canvas'
import type { PDFPageProxy } from 'pdfjs-dist'
import type { PDFOperatorList } from 'pdfjs-dist/types/src/display/api.js'
import type { ShownGlyph } from './draw-glyphs.ts'
import type { Box, RunFont } from './types.ts'
import { transformRect } from './boxes.ts'

/** The part of pdf.js's `FontFaceObject` that is used here. It has no published type. */
interface PdfjsFont {
  name?: string
  fontMatrix?: number[]
  bbox?: number[]
  bold?: boolean
  italic?: boolean
  vertical?: boolean
  isType3Font?: boolean
  missingFile?: boolean
  fallbackName: string
  charProcOperatorList?: Map<string | undefined, PDFOperatorList>
  getPathGenerator: (objects: PDFPageProxy['commonObjs'], character: string) => Path2D
}

export interface TextState {
  font?: PdfjsFont
  fontSize: number
  charSpacing: number
  wordSpacing: number
  horizontalScale: number
  rise: number
  renderingMode: number
  /** The fill isn't black, white or grey. */
  isColored: boolean
  /** How far the pen has moved since the start of the line. */
  advance: number
}

export interface Glyph {
  /** Its position among all glyphs of the page. */
  index: number
  text: string
  /** Its number in the font. */
  code: number
  x: number
  y: number
  /** The direction of writing in degrees, clockwise. */
  angle: number
  width: number
  size: number
  font: RunFont
  /** The bounds of its outline, or an estimate. */
  ink: Box
  /** Its rendering mode paints nothing, as in a scan's recognized text. */
  isUnpainted: boolean
  isColored: boolean
  /** The annotation whose appearance it belongs to. */
  annotationId?: string
}

const INVISIBLE_MODE = 3
/** `OPS.setCharWidthAndBounds`, which starts most glyphs of a Type 3 font. */
const SET_GLYPH_BOUNDS = 49
const DEFAULT_UNIT = 0.001
const RE_SUBSET_PREFIX = /^[A-Z]{6}\+/
const RE_BOLD = /bold|black|heavy|demi|-medi(?:ital)?$|^(?:cm|sf|ec)\w{0,2}bx|^cmb\d/i
const RE_ITALIC = /ital|oblique|slant|-\w*it$|^(?:cm|sf|ec)(?:bx)?(?:ti|sl|mi)/i
const RE_MONOSPACE =
  /mono(?!type)|courier|consol|menlo|monaco|typewriter|(?<!uni)code(?!c)|nimbusmon|^(?:cm|sf|ec|tx)\w{0,2}tt/i
/** pdf.js calls a subset monospaced if its few glyphs have one width. */
const RE_SYMBOL_FONT = /math|symbol|dings|^(?:cm|lm|ms[ab]m|eu|tx|px)/i

const styles = new WeakMap<PdfjsFont, RunFont>()
const outlines = new WeakMap<Path2D, number[]>()

function describeFont(font: PdfjsFont): RunFont {
  const name = (font.name ?? '').replace(RE_SUBSET_PREFIX, '')
  return {
    name,
    isBold: Boolean(font.bold) || RE_BOLD.test(name),
    isItalic: Boolean(font.italic) || RE_ITALIC.test(name),
    isMonospace: (font.fallbackName === 'monospace' && !RE_SYMBOL_FONT.test(name)) || RE_MONOSPACE.test(name),
  }
}

/** The height of an em at font size 1. A Type 3 font may have any unit, as TeX's bitmap fonts do. */
function getEmHeight({ isType3Font, fontMatrix, bbox }: PdfjsFont, fontSize: number): number {
  if (!isType3Font || !fontMatrix || !bbox) return 1

  const height = Math.abs((bbox[3]! - bbox[1]!) * fontMatrix[3]!)
  const isOrdinary = height < 2 && fontSize > 1 && height > 0.5
  return isOrdinary ? 1 : height || 1
}

/** In units of the font size, with y upward. */
function getOutline(glyph: ShownGlyph, font: PdfjsFont, page: PDFPageProxy): number[] {
  const { fontMatrix = [DEFAULT_UNIT], charProcOperatorList } = font
  const procedure = charProcOperatorList?.get(glyph.operatorListId)
  if (procedure?.fnArray[0] === SET_GLYPH_BOUNDS) {
    const { left, top, right, bottom } = transformRect(procedure.argsArray[0].slice(2), fontMatrix)
    return [left, top, right, bottom]
  }

  if (font.isType3Font || font.missingFile) {
    const width = glyph.unicode.trim() ? glyph.width * fontMatrix[0]! : 0
    return /[\p{L}\p{N}]/u.test(glyph.unicode) ? [0, 0, width, 0.5] : [0, -0.2, width, 0.6]
  }

  const path = font.getPathGenerator(page.commonObjs, glyph.fontChar)
  return outlines.getOrInsertComputed(path, () => path.computeTightBounds())
}

/**
 * Positions the glyphs of one `showText`, and moves the pen.
 * `matrix`: from the start of the line to the page.
 */
export function placeGlyphs(
  shown: (ShownGlyph | number)[],
  state: TextState,
  matrix: number[],
  page: PDFPageProxy,
): Omit<Glyph, 'index'>[] {
  const { font = { fallbackName: '', missingFile: true } as PdfjsFont, fontSize, horizontalScale, rise } = state
  const [a = 1, b = 0, c = 0, d = 1, e = 0, f = 0] = matrix
  const em = fontSize * getEmHeight(font, fontSize)
  const stretch = Math.hypot(a, b) * horizontalScale
  const size = Math.abs((em * (a * d - b * c)) / Math.hypot(a, b)) || 0
  const angle = (Math.atan2(b * fontSize, a * fontSize) * 180) / Math.PI
  const glyphToPage = [a * horizontalScale, b * horizontalScale, c, d].map(factor => factor * fontSize)

  return shown.flatMap(glyph => {
    if (typeof glyph === 'number') {
      state.advance -= glyph * DEFAULT_UNIT * fontSize * horizontalScale
      return []
    }

    const width = glyph.width * (font.fontMatrix?.[0] ?? DEFAULT_UNIT) * fontSize
    const spacing = state.charSpacing + (glyph.isSpace ? state.wordSpacing : 0)
    const penX = font.vertical ? -width / 2 : state.advance
    const penY = font.vertical ? -state.advance - 0.88 * em : rise
    const x = a * penX + c * penY + e
    const y = b * penX + d * penY + f
    state.advance += (width + spacing) * horizontalScale

    const outline = getOutline(glyph, font, page)
    const hasInk = glyph.isInFont && outline[2]! > outline[0]!
    return {
      // Some fonts call every symbol a space.
      text: hasInk && !glyph.unicode.trim() ? '\uFFFD' : glyph.unicode,
      code: glyph.originalCharCode,
      x,
      y,
      angle,
      width: Math.abs(width * stretch),
      size,
      font: styles.getOrInsertComputed(font, describeFont),
      ink: transformRect(outline, [...glyphToPage, x, y]),
      isUnpainted: state.renderingMode === INVISIBLE_MODE,
      isColored: state.isColored,
    }
  })
}
