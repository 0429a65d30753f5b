import type { Shape } from '#kubernetes/drawing'
import {
  createCross,
  createPath,
  createRect,
  createSymbol,
  createText,
  getColour,
  getHexagonPathData,
  ink,
  paper,
  red,
  round,
  soft,
} from '#kubernetes/drawing'

/** Shapes that the illustrations share, in px of the slide canvas. */

/** `coming`: scheduled but not running. `new`: just started. */
export type PodState = 'runs' | 'new' | 'coming' | 'lost'

export const middle = { anchor: 'middle' } as const

/** JetBrains Mono's advance, less the illustrations' letter spacing, in em. */
export const MONO_ADVANCE = 0.585

const kubelet = getColour('kubelet')
const POD_STYLES: Record<PodState, { fill: string; stroke?: string; dash?: string; on: string }> = {
  runs: { fill: kubelet, on: getColour('kubelet', 'on') },
  new: { fill: kubelet, on: getColour('kubelet', 'on') },
  coming: { fill: 'none', stroke: kubelet, dash: '6 5', on: kubelet },
  lost: { fill: getColour('failure', 'soft'), stroke: red, dash: '6 5', on: red },
}

/** Draws a pod as a hexagon with its letter. */
export function drawPod(x: number, y: number, r: number, letter: string, state: PodState = 'runs'): Shape[] {
  const { fill, stroke, dash, on } = POD_STYLES[state]
  return [
    ...(state === 'new' ? [createPath(getHexagonPathData(x, y, r + 7), { stroke: kubelet, width: 3 })] : []),
    createPath(getHexagonPathData(x, y, r), { fill, ...(stroke && { stroke, width: 2.5 }), ...(dash && { dash }) }),
    ...(letter
      ? [createText(x, round(y + r * 0.33), letter, { ...middle, size: round(r * 0.92), weight: 700, fill: on })]
      : []),
    ...(state === 'lost' ? createCross(round(x + r * 0.74), round(y - r * 0.74), Math.max(10, round(r * 0.3))) : []),
  ]
}

/** Draws a machine as a box with an open top. */
export function drawMachine(
  x: number,
  y: number,
  w: number,
  h: number,
  { name, lost, width = 4.5 }: { name?: string; lost?: boolean; width?: number } = {},
): Shape[] {
  const colour = lost ? red : ink
  return [
    createPath(`M${x} ${y}V${y + h}H${x + w}V${y}`, {
      stroke: colour,
      width,
      cap: 'butt',
      ...(lost && { dash: '10 7' }),
    }),
    ...(name ? [createText(x + w / 2, y + h + 26, name, { ...middle, size: 20, weight: 650, fill: colour })] : []),
  ]
}

/** Draws a straight arrow: solid for a write, dotted for a watch event. */
export function drawArrow(
  [x1, y1]: readonly [number, number],
  [x2, y2]: readonly [number, number],
  colour: string,
  { width = 10, head = 15, dotted = false } = {},
): Shape[] {
  const length = Math.hypot(x2 - x1, y2 - y1)
  const [ux, uy] = [(x2 - x1) / length, (y2 - y1) / length]
  const [bx, by] = [x2 - ux * head * 1.25, y2 - uy * head * 1.25]
  const end = dotted ? 0.6 * width : 0
  return [
    createPath(`M${round(x1)} ${round(y1)}L${round(bx - ux * end)} ${round(by - uy * end)}`, {
      stroke: colour,
      width,
      ...(dotted ? { dash: `0.1 ${round(width * 1.9)}` } : { cap: 'butt' }),
    }),
    createPath(
      `M${round(x2)} ${round(y2)}L${round(bx - uy * head)} ` +
        `${round(by + ux * head)}L${round(bx + uy * head)} ${round(by - ux * head)}z`,
      { fill: colour },
    ),
  ]
}

/** `size` is the height in px. */
export function drawPerson(x: number, y: number, size: number, colour = ink): Shape {
  return createSymbol('user', x, y, size, colour)
}

/** Draws a person in bed, 115 px wide at scale 1. */
export function drawSleeper(x: number, y: number, scale = 1, colour = ink): Shape[] {
  const formatPoint = (px: number, py: number) => `${round(x + px * scale)} ${round(y + py * scale)}`
  const formatLengths = (...px: number[]) => px.map(one => round(one * scale)).join(' ')
  const width = round(4.6 * Math.max(1, scale * 0.8))
  return [
    createPath(
      `M${formatPoint(3, -26)}V${round(y + 32 * scale)}M${formatPoint(3, 18)}H${round(x + 112 * scale)}M${formatPoint(112, 2)}V${round(y + 32 * scale)}`,
      { stroke: colour, width },
    ),
    createPath(
      `M${formatPoint(14, 2)}a${formatLengths(10.5, 10.5)} 0 1 1 ${formatLengths(21, 0)}a${formatLengths(10.5, 10.5)} 0 1 1 ${formatLengths(-21, 0)}z`,
      {
        stroke: colour,
        width,
      },
    ),
    createPath(
      `M${formatPoint(41, 15)}q${formatLengths(2, -20, 20, -20)}h${formatLengths(23)}q${formatLengths(24, 0, 26, 21)}`,
      { stroke: colour, width },
    ),
    createText(round(x + 40 * scale), round(y - 17 * scale), 'z', { size: round(18 * scale), weight: 750, fill: soft }),
    createText(round(x + 54 * scale), round(y - 30 * scale), 'z', { size: round(24 * scale), weight: 750, fill: soft }),
  ]
}

/** `h` is the height in px. */
export function drawRingingPhone(x: number, y: number, h: number): Shape[] {
  const scale = (part: number) => round(h * part)
  const rightWave = `M${x + scale(0.76)} ${y}q${scale(0.22)} ${scale(0.5)} 0 ${h}`
  const leftWave = `M${x - scale(0.2)} ${y}q${-scale(0.22)} ${scale(0.5)} 0 ${h}`

  return [
    createRect(x, y, scale(0.56), h, { r: scale(0.1), fill: red }),
    createRect(x + scale(0.07), y + scale(0.13), scale(0.42), scale(0.62), { r: 2, fill: paper }),
    createPath(rightWave + leftWave, { stroke: red, width: Math.max(3.5, scale(0.06)) }),
  ]
}

type TextStyle = NonNullable<Parameters<typeof createText>[3]>

/** Draws a message that may have line breaks. `y` is the first baseline. */
export function drawLines(x: number, y: number, text: string, style: TextStyle = {}): Shape[] {
  const { size = 20 } = style
  return text.split('\n').map((line, row) => createText(x, round(y + row * size * 1.22), line, { ...style, size }))
}

/** Like `drawLines`, but centred on a point. */
export function drawCentredLines(x: number, y: number, text: string, style: TextStyle = {}): Shape[] {
  const { size = 20 } = style
  const extraLines = text.split('\n').length - 1
  return drawLines(x, y + size * (0.36 - 0.61 * extraLines), text, { ...middle, ...style })
}

/** Bold text, centred on a point. */
export function drawBold(x: number, y: number, text: string, size = 22, fill = ink): Shape[] {
  return drawCentredLines(x, y, text, { size, weight: 700, fill })
}

/** For a message whose line breaks were made for another layout. */
export const joinLines = (text: string): string => text.replaceAll('\n', ' ')
