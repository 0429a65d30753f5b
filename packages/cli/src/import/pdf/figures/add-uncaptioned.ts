import type { Graphic } from '../pages/find-graphics.ts'
import type { Box } from '../pages/types.ts'
import type { PageParts, Part } from './page-parts.ts'
import { getArea, getGap, getHeight, getWidth, intersect, isMostlyIn, pad, unite } from '../pages/boxes.ts'
import { toRows } from './group-text.ts'
import { addRegion, findProseIn, getPhrases, growRegion, isCode, isPicture, isTabular, isText } from './page-parts.ts'

const getShortSide = (box: Box): number => Math.min(getWidth(box), getHeight(box))

/** A grid, or rules of equal width, around text in columns. */
function addRuledTable(rule: Graphic, parts: PageParts): void {
  const { em } = parts
  const isAligned = (other: Graphic): boolean =>
    other.kind === 'rules' &&
    other.top >= rule.top &&
    Math.abs(other.left - rule.left) + Math.abs(other.right - rule.right) < em
  let table: Part[] = []

  for (const last of getHeight(rule) > em ? [rule] : [...parts.graphics].filter(isAligned)) {
    const box = pad(unite([rule, last]), 1)
    const inside = [...parts.graphics, ...parts.labels, ...parts.prose].filter(part => isMostlyIn(part, box))
    const phrases = getPhrases(inside)
    const hasParagraphs = inside.some(part => isText(part) && (part.captionOf || part.text.length > 200))
    if (hasParagraphs || parts.regions.some(region => getGap(region, box) < 0)) break

    const isListing = isCode(phrases) && toRows(phrases).every(row => row.length < 3)
    if (rule.isGrid || (isTabular(phrases) && !isListing)) table = inside
    else if (table.length > 0) break
  }

  if (table.length > 0) addRegion('table', table, parts)
}

/** Whether it only sets prose off, like the box of a note. */
function isBehindProse(graphic: Graphic, parts: PageParts): boolean {
  if (graphic.kind === 'bitmap') return false

  const proseArea = findProseIn(graphic, parts).reduce((sum, block) => sum + getArea(block), 0)
  return proseArea > (graphic.kind === 'rules' ? 0 : getArea(graphic) / 4)
}

/** Whether it is on a line of a paragraph, like a drawn formula. */
function isWithinProse(graphic: Graphic, { prose, em }: PageParts): boolean {
  return getHeight(graphic) < 2 * em && [...prose].some(block => isMostlyIn(graphic, pad(block, em / 4)))
}

/** Plain frames below each other are notes or listings. Several others are a diagram. */
function isDiagram(members: Part[], em: number): boolean {
  const frames = members.filter(part => !isText(part) && getShortSide(part) > em)
  const isStacked = frames.every(frame => Math.abs(frame.left - frames[0]!.left) < em)
  const hasGrid = frames.some(frame => !isText(frame) && frame.isGrid)
  return frames.length > 2 && (hasGrid || (!isStacked && !isCode(getPhrases(members))))
}

/** A shaded table looks like a drawing, but its rows have equal numbers of cells. */
function hasRegularRows(members: Part[]): boolean {
  const rows = toRows(getPhrases(members))
  const regular = rows.filter(row => row.length > 1 && row.length === rows.at(-1)!.length)
  return regular.length > 1 && regular.length > 0.7 * rows.length
}

function addPicture(seed: Graphic, candidates: Part[], parts: PageParts): void {
  const { em } = parts
  // Text above or below a picture is less often its label than text beside it.
  const getReach = (part: Part, region: Box): number => (isText(part) && getHeight(intersect(part, region)) < 0 ? 1 : 3)
  const members = growRegion(seed, candidates, parts, getReach)

  const box = unite(members.filter(part => !isText(part)))
  if (getShortSide(box) < 1.5 * em || getArea(box) < 16 * em * em) return

  // Prose on a picture stays text too, since the picture may be only its background.
  if (isPicture(seed) || isDiagram(members, em)) addRegion(hasRegularRows(members) ? 'table' : 'figure', members, parts)
}

/** Adds bitmaps, drawings and ruled tables. */
export function addUncaptioned(parts: PageParts): void {
  const { graphics, labels, em } = parts
  const free = [...graphics].filter(graphic => !isBehindProse(graphic, parts) && !isWithinProse(graphic, parts))
  const seeds = free.filter(graphic => getArea(graphic) > 2 * em * em).sort((a, b) => getArea(b) - getArea(a))

  function addPictures(starts: Graphic[]): void {
    for (const seed of starts) {
      if (graphics.has(seed)) addPicture(seed, [...free.filter(graphic => graphics.has(graphic)), ...labels], parts)
    }
  }

  addPictures(seeds.filter(isPicture))
  addPictures(seeds.filter(seed => !isPicture(seed) && getShortSide(seed) > em))
  for (const graphic of graphics)
    if (graphic.kind === 'rules' && getWidth(graphic) > 6 * em) addRuledTable(graphic, parts)
}
