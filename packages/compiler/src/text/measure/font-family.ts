import type { FontFace } from '../../model/branding.ts'
import { isFontFile } from '../../model/branding.ts'

/** Font metadata, as read by fontkit. */
export interface FontFile {
  'familyName': string
  'italicAngle': number
  'unitsPerEm': number
  'OS/2': { usWeightClass: number; xHeight?: number }
  'fvar'?: { axis: { axisTag: string; defaultValue: number }[] }
  'hasGlyphForCodePoint': (codePoint: number) => boolean
  'glyphForCodePoint': (codePoint: number) => { advanceWidth: number; bbox: { maxY: number } }
}

/** Only files that share a name prefix of this length are read, since a folder may hold hundreds of fonts. */
const SHARED_PREFIX_LENGTH = 4

const getBaseName = (path: string) => path.split(/[\\/]/).at(-1)!

/** `font-size-adjust` in the branding styles, which gives every font Inter's x-height. */
const X_HEIGHT = 0.546
/** fontkit can't vary a WOFF2 file, so a heavier weight is estimated. Inter widens by a little less. */
const WIDENING_PER_WEIGHT = 0.1 / 300

const findWeightAxis = (font: FontFile) => font.fvar?.axis.find(({ axisTag }) => axisTag.trim() === 'wght')

function getFontWeight(font: FontFile): string {
  return findWeightAxis(font) ? '100 900' : `${font['OS/2'].usWeightClass}`
}

function measureCharacter(font: FontFile, codePoint: number, weight: number): number | undefined {
  try {
    if (!font.hasGlyphForCodePoint(codePoint)) return undefined
    const xHeight = font['OS/2'].xHeight || (font.hasGlyphForCodePoint(0x78) && font.glyphForCodePoint(0x78).bbox.maxY)
    const scale = xHeight && xHeight > 0 ? X_HEIGHT / xHeight : 1 / font.unitsPerEm
    const extraWeight = Math.max(0, weight - (findWeightAxis(font)?.defaultValue ?? weight))
    return font.glyphForCodePoint(codePoint).advanceWidth * scale * (1 + extraWeight * WIDENING_PER_WEIGHT)
  } catch {
    // fontkit reads a table on first use, and has no error type for a damaged one.
    return undefined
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
  read: (path: string) => FontFile | undefined,
): ({ path: string; isItalic: boolean } & Required<Pick<FontFace, 'weight' | 'measure'>>)[] | undefined {
  const named = read(path)
  if (!named) return undefined
  const getStyle = (path: string, font: FontFile) => ({
    path,
    weight: getFontWeight(font),
    isItalic: font.italicAngle !== 0,
    measure: (codePoint: number, weight: number) => measureCharacter(font, codePoint, weight),
  })
  const family = [getStyle(path, named)]
  const prefix = getBaseName(path).slice(0, SHARED_PREFIX_LENGTH)
  const isNear = (other: string) => isFontFile(other) && getBaseName(other).startsWith(prefix)
  for (const other of siblings.filter(isNear).sort()) {
    const font = read(other)
    const style = font?.familyName === named.familyName ? getStyle(other, font) : undefined
    if (style && !family.some(({ weight, isItalic }) => weight === style.weight && isItalic === style.isItalic))
      family.push(style)
  }
  return family
}
