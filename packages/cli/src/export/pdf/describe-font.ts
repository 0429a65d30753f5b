import type { Font } from 'fontkit'
import { hashContent, readCache, writeCache } from '#base/cache'

/** An axis of a variable font, such as `wght`. */
export interface FontAxis {
  axisTag: string
  minValue: number
  maxValue: number
  defaultValue: number
}

/** fontkit's types omit this table. Its `variationAxes` throws if an axis has no name. */
type FontWithAxes = Font & { fvar?: { axis: FontAxis[] } }

interface FontDescription {
  axes: FontAxis[]
  /** Those that it has glyphs for. */
  codePoints: number[]
}

/** The result is cached with the font subsets, because fontkit takes a tenth of a second to load. */
export async function describeFont(bytes: Uint8Array): Promise<FontDescription> {
  const hash = hashContent(bytes)
  const key = `fonts/${hash}.json`
  const cached = readCache<FontDescription>(key, hash)
  if (cached) return cached
  const font = (await import('fontkit')).create(bytes) as FontWithAxes
  const description = {
    axes: font.fvar?.axis ?? [],
    codePoints: font.characterSet.filter(codePoint => font.hasGlyphForCodePoint(codePoint)),
  }
  writeCache(key, hash, description)
  return description
}
