import type { PicturePart } from '../../types.ts'
import type { Glyph, PaintedPart } from './types.ts'
import { encodePhoto } from './canvas.ts'
import { continuesLine, joinGlyphs } from './read-glyphs.ts'

/** Returns plain data, with lines of text instead of glyphs. */
export function toPictureParts(parts: PaintedPart[]): PicturePart[] {
  const groups: (Exclude<PaintedPart, Glyph> | Glyph[])[] = []
  for (const part of parts) {
    const last = groups.at(-1)
    if (part.type === 'glyph' && Array.isArray(last) && continuesLine(last, part)) last.push(part)
    else groups.push(part.type === 'glyph' ? [part] : part)
  }

  return groups.flatMap((group): PicturePart[] => {
    if (Array.isArray(group)) return joinGlyphs(group)
    if (group.type === 'path') return [group]
    return [{ type: 'image', box: group.box, alt: '', image: encodePhoto(group), click: group.click }]
  })
}
