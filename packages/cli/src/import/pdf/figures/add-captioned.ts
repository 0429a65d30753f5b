import type { TextBlock } from './group-text.ts'
import type { PageParts, Part } from './page-parts.ts'
import { getGap, getHeight, getWidth, isMostlyIn, sharesColumn, unite } from '../pages/boxes.ts'
import { addRegion, findProseIn, getPhrases, growRegion, isCode, isPicture, isTabular, isText } from './page-parts.ts'

/** The parts that aren't in another column, or outside the frame around the caption. */
function findInColumn(caption: TextBlock, { graphics, labels, prose, em }: PageParts): Part[] {
  const frames = [...graphics].filter(graphic => isMostlyIn(caption, graphic))
  const otherColumn = [...prose]
    .filter(block => !sharesColumn(block, caption) && getWidth(block) > 12 * em && getGap(block, caption) < 25 * em)
    .filter(block => ![...graphics].some(graphic => isMostlyIn(block, graphic)))

  return [...graphics, ...labels]
    .filter(part => sharesColumn(part, caption) || !otherColumn.some(block => sharesColumn(block, part)))
    .filter(part => frames.every(frame => isMostlyIn(part, frame)))
}

/** What lies between a caption and the nearest prose on one side of it. */
function findBeside(caption: TextBlock, candidates: Part[], parts: PageParts): Part[] {
  const seed = candidates.toSorted((a, b) => getGap(a, caption) - getGap(b, caption))[0]
  if (!seed || getGap(seed, caption) > 6 * parts.em) return []

  const top = Math.min(seed.bottom, caption.bottom)
  const between = { ...unite([seed, caption]), top, bottom: Math.max(seed.top, caption.top) }
  if (findProseIn(between, parts).some(block => block.phrases.length > 2)) return []

  const members = growRegion(seed, candidates, parts, part => (isText(part) || caption.captionOf === 'table' ? 2 : 5))
  return [...members, ...findProseIn(unite([...members, between]), parts)]
}

/** Adds the figure or table of a caption. Without one, the caption stays text. */
export function addCaptioned(caption: TextBlock, parts: PageParts): void {
  const kind = caption.captionOf!
  const column = findInColumn(caption, parts)
  const above = column.filter(part => part.bottom < caption.top + parts.em / 2)
  const below = column.filter(part => part.top > caption.bottom - parts.em / 2)
  const sides = [above, below]
    .map(candidates => findBeside(caption, candidates, parts))
    .filter(side => getHeight(unite(side)) > 1.5 * parts.em)

  // Tables have their captions above or below, and figures nearly always below.
  const matching = sides.filter(side => (kind === 'table' ? isTabular(getPhrases(side)) : side.some(isPicture)))
  if (kind === 'table') matching.sort((a, b) => getGap(unite(a), caption) - getGap(unite(b), caption))

  // A listing in a frame or between two rules stays code.
  const isFramed = (side: Part[]): boolean =>
    side.filter(part => !isText(part)).length > (isCode(getPhrases(side)) ? 2 : 0)
  const members = matching[0] ?? sides.find(isFramed)
  if (members) addRegion(kind, members, parts, caption.phrases)
}

/** Gives a caption that found no figure to one that was found without it. */
export function attachLeftoverCaption({ phrases, ...box }: TextBlock, { regions, em }: PageParts): void {
  if (regions.some(region => region.caption === phrases)) return

  const region = regions.find(other => other.caption.length === 0 && getGap(other, box) < 3 * em)
  if (region) region.caption = phrases
}
