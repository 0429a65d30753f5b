import type { Glyph } from './place-glyphs.ts'
import type { Box, TextRun } from './types.ts'
import { isMostlyIn, unite } from './boxes.ts'

interface PageLink extends Box {
  url: string
}

/** A run with the bounds of its outlines, which a formula's tall signs extend. */
export interface InkedRun extends TextRun {
  ink: Box
  glyphIndexes: number[]
}

/** In ems. */
const MIN_SPACE = 0.11
const MAX_SPACE = 1

/** TeX draws an accent as a glyph of its own. */
const COMBINING_ACCENTS: Record<string, string> = {
  '`': '\u0300',
  '´': '\u0301',
  'ˆ': '\u0302',
  '˜': '\u0303',
  '¯': '\u0304',
  '˘': '\u0306',
  '˙': '\u0307',
  '¨': '\u0308',
  '˚': '\u030A',
  '˝': '\u030B',
  'ˇ': '\u030C',
  '¸': '\u0327',
}
const RE_LIGATURE = /[\uFB00-\uFDFF\uFE70-\uFEFC]/g
const RE_RIGHT_TO_LEFT = /[\p{Script=Hebrew}\p{Script=Arabic}]/u
const RE_LEFT_TO_RIGHT = /[a-z\d]+(?:[ .,:/-][a-z\d]+)*/gi

/** Where a glyph starts, relative to the end of another one and along its baseline. */
function getOffset(from: Glyph, to: Glyph): { gap: number; shift: number } {
  const radians = (from.angle * Math.PI) / 180
  const dx = to.x - from.x
  const dy = to.y - from.y
  return {
    gap: dx * Math.cos(radians) + dy * Math.sin(radians) - from.width,
    shift: Math.abs(dy * Math.cos(radians) - dx * Math.sin(radians)),
  }
}

/** Text is drawn twice for a shadow, an outline or a bolder look. */
function removeDuplicates(glyphs: Glyph[]): Glyph[] {
  const seen = new Map<string, Glyph[]>()
  return glyphs.filter(glyph => {
    const isCopy = (other: Glyph): boolean => Math.hypot(glyph.x - other.x, glyph.y - other.y) < 0.1 * glyph.size
    const row = Math.round(glyph.y / glyph.size)
    if ([row - 1, row, row + 1].some(near => seen.get(`${near} ${glyph.text}`)?.some(isCopy))) return false

    return seen.getOrInsert(`${row} ${glyph.text}`, []).push(glyph)
  })
}

function attachAccents(glyphs: Glyph[]): Glyph[] {
  return glyphs.filter((glyph, index) => {
    if (!Object.hasOwn(COMBINING_ACCENTS, glyph.text)) return true

    const middle = glyph.x + glyph.width / 2
    const base = [glyphs[index + 1], glyphs[index - 1]].find(
      near => near && near.x < middle && middle < near.x + near.width && Math.abs(near.y - glyph.y) < glyph.size / 2,
    )
    if (base) base.text = base.text.replace('ı', 'i') + COMBINING_ACCENTS[glyph.text]
    return !base
  })
}

function toText(parts: string[]): string {
  // A page is drawn from left to right in any script.
  const isReversed = parts.filter(part => RE_RIGHT_TO_LEFT.test(part)).length > parts.length / 2
  const text = isReversed
    ? parts
        .toReversed()
        .join('')
        .replace(RE_LEFT_TO_RIGHT, word => [...word].reverse().join(''))
    : parts.join('')

  return text
    .replace(RE_LIGATURE, ligature => ligature.normalize('NFKC'))
    .replace(/\p{Cc}/gu, '\uFFFD')
    .normalize()
}

/** Joins glyphs into runs. Spaces come from the gaps, because many PDFs have no glyphs for them. */
export function joinGlyphs(glyphs: Glyph[], spaces: Set<number>, uncertain: Set<Glyph>, links: PageLink[]): InkedRun[] {
  const groups: { members: Glyph[]; parts: string[]; url?: string }[] = []

  for (const glyph of attachAccents(removeDuplicates(glyphs))) {
    const url = links.find(link => isMostlyIn(glyph.ink, link))?.url
    const group = groups.at(-1)
    const last = group?.members.at(-1)

    if (group && last) {
      const { gap, shift } = getOffset(last, glyph)
      const em = Math.max(last.size, glyph.size)
      const isOnLine = shift < em * 0.6 && gap > -em / 2 && Math.abs(last.angle - glyph.angle) < 5
      const hasSpace = gap > MIN_SPACE * em || (spaces.has(glyph.index - 1) && gap > 0.03 * em)
      if (isOnLine && hasSpace) group.parts.push(' ')

      const hasSameStyle = last.font === glyph.font && Math.abs(last.size - glyph.size) < 0.1 && group.url === url
      const isAdjacent = isOnLine && shift < em * 0.1 && gap < MAX_SPACE * em
      if (isAdjacent && hasSameStyle && uncertain.has(last) === uncertain.has(glyph)) {
        group.members.push(glyph)
        group.parts.push(glyph.text)
        continue
      }
    }
    groups.push({ members: [glyph], parts: [glyph.text], url })
  }

  return groups.map(({ members, parts, url }) => {
    const { x, y, size, font, angle } = members[0]!
    const last = members.at(-1)!
    const ink = unite(members.map(glyph => glyph.ink))
    const isRotated = Math.abs(angle) > 5
    const box = isRotated ? ink : { left: x, top: y - 0.8 * size, right: last.x + last.width, bottom: y + 0.2 * size }
    return {
      ...box,
      text: toText(parts),
      baseline: y,
      size,
      font,
      url,
      isRotated,
      isColored: members.every(glyph => glyph.isColored),
      isUncertain: uncertain.has(last),
      ink,
      glyphIndexes: members.map(glyph => glyph.index),
    }
  })
}
