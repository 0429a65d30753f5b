import type { Card } from '../frames/frame-parts.ts'
import type { Piece } from './drawing-pieces.ts'
import type { Localized } from './localize.ts'
import type { Box, Shape } from './shapes.ts'
import { createPiece } from './drawing-pieces.ts'
import {
  CORNER_RADIUS,
  createPath,
  createRect,
  createText,
  edge,
  getColour,
  ink,
  paper,
  raised,
  soft,
} from './shapes.ts'
import { measureText } from './text-metrics.ts'

interface CardOptions {
  /** Whether a watch event starts at the card. */
  isEventSource?: boolean
  /** Font size of a flat card, in px. */
  flatSize?: number
}

interface CardLayout {
  box: Box
  isFlat: boolean
  /** The tag (`Card.also`) doesn't fit beside the field, so it takes the name's line and the name moves up. */
  isTagAboveField: boolean
  fontSize: number
}

// Lengths are in px.
/** A tall card has kind, name and field on separate lines. A flat one has kind and name on one. */
export const cardHeight = { tall: 82, flat: 54 } as const

const PADDING = 10
/** Between two texts on one line. */
const TEXT_GAP = 7
/** From the card's top. */
const TITLE_BASELINE = { oneLine: 21, kind: 20, name: 45 }
/** The row at the card's bottom that holds the field. */
const FOOTER = {
  tall: { height: 30, belowBaseline: 9 },
  flat: { height: 26, belowBaseline: 7.5 },
}
/** `padding` is the sum of both sides. */
const TAG = { padding: 13, margin: 5, minGap: 4, height: 24, aboveBaseline: 18.5, lineHeight: 28 }
const NOT_EQUAL_WIDTH = 20
const STACK = { offsetX: 4, insetY: 3, lineHeight: 27 }

const FONT_SIZE = { min: 16, normal: 18, name: 19, maxField: 21, maxName: 24 }
const WEIGHT = { normal: 500, semibold: 650, bold: 700 }
/** How far a flat card's text may shrink when room is short. */
const MIN_TEXT_SCALE = 0.89

/** Draws an API object: its kind, its name and one key field, highlighted in the writer's colour if it just changed. */
export function drawCard(card: Localized<Card>, box: Box, isFlat: boolean, options: CardOptions = {}): Piece {
  if (card.label) return drawStack(card, box, isFlat)

  const { isEventSource = false, flatSize = FONT_SIZE.normal } = options
  const layout: CardLayout = {
    box,
    isFlat,
    isTagAboveField: !isFlat && isFooterTooWide(card, box.w),
    fontSize: flatSize,
  }
  const fill = card.state === 'deleting' ? raised : paper

  return createPiece(card.id, box, [
    createRect(box.x, box.y, box.w, box.h, { fill, ...getBorder(card, isEventSource) }),
    drawFooterHighlight(card, box, isFlat),
    drawTitle(card, layout),
    drawField(card, layout),
    drawTag(card, layout),
  ])
}

function isFooterTooWide({ field, also: tag }: Localized<Card>, cardWidth: number): boolean {
  if (!field || !tag) return false

  const textWidth = measureBold(field) + measureText(tag.text)
  const tagMargins = TAG.minGap + TAG.margin
  return textWidth + TAG.padding + PADDING + tagMargins > cardWidth
}

function getBorder({ by: writer }: Localized<Card>, isEventSource = false): { stroke: string; width: number } {
  if (writer) return { stroke: getColour(writer), width: 3 }
  if (isEventSource) return { stroke: getColour('kube-apiserver'), width: 2.5 }
  return { stroke: edge, width: 1 }
}

/** Fills the row behind a changed field with the writer's colour. */
function drawFooterHighlight({ by: writer }: Localized<Card>, { x, y, w, h }: Box, isFlat: boolean): Shape[] {
  if (!writer) return []

  const { height } = isFlat ? FOOTER.flat : FOOTER.tall
  const radius = CORNER_RADIUS
  const rightCorner = `a${radius} ${radius} 0 0 1 ${-radius} ${radius}`
  const leftCorner = `a${radius} ${radius} 0 0 1 ${-radius} ${-radius}`
  const outline = `M${x} ${y + h - height}h${w}v${height - radius}${rightCorner}h${2 * radius - w}${leftCorner}z`

  return [createPath(outline, { fill: getColour(writer) })]
}

function drawTitle({ kind, name, state }: Localized<Card>, layout: CardLayout): Shape[] {
  const { box, fontSize } = layout
  const left = box.x + PADDING
  const isDeleting = state === 'deleting'
  const kindStyle = { fill: soft, size: omitDefaultSize(fontSize) }
  const nameStyle = { fill: isDeleting ? soft : ink, weight: WEIGHT.bold, struck: isDeleting && name.length > 1 }

  if (layout.isFlat || layout.isTagAboveField) {
    const baseline = box.y + TITLE_BASELINE.oneLine
    const nameLeft = left + measureText(kind, fontSize, WEIGHT.normal) + TEXT_GAP
    return [
      createText(left, baseline, kind, kindStyle),
      createText(nameLeft, baseline, name, { ...nameStyle, size: fontSize }),
    ]
  }

  const nameSize = fitFontSize(name, WEIGHT.bold, box.w, FONT_SIZE.maxName)
  return [
    createText(left, box.y + TITLE_BASELINE.kind, kind, kindStyle),
    createText(left, box.y + TITLE_BASELINE.name, name, { ...nameStyle, size: nameSize }),
  ]
}

function drawField({ field, also: tag, by: writer }: Localized<Card>, layout: CardLayout): Shape[] {
  if (!field) return []

  const style = getFooterStyle(writer)
  const baseline = getFooterBaseline(layout.box, layout.isFlat)
  const { indent, size } = tag ? { indent: PADDING, size: FONT_SIZE.normal } : fitField(field, style.weight, layout)

  return [createText(layout.box.x + indent, baseline, field, { ...style, size: omitDefaultSize(size) })]
}

/** Sizes a field that has the footer to itself. */
function fitField(field: string, weight: number, layout: CardLayout): { indent: number; size: number } {
  const cardWidth = layout.box.w
  const size = layout.isFlat ? layout.fontSize : fitFontSize(field, weight, cardWidth, FONT_SIZE.maxField)
  const textWidth = measureText(field, size, weight)
  if (textWidth <= cardWidth - 2 * PADDING + 1) return { indent: PADDING, size }

  // On a phone, a long word may fill the whole card.
  const smallerSize = Math.floor((size * (cardWidth - PADDING)) / textWidth)
  return { indent: PADDING / 2, size: Math.max(FONT_SIZE.min, smallerSize) }
}

/** The largest font size at which the text fits, so that the back row can read short text. */
function fitFontSize(text: string, weight: number, cardWidth: number, maxSize: number): number {
  const textWidth = measureText(text, FONT_SIZE.normal, weight)
  const fillingSize = Math.floor((FONT_SIZE.normal * (cardWidth - 2 * PADDING)) / textWidth)

  return Math.max(FONT_SIZE.normal, Math.min(maxSize, fillingSize))
}

/** Text inherits the default size from the view, which keeps the markup short. */
function omitDefaultSize(size: number): number | undefined {
  return size === FONT_SIZE.normal ? undefined : size
}

function getFooterStyle(writer: Card['by']): { fill: string; weight: number } {
  return writer ? { fill: getColour(writer, 'on'), weight: WEIGHT.bold } : { fill: soft, weight: WEIGHT.normal }
}

function getFooterBaseline({ y, h }: Box, isFlat: boolean): number {
  return y + h - (isFlat ? FOOTER.flat : FOOTER.tall).belowBaseline
}

/** Draws a card's second value, such as an image. */
function drawTag({ field, also: tag, by }: Localized<Card>, { box, isFlat, isTagAboveField }: CardLayout): Shape[] {
  if (!tag) return []

  const width = measureTag(tag.text)
  const isBesideField = Boolean(field) && !isTagAboveField
  const left = isBesideField ? box.x + box.w - width - TAG.margin : box.x + TAG.margin
  const baseline = getFooterBaseline(box, isFlat) - (isTagAboveField ? TAG.lineHeight : 0)

  const highlight = isTagAboveField ? undefined : by
  const frameStyle = { r: 6, fill: paper, stroke: highlight ? paper : ink, width: 2 }
  const plainStyle = { fill: getFooterStyle(highlight).fill, weight: WEIGHT.normal }
  const textStyle = tag.named || tag.differs ? { fill: ink, weight: WEIGHT.semibold } : plainStyle

  const shapes: Shape[] = []
  if (tag.named) shapes.push(createRect(left, baseline - TAG.aboveBaseline, width, TAG.height, frameStyle))
  if (tag.differs) shapes.push(drawNotEqualSign(left, baseline))

  return [...shapes, createText(left + width / 2, baseline, tag.text, { anchor: 'middle', ...textStyle })]
}

/** A path, because some outputs embed only the fonts' Latin subset, which has no ≠. */
function drawNotEqualSign(right: number, baseline: number): Shape {
  return createPath(`M${right - 15} ${baseline - 9}h13m0 6h-13m3 6l7 -18`, { stroke: ink, width: 2.5 })
}

/** Draws objects of one kind that don't fit side by side, as a count and a summary. */
function drawStack(card: Localized<Card>, bounds: Box, isFlat: boolean): Piece {
  const front = { ...bounds, w: bounds.w - 2 * STACK.offsetX }
  const kindLeft = front.x + PADDING
  const nameLeft = kindLeft + measureText(`${card.kind} `, FONT_SIZE.normal, WEIGHT.normal)
  const baseline = front.y + TITLE_BASELINE.oneLine

  return createPiece(card.id, bounds, [
    drawCardBehind(front, 2),
    drawCardBehind(front, 1),
    createRect(front.x, front.y, front.w, front.h, { fill: paper, ...getBorder(card) }),
    drawFooterHighlight(card, front, isFlat),
    createText(kindLeft, baseline, card.kind, { fill: soft }),
    createText(nameLeft, baseline, card.name, { weight: WEIGHT.bold }),
    drawStackSummary(card, front, isFlat),
  ])
}

function drawCardBehind({ x, y, w, h }: Box, depth: number): Shape {
  const inset = depth * STACK.insetY
  return createRect(x + depth * STACK.offsetX, y + inset, w, h - 2 * inset, { fill: paper, stroke: edge, width: 1 })
}

function drawStackSummary(card: Localized<Card>, box: Box, isFlat: boolean): Shape[] {
  const lines = selectSummaryLines(card, isFlat)
  const left = box.x + PADDING
  const baseline = getFooterBaseline(box, isFlat)

  return lines.map((line, index) =>
    index === lines.length - 1
      ? createText(left, baseline, line, getFooterStyle(card.by))
      : createText(left, baseline - STACK.lineHeight, line, { fill: soft, weight: WEIGHT.normal }),
  )
}

/** A stack shows its most common value, then the one that changed. */
function selectSummaryLines({ label: values = [] }: Localized<Card>, isFlat: boolean): string[] {
  return isFlat || values.length < 2 ? values.slice(-1) : [values[0]!, values.at(-1)!]
}

/** The width that a card's text needs, in px. */
export function getCardWidth(card: Localized<Card>, isFlat: boolean): number {
  if (card.label) return getStackWidth(card, isFlat)

  const textWidth = Math.max(measureTitle(card, isFlat), measureFooter(card))
  return Math.ceil(textWidth) + 2 * PADDING
}

/** Minimum width of a flat card, in px. */
export function getMinCardWidth(preferredWidth: number): number {
  return Math.ceil((preferredWidth - 2 * PADDING) * MIN_TEXT_SCALE) + PADDING
}

function getStackWidth(card: Localized<Card>, isFlat: boolean): number {
  const lines = [`${card.kind} ${card.name}`, ...selectSummaryLines(card, isFlat)]
  return Math.ceil(Math.max(...lines.map(measureBold))) + 2 * PADDING + 2 * STACK.offsetX
}

function measureTitle({ kind, name }: Localized<Card>, isFlat: boolean): number {
  const kindWidth = measureText(kind, FONT_SIZE.normal, WEIGHT.normal)
  if (isFlat) return kindWidth + TEXT_GAP + measureBold(name)

  return Math.max(kindWidth, measureText(name, FONT_SIZE.name, WEIGHT.bold))
}

function measureFooter({ field, also: tag }: Localized<Card>): number {
  const fieldWidth = field ? measureBold(field) : 0
  if (!tag) return fieldWidth

  // Alone in its row, a tag extends into the card's padding.
  const spacing = field ? TEXT_GAP : 2 * (TAG.margin - PADDING)
  const tagWidth = measureTag(tag.text) + spacing + (tag.differs ? NOT_EQUAL_WIDTH : 0)
  return fieldWidth + tagWidth
}

function measureTag(text: string): number {
  return measureText(text) + TAG.padding
}

function measureBold(text: string): number {
  return measureText(text, FONT_SIZE.normal, WEIGHT.bold)
}
