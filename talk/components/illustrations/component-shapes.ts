/** Components and the arrows between them, in px of the slide canvas. */
import type { Box, Hue, Point, Shape, SymbolName } from '#kubernetes/drawing'
import {
  createLabel,
  createPath,
  createRect,
  createSymbol,
  createText,
  createTick,
  edge,
  getActorId,
  getColour,
  getHexagonPathData,
  HIGHLIGHT,
  measureText,
  paper,
  round,
  soft,
  TERMINAL,
} from '#kubernetes/drawing'
import { drawArrow, drawBold, drawLines, middle } from './shapes.ts'

export { drawHeader } from '#kubernetes/drawing'
export type { Point }

/** `active` acts in this step, and `upcoming` hasn't been introduced yet. */
export type ComponentState = 'active' | 'idle' | 'upcoming' | 'failed'

export const DASH = '7 5'

/** Draws a component's empty box. `colour` is for its contents. */
export function drawBox(hue: Hue, { x, y, w, h }: Box, state: ComponentState): { shape: Shape; colour: string } {
  const shown = state === 'failed' ? 'failure' : hue
  const [fill, stroke, colour] =
    state === 'upcoming'
      ? [paper, edge, soft]
      : state === 'active'
        ? [getColour(shown), getColour(shown), getColour(shown, 'on')]
        : [getColour(shown, 'soft'), getColour(shown), getColour(shown)]
  return {
    shape: createRect(x, y, w, h, { fill, stroke, width: 2, ...(state === 'failed' && { dash: DASH }) }),
    colour,
  }
}

/** Draws a symbol and a name side by side, centred on a point. */
export function drawName(symbol: SymbolName, [x, y]: Point, name: string, colour: string, size = 20): Shape[] {
  const symbolSize = round(size * 1.15)
  const left = round(x - (measureText(name, size, 650) + symbolSize + 7) / 2)
  return [
    createSymbol(symbol, left, round(y - symbolSize / 2), symbolSize, colour),
    createText(left + symbolSize + 7, round(y + size * 0.36), name, { size, weight: 650, fill: colour }),
  ]
}

/** Draws a component. In a tall box, its symbol is above its name, which may have line breaks. */
export function drawComponent(
  hue: Hue,
  box: Box,
  name: string,
  state: ComponentState,
  { size = 20, symbol }: { size?: number; symbol?: SymbolName } = {},
): Shape[] {
  const { shape, colour } = drawBox(hue, box, state)
  const shown = symbol ?? (hue === 'ink' || hue === 'failure' ? 'pod' : getActorId(hue))
  const x = box.x + box.w / 2
  if (box.h < 72) return [shape, ...drawName(shown, [x, box.y + box.h / 2], name, colour, size)]
  const top = round(box.y + (box.h - 31 - name.split('\n').length * size * 1.2) / 2)
  return [
    shape,
    createSymbol(shown, x - 13, top, 26, colour),
    ...drawLines(x, round(top + 31 + size * 0.9), name, { ...middle, size, weight: 650, fill: colour }),
  ]
}

/** Draws a thin arrow through the points. A dotted one is a watch event. */
export function drawRoute(points: readonly Point[], colour: string, { width = 3.5, dotted = false } = {}): Shape[] {
  const style = { stroke: colour, width, ...(dotted && { dash: `0.1 ${round(width * 1.9)}` }) }
  const bends = points.slice(0, -1)
  return [
    ...(bends.length > 1 ? [createPath(`M${bends.map(point => point.join(' ')).join('L')}`, style)] : []),
    ...drawArrow(points.at(-2)!, points.at(-1)!, colour, { width, head: 5 + width, dotted }),
  ]
}

export function drawWatch(...points: Point[]): Shape[] {
  return drawRoute(points, getColour('kube-apiserver'), { width: 4, dotted: true })
}

export function drawDisc([x, y]: Point, r: number, fill: string): Shape {
  return createRect(x - r, y - r, 2 * r, 2 * r, { r, fill, stroke: paper, width: 2 })
}

/** The counterpart of the failure symbol. */
export function drawTickBadge([x, y]: Point, hue: Hue): Shape[] {
  return [drawDisc([x, y], 16, getColour(hue)), createTick(x, y, getColour(hue, 'on'), 15)]
}

/** A background, an optional border and the colour of the text on it. */
export interface Paint {
  fill: string
  text: string
  stroke?: string
  dash?: string
}

export const getSolidPaint = (hue: Hue): Paint => ({ fill: getColour(hue), text: getColour(hue, 'on') })

export function getTintedPaint(hue: Hue): Paint {
  return { fill: getColour(hue, 'soft'), stroke: getColour(hue), text: getColour(hue) }
}

export const PENDING_PAINT: Paint = { ...getTintedPaint('kubelet'), fill: paper, dash: DASH }
export const FAILED_PAINT: Paint = { ...getTintedPaint('failure'), dash: DASH }

export function drawPanel({ x, y, w, h }: Box, { fill, stroke, dash }: Omit<Paint, 'text'>, r = 10): Shape {
  return createRect(x, y, w, h, { r, fill, stroke, dash, width: 2.5 })
}

/** Bold text in a box. By default it is yellow, for the value that a step is about. */
export function drawTile(box: Box, text: string, paint: Paint = HIGHLIGHT, { size = 22, r = 8 } = {}): Shape[] {
  return [drawPanel(box, paint, r), ...drawBold(box.x + box.w / 2, box.y + box.h / 2, text, size, paint.text)]
}

/** A pod with a letter or a word. */
export function drawHexagon([x, y]: Point, r: number, text: string, paint: Paint, size = 22): Shape[] {
  const { fill, stroke, dash } = paint
  const style = { ...middle, size, weight: 700, fill: paint.text, maxWidth: text.length > 8 ? 2 * r : undefined }

  return [
    createPath(getHexagonPathData(x, y, r), { fill, stroke, dash, width: 2.5, cap: 'butt' }),
    ...(text ? [createLabel(x, y + size * 0.36, text, style)] : []),
  ]
}

export function drawCommand(box: Box, command: string, size = 22): Shape[] {
  const style = { size, mono: true, weight: 600, fill: TERMINAL.text }
  return [drawPanel(box, TERMINAL), createText(box.x + 16, box.y + 8 + size, `$ ${command}`, style)]
}
