import type { Graphic } from '../pages/find-graphics.ts'
import type { Box, PageFigure } from '../pages/types.ts'
import type { Phrase, TextBlock } from './group-text.ts'
import { getGap, isMostlyIn, unite } from '../pages/boxes.ts'
import { getShare, toRows } from './group-text.ts'

export interface FigureRegion extends Box, Pick<PageFigure, 'kind' | 'bodySize'> {
  /** The text that the image replaces. */
  labels: Phrase[]
  caption: Phrase[]
}

/** What no figure has taken yet. */
export interface PageParts {
  graphics: Set<Graphic>
  labels: Set<TextBlock>
  /** Paragraphs, headings, lists and captions. */
  prose: Set<TextBlock>
  regions: FigureRegion[]
  /** In points: the body's font size, but no more than a printed page's. */
  em: number
}

export type Part = Graphic | TextBlock

export const isText = (part: Part): part is TextBlock => 'phrases' in part
export const isPicture = (part: Part): boolean => !isText(part) && part.kind !== 'rules'
export const getPhrases = (parts: Part[]): Phrase[] => parts.filter(isText).flatMap(block => block.phrases)
export const isCode = (phrases: Phrase[]): boolean => getShare(phrases, run => run.font.isMonospace) > 0.7

export function findProseIn(box: Box, parts: PageParts): TextBlock[] {
  return [...parts.prose].filter(block => !block.captionOf && isMostlyIn(block, box))
}

export function isTabular(phrases: Phrase[]): boolean {
  const rows = toRows(phrases)
  const withCells = rows.filter(row => row.length > 1)
  return withCells.length >= 2 && withCells.length >= rows.length / 2
}

/**
 * Adds nearby parts to a region, for as long as it covers no prose.
 * `getReach`: how far from the region a part may be, in ems.
 */
export function growRegion(
  seed: Part,
  candidates: Part[],
  parts: PageParts,
  getReach: (part: Part, region: Box) => number,
): Part[] {
  const members = new Set([seed])
  const sorted = candidates.toSorted((a, b) => getGap(a, seed) - getGap(b, seed))
  const obstacles = [...parts.prose, ...parts.regions]
  let box: Box = seed
  let count = 0

  while (count < members.size) {
    count = members.size
    for (const part of sorted) {
      if (members.has(part) || getGap(part, box) > getReach(part, box) * parts.em) continue

      const grown = unite([box, part])
      const isNewlyCovered = (other: Box): boolean =>
        getGap(other, grown) < -1 && getGap(other, box) >= -1 && !isMostlyIn(other, part)
      if (obstacles.some(isNewlyCovered)) continue

      members.add(part)
      box = grown
    }
  }
  return [...members]
}

export function addRegion(kind: FigureRegion['kind'], members: Part[], parts: PageParts, caption: Phrase[] = []): void {
  for (const part of members) {
    if (!isText(part)) parts.graphics.delete(part)
    else if (!parts.labels.delete(part)) parts.prose.delete(part)
  }
  parts.regions.push({ ...unite(members), kind, labels: getPhrases(members), caption })
}
