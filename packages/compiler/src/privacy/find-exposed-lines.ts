import type { RegionLine } from '../includes/parse-include.ts'
import type { PublicLinesReader } from './public-lines.ts'

const RE_NOT_TEXT = /<!--.*?-->|[^\p{L}\p{N}]/gu

/** Finds the lines of a part of a file that are private in the whole file, through a marker outside the part. */
export function findExposedLines(file: string, part: RegionLine[], readPublicLines: PublicLinesReader): RegionLine[] {
  const inFile = readPublicLines(file)
  const alone = readPublicLines(part.map(({ text }) => text).join('\n'))

  return part.filter(({ line }, index) => {
    const allowed = (inFile[line] ?? '').replace(RE_NOT_TEXT, '')
    const shown = (alone[index] ?? '').replace(RE_NOT_TEXT, '')
    // Such a marker takes the start or the end of a line. Other differences come from converting its syntax.
    return shown !== allowed && (shown.startsWith(allowed) || shown.endsWith(allowed))
  })
}
