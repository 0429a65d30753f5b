/** An image hides what is covered or invisible. Shapes would expose it, so it is left out. */
import type { Box } from '../../types.ts'
import type { Pen } from './canvas.ts'
import type { Glyph, PaintedPart, Photo } from './types.ts'
import { getCenter, inflateBox, intersectBoxes, SLIDE_BOX } from '../../boxes.ts'
import { createCanvas, drawPart, MIN_COVERING_ALPHA, readPixels } from './canvas.ts'
import { flattenPhoto } from './flatten-photo.ts'

/** The share of a character that has to be covered. A box rarely covers the whole height of its line. */
const MIN_COVERED_SHARE = 0.75
/** The least difference in a colour channel, of 255, that sets text off from its background. */
const MIN_DIFFERENCE = 12
/** In px. */
const MAX_ARROWHEAD_SIZE = 28

/** Returns the middle of a character. It is wide enough for a line that crosses an "i" not to cover it. */
function getCore({ box, style, rotation }: Glyph): Box {
  const [x, y] = getCenter(box)
  const size = style.size!
  const width = rotation ? size / 2 : Math.max(size / 2, box.width * 0.8)
  return inflateBox({ x, y, width: 0, height: 0 }, width / 2, size * 0.3)
}

function isInvisible(glyph: Glyph, below: Pen): boolean {
  const { color, opacity = 1, highlight } = glyph.style
  if (highlight) return highlight === color

  const channels = [0, 2, 4].map(start => Number.parseInt(color!.slice(start, start + 2), 16))
  const { data } = readPixels(below, getCore(glyph))
  const isDifferent = (value: number, index: number) =>
    Math.abs(value - channels[index % 4]!) * opacity >= MIN_DIFFERENCE
  // A line may cross a text without making it readable.
  const differing = data.reduce((count, value, index) => count + Number(index % 4 < 3 && isDifferent(value, index)), 0)
  return differing < data.length / 4 / 2
}

function isCovered(part: PaintedPart, above: Pen): boolean {
  const area = part.type === 'glyph' ? getCore(part) : intersectBoxes(part.box, SLIDE_BOX)!
  const measureCover = (box: Box) => {
    const { data } = readPixels(above, box)
    const covered = data.reduce(
      (count, value, index) => count + Number(index % 4 === 3 && value >= MIN_COVERING_ALPHA),
      0,
    )
    return covered / (data.length / 4)
  }
  if (part.type === 'glyph') return measureCover(area) >= MIN_COVERED_SHARE

  // Most shapes fail the first test, which reads one row of pixels.
  return measureCover({ ...area, height: 0 }) === 1 && measureCover(area) === 1
}

function listInvisibleGlyphs(parts: PaintedPart[], background: string): Glyph[] {
  const { pen } = createCanvas(SLIDE_BOX)
  pen.fillStyle = `#${background}`
  pen.fillRect(0, 0, SLIDE_BOX.width, SLIDE_BOX.height)

  const invisible: Glyph[] = []
  for (const part of parts) {
    if (part.type !== 'glyph') drawPart(pen, part)
    else if (part.text.trim() && isInvisible(part, pen)) invisible.push(part)
  }
  return invisible
}

function isPhoto(part: PaintedPart): part is Photo & { isShape?: false } {
  return part.type === 'photo' && !part.isShape
}

function isArea(part: PaintedPart): boolean {
  const isLarge = Math.max(part.box.width, part.box.height) > MAX_ARROWHEAD_SIZE
  return part.type === 'photo' || (part.type === 'path' && part.fill !== undefined && isLarge)
}

function createCover(): Pen {
  return Object.assign(createCanvas(SLIDE_BOX).pen, { globalCompositeOperation: 'destination-over' })
}

function findCoveringClick(part: PaintedPart, later: PaintedPart[]): number {
  const touching = later.filter(other => other.type !== 'glyph' && intersectBoxes(other.box, part.box))
  // A photo keeps no trace of a line.
  const covers = touching.filter(other => !isPhoto(part) || isArea(other))
  return Math.max(0, ...covers.map(({ click = 0 }) => (click === part.click ? 0 : click)))
}

export interface HiddenParts {
  hidden: Set<PaintedPart>
  /** The last click that covers something. What the slide shows before it can't be exported. */
  coveringClick: number
}

/**
 * Finds the parts that nobody can see, and flattens each photo with what covers it.
 * @param parts everything on a slide, from back to front
 * @param background the slide's colour
 */
export function findHiddenParts(parts: PaintedPart[], background: string): HiddenParts {
  const hidden = new Set<PaintedPart>(listInvisibleGlyphs(parts, background))
  const covers = { all: createCover(), areas: createCover() }
  const hasPhoto = parts.some(isPhoto)

  let coveringClick = 0
  for (const [index, part] of [...parts.entries()].toReversed()) {
    const isHidden = isCovered(part, covers.all)
    if (isHidden) hidden.add(part)
    if (isHidden || (isPhoto(part) && flattenPhoto(part, covers)))
      coveringClick = Math.max(coveringClick, findCoveringClick(part, parts.slice(index + 1)))
    if (part.type === 'glyph') continue

    drawPart(covers.all, part)
    if (hasPhoto && isArea(part)) drawPart(covers.areas, part)
  }
  return { hidden, coveringClick }
}
