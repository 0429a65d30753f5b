import type { Graphic } from '../pages/find-graphics.ts'
import type { ScannedPage } from '../pages/scan-page.ts'
import type { Box, PageFigure } from '../pages/types.ts'
import type { Phrase, TextBlock } from './group-text.ts'
import type { DocumentStyle } from './measure-document.ts'
import { getArea, getGap, getHeight, getWidth, isMostlyIn, pad, sharesColumn, unite } from '../pages/boxes.ts'
import { findEquations } from './find-equations.ts'
import { getShare, groupText, toRows } from './group-text.ts'

export interface FigureRegion extends Box {
  kind: PageFigure['kind']
  /** The text that the image replaces. */
  labels: Phrase[]
  caption: Phrase[]
}

/** What no figure has taken yet. */
interface PageParts {
  graphics: Set<Graphic>
  labels: Set<TextBlock>
  /** Paragraphs, headings, lists and captions. */
  prose: Set<TextBlock>
  regions: FigureRegion[]
  /** In points: the body's font size, but no more than a printed page's. */
  em: number
}

type Part = Graphic | TextBlock

const RE_LIST_ITEM = /^(?:[•◦▪■●○►▶‣–\uE000-\uF8FF]|\d{1,2}(?:\.\d{1,2})*[.)]? \p{Lu}\p{L})/u

const isText = (part: Part): part is TextBlock => 'phrases' in part
const isPicture = (part: Part): boolean => !isText(part) && part.kind !== 'rules'
const isFrame = (part: Part, em: number): boolean => !isText(part) && Math.min(getWidth(part), getHeight(part)) > em
const getPhrases = (parts: Part[]): Phrase[] => parts.filter(isText).flatMap(block => block.phrases)
const isCode = (phrases: Phrase[]): boolean => getShare(phrases, run => run.font.isMonospace) > 0.7

function isProse(block: TextBlock, page: ScannedPage, { bodySize, isRunningLine }: DocumentStyle): boolean {
  const { phrases, size, text } = block
  if (block.captionOf || isRunningLine(phrases[0]!, page)) return true
  if (phrases[0]!.runs[0]!.isRotated) return false

  const longest = Math.max(...phrases.map(phrase => phrase.text.length))
  if (size < 0.93 * bodySize) return longest > 45 && phrases.length > 2
  return (
    longest > 40 ||
    (longest > 25 && phrases.length > 2) ||
    RE_LIST_ITEM.test(text) ||
    (size > 1.15 * bodySize && longest > 15)
  )
}

/** Adds nearby parts to a region, for as long as it covers no prose. */
function growRegion(seed: Part, candidates: Part[], parts: PageParts, reach: (part: Part) => number): Part[] {
  const members = new Set([seed])
  const sorted = candidates.toSorted((a, b) => getGap(a, seed) - getGap(b, seed))
  let box: Box = seed
  let count = 0

  while (count < members.size) {
    count = members.size
    for (const part of sorted) {
      if (members.has(part) || getGap(part, box) > reach(part)) continue

      const grown = unite([box, part])
      const isNewlyCovered = (other: Box): boolean =>
        getGap(other, grown) < -1 && getGap(other, box) >= -1 && !isMostlyIn(other, part)
      if ([...parts.prose, ...parts.regions].some(isNewlyCovered)) continue

      members.add(part)
      box = grown
    }
  }
  return [...members]
}

function addRegion(kind: FigureRegion['kind'], members: Part[], parts: PageParts, caption: Phrase[] = []): void {
  for (const part of members) {
    if (!isText(part)) parts.graphics.delete(part)
    else if (!parts.labels.delete(part)) parts.prose.delete(part)
  }
  parts.regions.push({ ...unite(members), kind, labels: getPhrases(members), caption })
}

const findProseIn = (box: Box, parts: PageParts): TextBlock[] =>
  [...parts.prose].filter(block => !block.captionOf && isMostlyIn(block, box))

/** What lies between a caption and the nearest prose on one side of it. */
function findBesideCaption(caption: TextBlock, side: 'above' | 'below', parts: PageParts): Part[] {
  const { em } = parts
  const otherColumn = [...parts.prose].filter(block => !sharesColumn(block, caption) && getWidth(block) > 12 * em)
  const frames = [...parts.graphics].filter(graphic => isMostlyIn(caption, graphic))
  const candidates = [...parts.graphics, ...parts.labels].filter(part => {
    const isOnSide = side === 'above' ? part.bottom < caption.top + em / 2 : part.top > caption.bottom - em / 2
    const isInColumn =
      sharesColumn(part, caption) ||
      !otherColumn.some(
        block =>
          sharesColumn(block, part) &&
          getGap(block, caption) < 25 * em &&
          !isMostlyIn(block, part) &&
          ![...parts.graphics].some(graphic => isMostlyIn(block, graphic)),
      )
    return isOnSide && isInColumn && frames.every(frame => isMostlyIn(part, frame))
  })

  const seed = candidates.toSorted((a, b) => getGap(a, caption) - getGap(b, caption))[0]
  if (!seed || getGap(seed, caption) > 6 * em) return []

  const span = unite([seed, caption])
  const between =
    side === 'above'
      ? { ...span, top: seed.bottom, bottom: caption.top }
      : { ...span, top: caption.bottom, bottom: seed.top }
  if (findProseIn(between, parts).some(block => block.phrases.length > 2)) return []

  const reach = (part: Part): number => (isText(part) ? 2 : caption.captionOf === 'table' ? 2 : 5) * em
  const members = growRegion(seed, candidates, parts, reach)
  return [...members, ...findProseIn(unite([...members, between]), parts)]
}

function addCaptioned(caption: TextBlock, parts: PageParts): void {
  const kind = caption.captionOf!
  const sides = [findBesideCaption(caption, 'above', parts), findBesideCaption(caption, 'below', parts)].filter(
    members => getHeight(unite(members)) > 1.5 * parts.em,
  )

  // Tables have their captions above or below, and figures nearly always below.
  const matching = sides.filter(members =>
    kind === 'table' ? isTabular(getPhrases(members)) : members.some(isPicture),
  )
  if (kind === 'table') matching.sort((a, b) => getGap(unite(a), caption) - getGap(unite(b), caption))
  const members = matching[0] ?? sides.find(side => !isCode(getPhrases(side)) && side.some(part => !isText(part)))
  if (!members) return

  addRegion(kind, members, parts, caption.phrases)
}

function isTabular(phrases: Phrase[]): boolean {
  const rows = toRows(phrases)
  const withCells = rows.filter(row => row.length > 1)
  return withCells.length >= 2 && withCells.length >= rows.length / 2
}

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
    if (isTabular(phrases) && !isListing) table = inside
    else if (table.length > 0) break
  }
  if (table.length > 0)
    addRegion(table.some(part => isPicture(part) && getHeight(part) > 3 * em) ? 'figure' : 'table', table, parts)
}

function addUncaptioned(seed: Graphic, parts: PageParts): void {
  const { em } = parts
  const isAroundProse = (graphic: Graphic): boolean =>
    graphic.kind === 'rules' && findProseIn(graphic, parts).length > 0
  if (isAroundProse(seed)) return

  const candidates = [...[...parts.graphics].filter(graphic => !isAroundProse(graphic)), ...parts.labels]
  const members = growRegion(seed, candidates, parts, part => (isText(part) ? 1 : 3) * em)

  const box = unite(members.filter(part => !isText(part)))
  if (Math.min(getWidth(box), getHeight(box)) < 1.5 * em || getArea(box) < 16 * em * em) return

  // One or two frames are a note or a listing, and more are a diagram.
  const isDiagram = members.filter(part => isFrame(part, em)).length > 2 && !isCode(getPhrases(members))
  if (!isPicture(seed) && !isDiagram) return

  // Prose on a picture stays text too, since the picture may be only its background.
  addRegion('figure', members, parts)
}

/** Finds the figures, tables and display equations of a page. */
export function findFigures(page: ScannedPage, style: DocumentStyle): FigureRegion[] {
  const { width, height } = page
  const blocks = groupText(page.runs.filter(run => !run.isUncertain))
  if (blocks.length === 0) {
    const content = page.graphics.filter(graphic => !style.isDecoration(graphic, page))
    return content.length > 0 ? [{ ...unite(content), kind: 'figure', labels: [], caption: [] }] : []
  }

  const prose = new Set(blocks.filter(block => isProse(block, page, style)))

  const isBackground = (graphic: Graphic): boolean => getArea(graphic) > 0.85 * width * height
  const graphics = page.graphics.filter(graphic => !style.isDecoration(graphic, page) && !isBackground(graphic))
  const em = Math.min(style.bodySize, Math.max(width, height) / 50)
  const parts: PageParts = {
    graphics: new Set(graphics),
    labels: new Set(blocks).difference(prose),
    prose,
    regions: [],
    em,
  }

  for (const block of blocks) if (block.captionOf) addCaptioned(block, parts)

  const largestFirst = graphics
    .filter(graphic => getArea(graphic) > 2 * em * em)
    .sort((a, b) => getArea(b) - getArea(a))
  for (const graphic of largestFirst)
    if (parts.graphics.has(graphic) && isPicture(graphic)) addUncaptioned(graphic, parts)
  for (const graphic of parts.graphics)
    if (graphic.kind === 'rules' && getWidth(graphic) > 6 * em) addRuledTable(graphic, parts)
  for (const graphic of largestFirst)
    if (parts.graphics.has(graphic) && isFrame(graphic, em)) addUncaptioned(graphic, parts)

  const remaining = getPhrases(
    blocks.filter(block => parts.labels.has(block) || (prose.has(block) && !block.captionOf)),
  )
  for (const labels of findEquations(remaining)) {
    const box = unite(labels)
    const strokes = [...parts.graphics].filter(graphic => isMostlyIn(graphic, pad(box, em / 2)))
    parts.regions.push({ ...unite([box, ...strokes]), kind: 'equation', labels, caption: [] })
  }
  return parts.regions
}
