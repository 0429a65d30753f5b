import type { Message } from '../frames/frame.ts'
import type { RenderedLine } from './drawing-pieces.ts'
import type { Point, Route } from './edge-routing.ts'
import type { Hue, Shape } from './shapes.ts'
import { renderPiece } from './drawing-pieces.ts'
import { createCross, createPath, createRect, createText, getColour, paper, round } from './shapes.ts'
import { LABEL_SIZES, measureText } from './text-metrics.ts'

/** Width of a line's label with padding, in px. */
export function getLabelWidth(word: string, size: number = LABEL_SIZES.small): number {
  return word ? Math.ceil(measureText(word, size)) + 14 : 0
}

const corner = 9
const head = 13

function getUnitVector([x, y]: Point, [px, py]: Point): [number, number, number] {
  const length = Math.hypot(px - x, py - y) || 1
  return [(px - x) / length, (py - y) / length, length]
}

/** Builds a path with rounded corners that stops short of an arrow's tip. */
function createRoundedPath(points: readonly Point[], isHead: (point: Point) => boolean): string {
  return points
    .map((point, at) => {
      const before = points[at - 1]
      const after = points[at + 1]
      const toward = before ?? after!
      const [ux, uy, length] = getUnitVector(point, toward)
      if (!before || !after) {
        const gap = isHead(point) ? 8 : 0
        return `${before ? 'L' : 'M'}${round(point[0] + ux * gap)} ${round(point[1] + uy * gap)}`
      }
      const [vx, vy, next] = getUnitVector(point, after)
      const r = Math.min(corner, length / 2, next / 2)
      return (
        `L${round(point[0] + ux * r)} ${round(point[1] + uy * r)}Q${round(point[0])} ` +
        `${round(point[1])} ${round(point[0] + vx * r)} ${round(point[1] + vy * r)}`
      )
    })
    .join('')
}

function drawArrowHead(tip: Point, before: Point, fill: string, size: number): Shape {
  const [ux, uy] = getUnitVector(tip, before)
  const getCorner = (turn: number) =>
    `${round(tip[0] + ux * size - turn * uy * size * 0.58)} ${round(tip[1] + uy * size + turn * ux * size * 0.58)}`
  return createPath(`M${round(tip[0])} ${round(tip[1])}L${getCorner(1)}L${getCorner(-1)}z`, { fill })
}

export interface LineStyle {
  kind: Message['kind']
  hue: Hue
  word: string
  failed?: boolean
  /** An arrow at both ends. */
  both?: boolean
  /** Background colour of its label. */
  ground?: string
  /** Font size of its label, in px. */
  size?: number
}

/**
 * Draws a message. Notifications are dotted, writes and requests solid, watch events a double line, and visitor traffic
 * thicker.
 */
export function drawLine(
  id: string,
  turn: number,
  route: Route,
  { kind, hue, word, failed, both, ground = paper, size }: LineStyle,
): RenderedLine {
  const colour = getColour(failed ? 'failure' : hue)
  const width = kind === 'visits' ? 5 : 4
  const back = (both ? route.tails : []).flatMap(tail => {
    const next = route.paths.find(([start]) => start === tail)?.[1]
    return next ? [[tail, next] as const] : []
  })
  const heads = [...route.heads, ...back]
  const isHead = (point: Point) => heads.some(([tip]) => tip === point)
  const shapes: Shape[] = route.paths.flatMap(points => {
    const d = createRoundedPath(points, isHead)
    if (kind === 'wakes') return [createPath(d, { stroke: colour, width, dash: '.1 7.5' })]
    return kind === 'delivers'
      ? [
          createPath(d, { stroke: colour, width: 7, cap: 'butt' }),
          createPath(d, { stroke: ground, width: 3, cap: 'butt' }),
        ]
      : [createPath(d, { stroke: colour, width, cap: 'butt' })]
  })
  shapes.push(
    ...heads.flatMap(([tip, before]) =>
      failed && kind !== 'answers'
        ? createCross(round(tip[0]), round(tip[1]))
        : drawArrowHead(tip, before, colour, width > 4 || kind === 'delivers' ? head * 1.2 : head),
    ),
  )
  let carries: RenderedLine['carries']
  if (word && route.word) {
    const { x, y, w, h } = route.word
    // An etcd revision travels along the line as a badge.
    const isNumber = kind === 'delivers' && /^\d+$/.test(word)
    const [fill, ink] = isNumber ? [colour, getColour(hue, 'on')] : [ground, colour]
    // On a horizontal line, a full-height background would cut the outline of the box below.
    const isOnHorizontal = route.paths.some(points => points.some(point => Math.abs(point[1] - y - h / 2) < 1))
    const inset = isOnHorizontal && !isNumber ? 2.5 : 0
    shapes.push(
      createRect(round(x), round(y + inset), w, h - 2 * inset, { r: isNumber ? 11 : 6, fill }),
      createText(round(x + w / 2), round(y + h / 2 + 6.3), word, {
        anchor: 'middle',
        weight: 650,
        fill: ink,
        ...(size && { size }),
      }),
    )
    const whole = route.paths.filter(points => route.tails.includes(points[0]!) && isHead(points.at(-1)!))
    carries = isNumber
      ? { word, ways: whole.map(points => createRoundedPath(points, () => false)), fill, ink }
      : undefined
  }
  return {
    ...renderPiece({ id, ...getRouteBounds(route), shapes }, turn),
    grows: getGrowthOrigin(route),
    ...(carries && { carries }),
  }
}

/** Notifications and watch events have the API server's colour. */
export function getMessageHue(kind: Message['kind'], sender: Hue): Hue {
  return kind === 'visits' ? 'ink' : kind === 'wakes' || kind === 'delivers' ? 'kube-apiserver' : sender
}

function getRouteBounds({ paths, word }: Route) {
  const xs = [...paths.flat().map(([x]) => x), ...(word ? [word.x, word.x + word.w] : [])]
  const ys = [...paths.flat().map(([, y]) => y), ...(word ? [word.y, word.y + word.h] : [])]
  const room = 12
  const [x, y] = [Math.floor(Math.min(...xs)) - room, Math.floor(Math.min(...ys)) - room]
  return { x, y, w: Math.ceil(Math.max(...xs)) + room - x, h: Math.ceil(Math.max(...ys)) + room - y }
}

/** A line grows along its longer axis. With several senders it grows vertically from all at once. */
function getGrowthOrigin({ tails, heads }: Route): RenderedLine['grows'] {
  const [x, y] = tails[0]!
  const getReach = (axis: 0 | 1) => Math.max(...heads.map(([tip]) => Math.abs(tip[axis] - tails[0]![axis])))
  return tails.length === 1 && getReach(0) > getReach(1) ? { x: Math.round(x) } : { y: Math.round(y) }
}
