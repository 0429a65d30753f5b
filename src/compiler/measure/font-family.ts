import { isFontFile } from '../look.ts'

/** What a font's file says of itself, as fontkit reads it. */
export interface FontFile {
  'familyName': string
  'italicAngle': number
  'OS/2': { usWeightClass: number }
  'fvar'?: { axis: { axisTag: string }[] }
}

/** How much of a file's name those of one family share: a folder may hold hundreds of fonts. */
const SHARED = 4

const nameOf = (path: string) => path.split(/[\\/]/).at(-1)!

function weightOf(font: FontFile): string {
  const isVariable = font.fvar?.axis.some(({ axisTag }) => axisTag.trim() === 'wght')
  return isVariable ? '100 900' : `${font['OS/2'].usWeightClass}`
}

/**
 * The font that an article names, with its bold and italic if their files lie beside it.
 * @param path of the file that is named
 * @param beside paths of the files in its folder
 * @param read reads a file as a font, if it is one
 * @returns nothing if the file is no font
 */
export function familyOf(
  path: string,
  beside: readonly string[],
  read: (path: string) => FontFile | undefined,
): { path: string, weight: string, isItalic: boolean }[] | undefined {
  const named = read(path)
  if (!named)
    return undefined
  const styleOf = (path: string, font: FontFile) => ({ path, weight: weightOf(font), isItalic: font.italicAngle !== 0 })
  const family = [styleOf(path, named)]
  const beginning = nameOf(path).slice(0, SHARED)
  const isNear = (other: string) => isFontFile(other) && nameOf(other).startsWith(beginning)
  for (const other of beside.filter(isNear).sort()) {
    const font = read(other)
    const style = font?.familyName === named.familyName ? styleOf(other, font) : undefined
    if (style && !family.some(({ weight, isItalic }) => weight === style.weight && isItalic === style.isItalic))
      family.push(style)
  }
  return family
}
