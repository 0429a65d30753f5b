import type { Point } from '#base/geometry'
import type { Message } from '../frames/frame.ts'
import type { RenderedLine } from './drawing-pieces.ts'
import type { Route } from './edge-routing.ts'
import type { Hue, Shape } from './shapes.ts'
import { renderPiece } from './drawing-pieces.ts'
import { createCross, createPath, createRect, createText, getColour, paper, round } from './shapes.ts'
import { LABEL_SIZES, measureText } from './text-metrics.ts'

/** Width of a line's label with padding, in px. */
export function getLabelWidth(label: string, size: number = LABEL_SIZES.small): number {
  return label ? Math.ceil(measureText(label, size)) + 14 : 0
}

const CORNER_RADIUS = 9
const ARROWHEAD_SIZE = 13

function getUnitVector([x, y]: Point, [px, py]: Point): [number, number, number] {
  const length = Math.hypot(px - x, py - y) || 1
  return [(px - x) / length, (py - y) / length, length]
}

/** Builds a path with rounded corners that stops short of an arrow's tip. */
function createRoundedPath(points: readonly Point[], isArrowTip: (point: Point) => boolean): string {
  return points
    .map((point, index) => {
      const previous = points[index - 1]
      const next = points[index + 1]
      const neighbour = previous ?? next!
      const [ux, uy, length] = getUnitVector(point, neighbour)
      if (!previous || !next) {
        const gap = isArrowTip(point) ? 8 : 0
        return `${previous ? 'L' : 'M'}${round(point[0] + ux * gap)} ${round(point[1] + uy * gap)}`
      }
      const [vx, vy, nextLength] = getUnitVector(point, next)
      const radius = Math.min(CORNER_RADIUS, length / 2, nextLength / 2)
      return (
        `L${round(point[0] + ux * radius)} ${round(point[1] + uy * radius)}Q${round(point[0])} ` +
        `${round(point[1])} ${round(point[0] + vx * radius)} ${round(point[1] + vy * radius)}`
      )
    })
    .join('')
}

function drawArrowHead(tip: Point, previous: Point, fill: string, size: number): Shape {
  const [ux, uy] = getUnitVector(tip, previous)
  const getCorner = (side: number) =>
    `${round(tip[0] + ux * size - side * uy * size * 0.58)} ${round(tip[1] + uy * size + side * ux * size * 0.58)}`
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
  { kind, hue, word: label, failed, both: isBidirectional, ground: background = paper, size }: LineStyle,
): RenderedLine {
  const colour = getColour(failed ? 'failure' : hue)
  const width = kind === 'visits' ? 5 : 4
  const reverseHeads = (isBidirectional ? route.tails : []).flatMap(tail => {
    const next = route.paths.find(([start]) => start === tail)?.[1]
    return next ? [[tail, next] as const] : []
  })
  const heads = [...route.heads, ...reverseHeads]
  const isArrowTip = (point: Point) => heads.some(([tip]) => tip === point)
  const shapes: Shape[] = route.paths.flatMap(points => {
    const d = createRoundedPath(points, isArrowTip)
    if (kind === 'wakes') return [createPath(d, { stroke: colour, width, dash: '.1 7.5' })]
    return kind === 'delivers'
      ? [
          createPath(d, { stroke: colour, width: 7, cap: 'butt' }),
          createPath(d, { stroke: background, width: 3, cap: 'butt' }),
        ]
      : [createPath(d, { stroke: colour, width, cap: 'butt' })]
  })
  shapes.push(
    ...heads.flatMap(([tip, previous]) =>
      failed && kind !== 'answers'
        ? createCross(round(tip[0]), round(tip[1]))
        : drawArrowHead(
            tip,
            previous,
            colour,
            width > 4 || kind === 'delivers' ? ARROWHEAD_SIZE * 1.2 : ARROWHEAD_SIZE,
          ),
    ),
  )
  let badge: RenderedLine['carries']
  if (label && route.word) {
    const { x, y, w, h } = route.word
    // An etcd revision travels along the line as a badge.
    const isRevision = kind === 'delivers' && /^\d+$/.test(label)
    const fill = isRevision ? colour : background
    const textColour = isRevision ? getColour(hue, 'on') : colour
    // On a horizontal line, a full-height background would cut the outline of the box below.
    const isOnHorizontal = route.paths.some(points => points.some(point => Math.abs(point[1] - y - h / 2) < 1))
    const inset = isOnHorizontal && !isRevision ? 2.5 : 0
    shapes.push(
      createRect(round(x), round(y + inset), w, h - 2 * inset, { r: isRevision ? 11 : 6, fill }),
      createText(round(x + w / 2), round(y + h / 2 + 6.3), label, {
        anchor: 'middle',
        weight: 650,
        fill: textColour,
        ...(size && { size }),
      }),
    )
    const fullPaths = route.paths.filter(points => route.tails.includes(points[0]!) && isArrowTip(points.at(-1)!))
    badge = isRevision
      ? { word: label, ways: fullPaths.map(points => createRoundedPath(points, () => false)), fill, ink: textColour }
      : undefined
  }
  return {
    ...renderPiece({ id, ...getRouteBounds(route), shapes }, turn),
    grows: getGrowthOrigin(route),
    ...(badge && { carries: badge }),
  }
}

/** Notifications and watch events have the API server's colour. */
export function getMessageHue(kind: Message['kind'], sender: Hue): Hue {
  return kind === 'visits' ? 'ink' : kind === 'wakes' || kind === 'delivers' ? 'kube-apiserver' : sender
}

function getRouteBounds({ paths, word: labelBox }: Route) {
  const xs = [...paths.flat().map(([x]) => x), ...(labelBox ? [labelBox.x, labelBox.x + labelBox.w] : [])]
  const ys = [...paths.flat().map(([, y]) => y), ...(labelBox ? [labelBox.y, labelBox.y + labelBox.h] : [])]
  const padding = 12
  const x = Math.floor(Math.min(...xs)) - padding
  const y = Math.floor(Math.min(...ys)) - padding
  return { x, y, w: Math.ceil(Math.max(...xs)) + padding - x, h: Math.ceil(Math.max(...ys)) + padding - y }
}

/** A line grows along its longer axis. With several senders it grows vertically from all at once. */
function getGrowthOrigin({ tails, heads }: Route): RenderedLine['grows'] {
  const [x, y] = tails[0]!
  const getExtent = (axis: 0 | 1) => Math.max(...heads.map(([tip]) => Math.abs(tip[axis] - tails[0]![axis])))
  return tails.length === 1 && getExtent(0) > getExtent(1) ? { x: Math.round(x) } : { y: Math.round(y) }
}
