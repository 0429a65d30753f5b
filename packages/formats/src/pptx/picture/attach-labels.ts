/** Joins lines of text to labels, and puts each label into the box below it where it can. */
import type { Box, ImageShape, Label, Padding, TextParagraph, TextPart, VectorShape } from '../types.ts'
import { containsBox, getCenter, getTextInset, inflateBox, intersectBoxes, rotatePoint, uniteBoxes } from '../boxes.ts'
import { SINGLE_LINE_HEIGHT } from '../xml/text-xml.ts'

export type PictureShape = (VectorShape | ImageShape) & { icon?: number }

interface LabelledShape {
  /** Undefined for a label that is on no box. */
  shape?: PictureShape
  lines: TextPart[]
}

/** The largest distance between the lines of one label, in font sizes. */
const MAX_LINE_STEP = { inBox: 2.5, free: 1.7 }
/** A label may wrap only in a box that has this much room for a wider font. */
const WRAP_ALLOWANCE = 1.15
/** Font sizes are rounded to half points, and viewers round the widths of letters. */
const ROUNDING_ALLOWANCE = 1.05
const ANCHOR_POSITIONS = { left: 0, center: 0.5, right: 1 }
const RE_STARTS_RIGHT_TO_LEFT = /^\P{L}*[\p{Script=Arabic}\p{Script=Hebrew}]/u

function getAnchor({ box, align }: TextPart): number {
  return box.x + box.width * ANCHOR_POSITIONS[align]
}

function getFontSize({ runs }: TextPart): number {
  return Math.max(...runs.map(({ size = 0 }) => size))
}

function getLineStep(above: TextPart, below: TextPart): number {
  return getCenter(below.box)[1] - getCenter(above.box)[1]
}

function continuesLabel(last: TextPart | undefined, line: TextPart, maxStep: number): boolean {
  if (!last || last.rotation || line.rotation || last.align !== line.align || last.click !== line.click) return false

  const step = (2 * getLineStep(last, line)) / (getFontSize(last) + getFontSize(line))
  return Math.abs(getAnchor(last) - getAnchor(line)) < 1.5 && step > 1.05 && step < maxStep
}

/** Returns the topmost area below a line, if it can hold the line. */
function findBox(line: TextPart, earlier: LabelledShape[]): LabelledShape | undefined {
  const letters = inflateBox(line.box, 0, -line.box.height * 0.3)
  const isArea = (shape: PictureShape) => shape.type === 'image' || shape.fill || shape.geometry.type !== 'path'
  const below = earlier.findLast(({ shape }) => shape && isArea(shape) && intersectBoxes(shape.box, letters))

  const shape = below?.shape
  if (shape?.type !== 'vector' || shape.geometry.type === 'line' || line.rotation) return undefined
  return shape.click === line.click && containsBox(shape.box, letters) ? below : undefined
}

/** A preset's text area is smaller than its box. */
function getTextArea({ box, geometry }: VectorShape): Box {
  if (geometry.type === 'ellipse') return inflateBox(box, -getTextInset(box.width / 2), -getTextInset(box.height / 2))
  return inflateBox(box, geometry.type === 'roundRect' ? -getTextInset(geometry.radius) : 0)
}

/** Returns the padding that moves text from the area's middle, or from its side, to where the lines are. */
function getPadding(lines: TextPart[], area: Box): Padding {
  const { align } = lines[0]!
  const anchor = getAnchor(lines[0]!)
  const [centerX, centerY] = getCenter(area)
  const shiftY = 2 * (getCenter(uniteBoxes(lines.map(({ box }) => box)))[1] - centerY)
  const shiftX = {
    left: Math.max(0, anchor - area.x),
    center: 2 * (anchor - centerX),
    right: Math.min(0, anchor - area.x - area.width),
  }[align]

  return {
    left: Math.max(0, shiftX),
    top: Math.max(0, shiftY),
    right: Math.max(0, -shiftX),
    bottom: Math.max(0, -shiftY),
  }
}

function toParagraph(line: TextPart, previous: TextPart | undefined): TextParagraph {
  const isRtl = RE_STARTS_RIGHT_TO_LEFT.test(line.runs.map(({ text }) => text).join(''))
  const align = line.align === 'center' ? 'center' : (line.align === 'right') === isRtl ? 'start' : 'end'
  const usualStep = previous ? (SINGLE_LINE_HEIGHT * (getFontSize(previous) + getFontSize(line))) / 2 : 0
  const spaceBefore = previous ? Math.max(0, getLineStep(previous, line) - usualStep) : 0
  return { runs: line.runs, align, isRtl, spaceBefore }
}

function toParagraphs(lines: TextPart[]): TextParagraph[] {
  return lines.map((line, index) => toParagraph(line, lines[index - 1]))
}

/** Google Slides wraps every label at the edge of its box, even within a word. */
function getNeededWidth(lines: TextPart[]): number {
  return Math.max(...lines.flatMap(({ box, fallbackWidth }) => [box.width, fallbackWidth])) * ROUNDING_ALLOWANCE
}

/** Returns undefined if the shape is too narrow for the lines. */
function createLabel(lines: TextPart[], shape: VectorShape): Label | undefined {
  const area = getTextArea(shape)
  const padding = getPadding(lines, area)
  const room = (area.width - padding.left - padding.right) / getNeededWidth(lines)
  return room >= 1 ? { paragraphs: toParagraphs(lines), padding, wraps: room > WRAP_ALLOWANCE } : undefined
}

/** The box grows away from the side that the text is aligned to, so that the text stays in place. */
function createTextBox(lines: TextPart[]): PictureShape {
  const { align, click, rotation } = lines[0]!
  const tight = uniteBoxes(lines.map(({ box }) => box))
  const spare = Math.max(0, getNeededWidth(lines) - tight.width)
  const [dx, dy] = rotatePoint([spare * (0.5 - ANCHOR_POSITIONS[align]), 0], rotation)
  const box = inflateBox({ ...tight, x: tight.x + dx, y: tight.y + dy }, spare / 2, 0)

  const label = { paragraphs: toParagraphs(lines), wraps: false }
  return { type: 'vector', box, geometry: { type: 'rect' }, label, rotation, click }
}

function toShapes({ shape, lines }: LabelledShape): PictureShape[] {
  if (!shape) return [createTextBox(lines)]
  if (shape.type !== 'vector' || lines.length === 0) return [shape]

  const label = createLabel(lines, shape)
  return label ? [{ ...shape, label }] : [shape, createTextBox(lines)]
}

export function attachLabels(items: (PictureShape | TextPart)[]): PictureShape[] {
  const labelled: LabelledShape[] = []
  for (const item of items) {
    if (item.type !== 'line') {
      labelled.push({ shape: item, lines: [] })
      continue
    }

    const box = findBox(item, labelled)
    const previous = labelled.at(-1)
    if (box && (box.lines.length === 0 || continuesLabel(box.lines.at(-1), item, MAX_LINE_STEP.inBox)))
      box.lines.push(item)
    else if (previous && !previous.shape && continuesLabel(previous.lines.at(-1), item, MAX_LINE_STEP.free))
      previous.lines.push(item)
    else labelled.push({ lines: [item] })
  }
  return labelled.flatMap(toShapes)
}
