/** An image hides what is covered or invisible. Shapes would expose it, so it is left out. */
import type { Box } from '../../types.ts'
import type { Pen } from './canvas.ts'
import type { Glyph, PaintedPart, Photo } from './types.ts'
import { getCenter, inflateBox, intersectBoxes, SLIDE_BOX } from '../../boxes.ts'
import { createCanvas, drawPart, readPixels } from './canvas.ts'

/** Of 255. What shows through a higher alpha is too faint to read. */
const MIN_COVERING_ALPHA = 230
/** The share of a character that has to be covered. A box rarely covers the whole height of its line. */
const MIN_COVERED_SHARE = 0.75
/** The least difference in a colour channel, of 255, that sets text off from its background. */
const MIN_DIFFERENCE = 12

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

/**
 * Paints what covers a photo into its pixels.
 * @returns whether anything does
 */
function flattenPhoto({ canvas, box }: Photo, above: Pen): boolean {
  const pen = canvas.getContext('2d')!
  const photo = pen.getImageData(0, 0, canvas.width, canvas.height)
  const { data: cover } = readPixels(above, box)

  let isChanged = false
  for (let alpha = 3; alpha < cover.length; alpha += 4) {
    if (cover[alpha]! < MIN_COVERING_ALPHA || photo.data[alpha] === 0) continue
    photo.data.set([cover[alpha - 3]!, cover[alpha - 2]!, cover[alpha - 1]!, 255], alpha - 3)
    isChanged = true
  }
  pen.putImageData(photo, 0, 0)
  return isChanged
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

function findCoveringClick(part: PaintedPart, later: PaintedPart[]): number {
  const covers = later.filter(({ type, box }) => type !== 'glyph' && intersectBoxes(box, part.box))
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
  const { pen } = createCanvas(SLIDE_BOX)
  pen.globalCompositeOperation = 'destination-over'

  let coveringClick = 0
  for (const [index, part] of [...parts.entries()].toReversed()) {
    const isHidden = isCovered(part, pen)
    if (isHidden) hidden.add(part)
    if (isHidden || (part.type === 'photo' && flattenPhoto(part, pen)))
      coveringClick = Math.max(coveringClick, findCoveringClick(part, parts.slice(index + 1)))
    if (part.type !== 'glyph') drawPart(pen, part)
  }
  return { hidden, coveringClick }
}
