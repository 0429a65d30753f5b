import type { RegionLine } from '../includes/extract-region.ts'
import type { PublicLinesReader } from './public-lines.ts'

const RE_NOT_TEXT = /<!--.*?-->|[^\p{L}\p{N}]/gu

function isSubsequence(part: string, whole: string): boolean {
  let offset = 0
  for (const character of part) {
    offset = whole.indexOf(character, offset) + 1
    if (offset === 0) return false
  }
  return true
}

/** Finds the lines of a part of a file that are private in the whole file, through a marker outside the part. */
export function findExposedLines(file: string, part: RegionLine[], readPublicLines: PublicLinesReader): RegionLine[] {
  const inFile = readPublicLines(file)
  const alone = readPublicLines(part.map(({ text }) => text).join('\n'))

  return part.filter(({ line }, index) => {
    const allowed = (inFile[line] ?? '').replace(RE_NOT_TEXT, '')
    const shown = (alone[index] ?? '').replace(RE_NOT_TEXT, '')
    return !isSubsequence(shown, allowed)
  })
}
