import type { FontFace } from '../../model/branding.ts'
import { isFontFile } from '../../model/branding.ts'

/** The part of fontkit's `Font` that is needed to measure text. */
export interface FontFile {
  'familyName': string | null
  'italicAngle': number
  'unitsPerEm': number
  'OS/2': { usWeightClass: number; xHeight?: number }
  'fvar'?: { axis: { axisTag: string }[] }
  'getVariation': (axes: { wght: number }) => FontFile
  'hasGlyphForCodePoint': (codePoint: number) => boolean
  'glyphForCodePoint': (codePoint: number) => { advanceWidth: number; bbox: { maxY: number } }
}

/** Several fonts in one file, which browsers don't load. */
interface FontCollection {
  fonts: unknown[]
}

/** Only files that share a name prefix of this length are read, since a folder may hold hundreds of fonts. */
const SHARED_PREFIX_LENGTH = 4

const getBaseName = (path: string) => path.split(/[\\/]/).at(-1)!

/** `font-size-adjust` in the branding styles, which gives every font Inter's x-height. */
const X_HEIGHT = 0.546

/** fontkit's `variationAxes` throws if an axis has no name. */
const hasWeightAxis = (font: FontFile) => font.fvar?.axis.some(({ axisTag }) => axisTag === 'wght')

function getFontWeight(font: FontFile): string {
  return hasWeightAxis(font) ? '100 900' : `${font['OS/2'].usWeightClass}`
}

function measureCharacter(font: FontFile, codePoint: number): number | undefined {
  if (!font.hasGlyphForCodePoint(codePoint)) return undefined

  const xHeight = font['OS/2'].xHeight || (font.hasGlyphForCodePoint(0x78) && font.glyphForCodePoint(0x78).bbox.maxY)
  const scale = xHeight && xHeight > 0 ? X_HEIGHT / xHeight : 1 / font.unitsPerEm
  return font.glyphForCodePoint(codePoint).advanceWidth * scale
}

function createMeasurer(font: FontFile): NonNullable<FontFace['measure']> {
  const byWeight: Record<number, FontFile> = {}

  return (codePoint, weight) => {
    try {
      byWeight[weight] ??= hasWeightAxis(font) ? font.getVariation({ wght: weight }) : font
      return measureCharacter(byWeight[weight], codePoint)
    } catch {
      // fontkit reads a table on first use, and has no error type for a damaged one.
      return undefined
    }
  }
}

/**
 * Finds a font and its bold and italic variants in the same folder.
 * @param path the font file that the article names
 * @param siblings paths of the files in its folder
 * @param read parses a font file, or returns undefined
 * @returns undefined if the file is not a font
 */
export function findFontFamily(
  path: string,
  siblings: readonly string[],
  read: (path: string) => FontFile | FontCollection | undefined,
): ({ path: string; isItalic: boolean } & Required<Pick<FontFace, 'weight' | 'measure'>>)[] | undefined {
  const named = read(path)
  if (!named || 'fonts' in named) return undefined

  const getStyle = (path: string, font: FontFile) => ({
    path,
    weight: getFontWeight(font),
    isItalic: font.italicAngle !== 0,
    measure: createMeasurer(font),
  })
  const family = [getStyle(path, named)]
  const prefix = getBaseName(path).slice(0, SHARED_PREFIX_LENGTH)
  const isNear = (other: string) => isFontFile(other) && getBaseName(other).startsWith(prefix)
  for (const other of siblings.filter(isNear).sort()) {
    const font = read(other)
    if (!font || 'fonts' in font || font.familyName !== named.familyName) continue

    const style = getStyle(other, font)
    if (!family.some(({ weight, isItalic }) => weight === style.weight && isItalic === style.isItalic))
      family.push(style)
  }
  return family
}
