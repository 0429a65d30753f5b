/** Collects a chart's parts and lines, and draws the elements that all charts share. */
import type { Point } from '#base/geometry'
import type { Translate } from '#client/translate'
import type { Writer } from '../../frames/program-by-writer.ts'
import type { LocalizedFrame, Motion, RenderedLine, RenderedPart } from '../drawing-pieces.ts'
import type { TimedMessage } from '../message-order.ts'
import type { Box, RectStyle, Shape } from '../shapes.ts'
import { fillLines } from '#base/lines'
import { createPiece, renderPiece } from '../drawing-pieces.ts'
import { assignTurns } from '../message-order.ts'
import {
  createPath,
  createRect,
  createSymbol,
  createText,
  getActorId,
  getColour,
  getHexagonPathData,
  round,
} from '../shapes.ts'
import { measureText } from '../text-metrics.ts'

type Shapes = readonly (Shape | readonly Shape[])[]

/** What a chart draws one step on. Later parts cover earlier ones. */
export interface ChartCanvas {
  /** In px. */
  width: number
  isPortrait: boolean
  frame: LocalizedFrame
  messages: readonly TimedMessage[]
  parts: RenderedPart[]
  lines: RenderedLine[]
  /** Translates a message below `scene.chart`. */
  t: (key: string, params?: Record<string, string | number>) => string
  /** A controller's translated name, or a program's own name. */
  getName: (component: Writer) => string
  /** Adds a part. Give it the same ID in every step, so that it can move or be replaced. */
  add: (id: string, box: Box, shapes: Shapes, motion?: Motion | false) => void
  /** `origin` is where the message leaves its sender. Messages of one turn must have the same motion. */
  addMessage: (message: TimedMessage, box: Box, origin: RenderedLine['grows'], shapes: Shapes, motion: Motion) => void
}

export function createCanvas(
  frame: LocalizedFrame,
  translate: Translate,
  width: number,
  isPortrait: boolean,
): ChartCanvas {
  const parts: RenderedPart[] = []
  const lines: RenderedLine[] = []

  return {
    width,
    isPortrait,
    frame,
    messages: assignTurns(frame.messages),
    parts,
    lines,
    t: (key, params = {}) => translate({ key: `scene.chart.${key}`, params }),
    getName: id => (id.endsWith('-controller') ? translate({ key: `scene.writer.${id}` }) : id),

    add(id, box, shapes, motion) {
      const part = renderPiece(createPiece(id, box, shapes), 0)
      parts.push(motion ? { ...part, motion } : part)
    },

    addMessage(message, box, origin, shapes, motion) {
      const line = renderPiece(createPiece(message.id, box, shapes), message.turn)
      lines.push({ ...line, grows: origin, motion })
    },
  }
}

/** Creates a box with rounded coordinates that is at least 1 px wide and high. */
export function createBox(x: number, y: number, w: number, h: number): Box {
  return { x: round(x), y: round(y), w: round(Math.max(w, 1)), h: round(Math.max(h, 1)) }
}

export const getCentre = ({ x, y, w, h }: Box): Point => [round(x + w / 2), round(y + h / 2)]

export const getSquare = ([x, y]: Point, radius: number): Box => ({
  x: x - radius,
  y: y - radius,
  w: 2 * radius,
  h: 2 * radius,
})

export function fillBox({ x, y, w, h }: Box, style: RectStyle): Shape {
  return createRect(x, y, w, h, style)
}

export interface LabelStyle {
  size?: number
  weight?: number
  fill?: string
  anchor?: 'middle' | 'end'
  mono?: boolean
  struck?: boolean
  /** A wider label is set smaller, and then shortened in the middle. */
  maxWidth?: number
}

const LABEL_SIZE = 20
const MIN_LABEL_SIZE = 18
/** JetBrains Mono's advance, less the view's letter spacing, in em. */
const MONO_ADVANCE = 0.59
/** From the middle of a line of text down to its baseline, in em. */
const BASELINE_OFFSET = 0.36
/** On each side of a centred label, in px. */
const LABEL_PADDING = 3
/** A truncated label keeps at least its first and last characters. */
const MIN_KEPT_CHARACTERS = 2
/** In px. */
const ROUNDING_ERROR = 0.1

export function measureLabel(text: string, { size = LABEL_SIZE, weight = 500, mono }: LabelStyle = {}): number {
  return mono ? text.length * size * MONO_ADVANCE : measureText(text, size, weight)
}

/** A box that was measured for its text can be a little narrower, because its sides are rounded. */
function isTooWide(text: string, maxWidth: number, style: LabelStyle): boolean {
  return measureLabel(text, style) > maxWidth + ROUNDING_ERROR
}

/** One line of text with its baseline at `y`. */
export function createLabel(x: number, y: number, text: string, labelStyle: LabelStyle = {}): Shape {
  const { maxWidth = Infinity, ...rest } = labelStyle
  const style = { size: LABEL_SIZE, ...rest }

  while (style.size > MIN_LABEL_SIZE && isTooWide(text, maxWidth, style)) style.size--

  return createText(round(x), round(y), truncateMiddle(text, maxWidth, style), style)
}

/** Keeps both ends, since generated names often differ only in their suffix. */
function truncateMiddle(text: string, maxWidth: number, style: LabelStyle): string {
  let truncated = text
  // The ellipsis is wider than most characters, so it replaces at least two.
  let keptLength = text.length - 2

  while (keptLength >= MIN_KEPT_CHARACTERS && isTooWide(truncated, maxWidth, style)) {
    const start = text.slice(0, Math.floor(keptLength / 2))
    const end = text.slice(-Math.ceil(keptLength / 2))
    truncated = `${start}…${end}`
    keptLength--
  }

  return truncated
}

/** Breaks text into lines at spaces. */
export function wrapText(text: string, maxWidth: number, style: LabelStyle): string[] {
  const lines = fillLines(text.split(' '), words => measureLabel(words.join(' '), style) <= maxWidth)
  return lines.map(words => words.join(' '))
}

/** A label in the middle of a box. */
export function centreLabel({ x, y, w, h }: Box, text: string, style: LabelStyle = {}): Shape {
  const baseline = y + h / 2 + (style.size ?? LABEL_SIZE) * BASELINE_OFFSET
  return createLabel(x + w / 2, baseline, text, { anchor: 'middle', maxWidth: w - 2 * LABEL_PADDING, ...style })
}

/** Bold text in the middle of a box, wrapped to its width. */
export function drawText(box: Box, text: string, labelStyle: LabelStyle = {}): Shape[] {
  const style = { size: 22, weight: 700, ...labelStyle }
  const lines = text.split('\n').flatMap(line => wrapText(line, box.w, style))
  const height = 1.2 * style.size
  const top = box.y + (box.h - lines.length * height) / 2

  return lines.map((line, row) =>
    centreLabel({ ...box, y: top + row * height, h: height }, line, { ...style, maxWidth: box.w }),
  )
}

/** A component's box: tinted when idle, solid when it acts. Returns the colour for its contents too. */
export function drawComponentBox(program: Writer, box: Box, isActive: boolean): { shape: Shape; colour: string } {
  const solid = getColour(program)
  const fill = isActive ? solid : getColour(program, 'soft')

  return {
    shape: fillBox(box, { r: 10, fill, stroke: solid, width: 2 }),
    colour: isActive ? getColour(program, 'on') : solid,
  }
}

/** In px. The baseline is measured from the middle of the box. */
const STACKED_NAME = { symbolSize: 28, fontSize: 21, baseline: 23, padding: 6 }

/** A component's symbol above its name. */
export function drawStackedName(program: Writer, { x, y, w, h }: Box, colour: string): Shape[] {
  const { symbolSize, fontSize, baseline, padding } = STACKED_NAME
  const centreX = x + w / 2
  const centreY = y + h / 2
  const style: LabelStyle = { anchor: 'middle', weight: 700, fill: colour, size: fontSize, maxWidth: w - 2 * padding }

  return [
    createSymbol(getActorId(program), round(centreX - symbolSize / 2), round(centreY - symbolSize), symbolSize, colour),
    createLabel(centreX, centreY + baseline, program, style),
  ]
}

/** From a hexagon's centre down to the baseline of its name, as a fraction of the radius. */
const POD_BASELINE_OFFSET = 0.35

export function drawPodHexagon(
  centreX: number,
  centreY: number,
  radius: number,
  name: string,
  fill: string,
  textColour: string,
): Shape[] {
  const baseline = centreY + radius * POD_BASELINE_OFFSET

  return [
    createPath(getHexagonPathData(centreX, centreY, radius), { fill }),
    createLabel(centreX, baseline, name, { anchor: 'middle', weight: 700, fill: textColour, size: Math.round(radius) }),
  ]
}

/** In px. */
const ARROW = { shaftWidth: 6, headLength: 16, headHalfWidth: 11 }

/** An arrow through horizontal and vertical segments. `dash` is an SVG dash array. */
export function drawArrow(points: readonly Point[], colour: string, dash?: string, size = ARROW): Shape[] {
  const head = layOutArrowhead(points.at(-2)!, points.at(-1)!, size)
  const shaft = [...points.slice(0, -1), head.base].map(([x, y]): Point => [round(x), round(y)])

  return [
    createPath(getPolylinePathData(shaft), {
      stroke: colour,
      width: size.shaftWidth,
      ...(dash ? { dash } : { cap: 'butt' }),
    }),
    createPath(`${getPolylinePathData(head.corners)}z`, { fill: colour }),
  ]
}

/** Returns the triangle at the end of a segment, and the middle of its base, where the shaft ends. */
function layOutArrowhead(
  [fromX, fromY]: Point,
  [tipX, tipY]: Point,
  size: typeof ARROW,
): { base: Point; corners: Point[] } {
  const directionX = Math.sign(tipX - fromX)
  const directionY = Math.sign(tipY - fromY)

  const baseX = tipX - directionX * size.headLength
  const baseY = tipY - directionY * size.headLength
  const sideX = directionY * size.headHalfWidth
  const sideY = directionX * size.headHalfWidth

  return {
    base: [baseX, baseY],
    corners: [
      [tipX, tipY],
      [baseX + sideX, baseY + sideY],
      [baseX - sideX, baseY - sideY],
    ],
  }
}

function getPolylinePathData(points: readonly Point[]): string {
  return `M${points.map(([x, y]) => `${x} ${y}`).join('L')}`
}

/** A yellow that draws attention to a value, and the text colour on it. */
export const HIGHLIGHT = { fill: 'var(--score-light)', text: 'var(--score-ink)' }
