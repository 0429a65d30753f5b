/** Collects a chart's parts and lines, and draws the elements that all charts share. */
import type { Translate } from '../../../../locales/translate.ts'
import type { Writer } from '../../../scenes/program-by-writer.ts'
import type { LocalizedFrame, Motion, RenderedLine, RenderedPart } from '../drawing-pieces.ts'
import type { TimedMessage } from '../message-order.ts'
import type { Box, Shape } from '../shapes.ts'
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

export interface ChartCanvas {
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
      parts.push({ ...renderPiece(createPiece(id, box, shapes), 0), ...(motion && { motion }) })
    },
    addMessage({ id, turn }, box, grows, shapes, motion) {
      lines.push({ ...renderPiece(createPiece(id, box, shapes), turn), grows, motion })
    },
  }
}

export function createBox(x: number, y: number, w: number, h: number): Box {
  return { x: round(x), y: round(y), w: round(Math.max(w, 1)), h: round(Math.max(h, 1)) }
}

export function fillBox({ x, y, w, h }: Box, style: Parameters<typeof createRect>[4]): Shape {
  return createRect(x, y, w, h, style)
}

export interface LabelStyle {
  size?: number
  weight?: number
  fill?: string
  anchor?: 'middle' | 'end'
  mono?: boolean
  /** A wider label is set smaller, and then shortened in the middle. */
  maxWidth?: number
}

const LABEL_SIZE = 20
const MIN_LABEL_SIZE = 18
/** JetBrains Mono's advance, less the view's letter spacing, in em. */
const MONO_ADVANCE = 0.59

export function measureLabel(text: string, { size = LABEL_SIZE, weight = 500, mono }: LabelStyle = {}): number {
  return mono ? text.length * size * MONO_ADVANCE : measureText(text, size, weight)
}

/** One line of text with its baseline at `y`. */
export function createLabel(x: number, y: number, text: string, labelStyle: LabelStyle = {}): Shape {
  const { maxWidth = Infinity, ...rest } = labelStyle
  const style = { size: LABEL_SIZE, ...rest }
  while (style.size > MIN_LABEL_SIZE && measureLabel(text, style) > maxWidth) style.size--
  let shown = text
  for (let kept = text.length - 2; kept > 1 && measureLabel(shown, style) > maxWidth; kept--)
    shown = `${text.slice(0, Math.floor(kept / 2))}…${text.slice(-Math.ceil(kept / 2))}`
  return createText(round(x), round(y), shown, style)
}

/** Breaks text into lines at spaces. */
export function wrapText(text: string, maxWidth: number, style: LabelStyle): string[] {
  const lines: string[] = []
  for (const word of text.split(' ')) {
    const longer = `${lines.at(-1)} ${word}`
    if (lines.length && measureLabel(longer, style) <= maxWidth) lines[lines.length - 1] = longer
    else lines.push(word)
  }
  return lines
}

/** A label in the middle of a box. */
export function centreLabel({ x, y, w, h }: Box, text: string, style: LabelStyle = {}): Shape {
  const baseline = y + h / 2 + (style.size ?? LABEL_SIZE) * 0.36
  return createLabel(x + w / 2, baseline, text, { anchor: 'middle', maxWidth: w - 6, ...style })
}

/** A component's box: tinted when idle, solid when it acts. Returns the colour for its contents too. */
export function drawComponentBox(program: Writer, box: Box, isActive: boolean): { shape: Shape; colour: string } {
  const hue = getColour(program)
  return {
    shape: fillBox(box, { r: 10, fill: isActive ? hue : getColour(program, 'soft'), stroke: hue, width: 2 }),
    colour: isActive ? getColour(program, 'on') : hue,
  }
}

/** A component's symbol above its name. */
export function drawStackedName(program: Writer, { x, y, w, h }: Box, colour: string): Shape[] {
  return [
    createSymbol(getActorId(program), round(x + w / 2 - 14), round(y + h / 2 - 28), 28, colour),
    createLabel(x + w / 2, y + h / 2 + 23, program, {
      anchor: 'middle',
      weight: 700,
      fill: colour,
      size: 21,
      maxWidth: w - 12,
    }),
  ]
}

export function drawPodHexagon(x: number, y: number, r: number, name: string, fill: string, colour: string): Shape[] {
  return [
    createPath(getHexagonPathData(x, y, r), { fill }),
    createLabel(x, y + r * 0.35, name, { anchor: 'middle', weight: 700, fill: colour, size: Math.round(r) }),
  ]
}

const ARROWHEAD = { length: 16, halfWidth: 11 }

/** A thick arrow through horizontal and vertical segments. */
export function drawArrow(
  points: readonly (readonly [x: number, y: number])[],
  colour: string,
  dash?: string,
): Shape[] {
  const [[fromX, fromY], [x, y]] = [points.at(-2)!, points.at(-1)!]
  const [dx, dy] = [Math.sign(x - fromX), Math.sign(y - fromY)]
  const [baseX, baseY] = [x - dx * ARROWHEAD.length, y - dy * ARROWHEAD.length]
  const [sideX, sideY] = [dy * ARROWHEAD.halfWidth, dx * ARROWHEAD.halfWidth]
  const shaft = [...points.slice(0, -1), [baseX, baseY]].map(point => point.map(round).join(' ')).join('L')
  return [
    createPath(`M${shaft}`, { stroke: colour, width: 6, ...(dash ? { dash } : { cap: 'butt' }) }),
    createPath(`M${x} ${y}L${baseX + sideX} ${baseY + sideY}L${baseX - sideX} ${baseY - sideY}z`, { fill: colour }),
  ]
}

/** A yellow that draws attention to a value, and the text colour on it. */
export const HIGHLIGHT = { fill: 'var(--score-light)', text: 'var(--score-ink)' }
