/** Steady traffic to a Service: the lanes to its pods, a figure that sums them up, and a strip of its history. */
import type { Point } from '#base/geometry'
import type { Outage } from '../../frames/workload-chart-types.ts'
import type { Box, Shape } from '../shapes.ts'
import {
  createCross,
  createPath,
  createRect,
  createSymbol,
  createTick,
  edge,
  faint,
  getColour,
  paper,
  red,
  round,
  served,
  soft,
} from '../shapes.ts'
import { centreLabel, createBox, createLabel, drawComponentBox, measureLabel } from './chart-builder.ts'

export { served }

export interface DotColour {
  fill: string
  stroke: string
}

export interface VisitorLane {
  /** Where it leaves the Service's box. */
  from: [x: number, y: number]
  /** Where it meets the pod, from below. The lane runs to the right and then up, or straight up. */
  to: [x: number, y: number]
  isFailing: boolean
  /** Without visitors, the lane is a plain line. */
  isIdle?: boolean
  /** Defaults to green. */
  colour?: DotColour
  /** Shifts the dots by this fraction of their spacing, so that neighbouring lanes don't move in step. */
  phase?: number
  /** The number of lanes that overlap here. Their dots are further apart. */
  sharedBy?: number
}

const DOT_SIZE = 9
const BEND_RADIUS = 26
/** Every spacing of dots divides the period of the `view-flow` animation, in px. */
const FLOW_PERIOD = 144

/** Draws a lane whose dots keep moving on the current slide. Draw the Service's box after it, to cover its start. */
export function drawVisitorLane({ from, to, isFailing, isIdle, colour, phase = 0, sharedBy = 1 }: VisitorLane): {
  box: Box
  shapes: Shape[]
} {
  const [[fromX, fromY], [x, y]] = [from, to]
  const isStraight = fromX === x
  const spacing = FLOW_PERIOD / (isStraight ? 6 : sharedBy === 1 ? 3 : sharedBy <= 3 ? 2 : 1)
  // Starting further inside the box shifts the dots.
  const inset = DOT_SIZE + round((phase % 1) * spacing)
  const bend = Math.min(BEND_RADIUS, fromY - y, x - fromX)
  const d = isStraight
    ? `M${x} ${fromY + inset}V${y}`
    : `M${round(fromX - inset)} ${fromY}H${round(x - bend)}Q${x} ${fromY} ${x} ${round(fromY - bend)}V${y}`
  const { fill, stroke } = isFailing ? { fill: red, stroke: red } : (colour ?? { fill: served, stroke: served })
  // A dash without length is drawn as its round caps.
  const dots = { dash: `0.01 ${spacing - 0.01}`, flows: true }
  return {
    box: createBox(Math.min(fromX, x - DOT_SIZE), y, Math.max(x - fromX, DOT_SIZE) + DOT_SIZE, fromY - y + DOT_SIZE),
    shapes: isIdle
      ? [createPath(d, { stroke: getColour('kube-proxy'), width: 2.2 })]
      : [
          createPath(d, { stroke: isFailing ? red : edge, width: 1.2, opacity: 0.6 }),
          createPath(d, { ...dots, stroke, width: DOT_SIZE + 1 }),
          ...(fill === stroke ? [] : [createPath(d, { ...dots, stroke: fill, width: DOT_SIZE - 1.5 })]),
          ...(isFailing ? createCross(x, y + 7, 10) : []),
        ],
  }
}

/** Draws large dots that keep moving along a path. */
export function drawTraffic(pathData: string, colour = served): Shape[] {
  return [
    createPath(pathData, { stroke: edge, width: 1.2, opacity: 0.6 }),
    createPath(pathData, { stroke: colour, width: 12, dash: `0.01 ${FLOW_PERIOD / 6 - 0.01}`, flows: true }),
  ]
}

/** Three people side by side. `size` is the height of the one in the middle, in px. */
export function drawCrowd([x, y]: Point, size: number, colour = served): Shape[] {
  return [-1, 1, 0].map(side => {
    const height = round(side ? 0.62 * size : size)
    return createSymbol('user', round(x + 0.68 * side * size - height / 2), round(y - height / 2), height, colour)
  })
}

/** The counterpart of `createCross`. */
export function drawSuccessBadge(x: number, y: number, r: number): Shape[] {
  return [
    createRect(x - r, y - r, 2 * r, 2 * r, { r, fill: served, stroke: paper, width: 2 }),
    createTick(x, y, paper, r),
  ]
}

/** Draws the Service's box, with its name above its endpoints. */
export function drawServiceBox(box: Box, name: string, endpoints: string, isActive = false): Shape[] {
  const { shape, colour } = drawComponentBox('kube-proxy', box, isActive)
  const half = { ...box, h: box.h / 2 - 3 }
  return [
    shape,
    centreLabel({ ...half, y: box.y + 4 }, name, { size: 18, weight: 600, fill: colour }),
    centreLabel({ ...half, y: box.y + box.h / 2 }, endpoints, { weight: 750, fill: colour }),
  ]
}

export interface VisitorFigure {
  /** As in `67%` or `2 of 3`. */
  value: string
  label: string
  colour: string
  /** A bar below the label. The shares add up to 1. */
  shares?: readonly (DotColour & { share: number })[]
}

export const FIGURE_HEIGHT = { plain: 62, withShares: 84 }

/** Draws a large number above its label, from the top of the box. */
export function drawVisitorFigure({ x, y, w }: Box, { value, label, colour, shares = [] }: VisitorFigure): Shape[] {
  let left = x + 1
  return [
    createLabel(x, y + 35, value, { size: 46, weight: 750, fill: colour, maxWidth: w }),
    createLabel(x, y + 59, label, { size: 18, fill: soft, maxWidth: w + 22 }),
    ...shares.map(({ share, fill, stroke }) => {
      const width = share * (w - 2)
      left += width
      return createRect(round(left - width), y + 68, round(width), 15, { r: 0, fill, stroke, width: 1.2 })
    }),
  ]
}

const STRIP = { rows: 3, rowHeight: 11, columnWidth: 15.5, dot: 8 }
export const STRIP_HEIGHT = STRIP.rows * STRIP.rowHeight

/** Rounds a fraction of the strip down to a whole column, so that no column shows what hasn't happened yet. */
export function floorToColumn({ w }: Box, fraction: number): number {
  const columns = Math.floor(w / STRIP.columnWidth)
  return Math.floor(fraction * columns + 1e-6) / columns
}

/**
 * Draws part of a strip in which each column is an equal share of the time. Crosses are visitors who got an error.
 * @param box the whole strip
 * @param range the part to draw, as fractions of the strip
 * @param outages undefined for time that hasn't passed yet, which is grey
 * @returns undefined if the part has no column
 */
export function drawTimeStrip(
  box: Box,
  range: [from: number, to: number],
  outages?: readonly Outage[],
): { box: Box; shapes: Shape[] } | undefined {
  const columns = Math.floor(box.w / STRIP.columnWidth)
  const width = box.w / columns
  const [first = 0, end = 0] = range.map(fraction => Math.ceil(fraction * columns - 1e-6))
  if (end <= first) return undefined
  const paths = { dots: '', crosses: '', covers: '' }
  for (let column = first; column < end; column++) {
    // An outage shorter than a column still shows.
    const overlapping = outages?.filter(
      ({ from, to }) => from * columns < column + 1 - 1e-6 && to * columns > column + 1e-6,
    )
    const failed = Math.ceil(STRIP.rows * Math.max(0, ...(overlapping ?? []).map(({ rate }) => rate)) - 0.01)
    for (let row = 0; row < STRIP.rows; row++) {
      const [x, y] = [round(box.x + (column + 0.5) * width), round(box.y + (row + 0.5) * STRIP.rowHeight)]
      if (row < STRIP.rows - failed) {
        paths.dots += `M${x} ${y}h.01`
      } else {
        paths.covers += `M${x} ${y}h.01`
        paths.crosses += `M${round(x - 3)} ${round(y - 3)}l6 6m0 -6l-6 6`
      }
    }
  }
  return {
    box: createBox(box.x + first * width, box.y, (end - first) * width, STRIP_HEIGHT),
    shapes: [
      createPath(paths.dots, { stroke: outages ? served : faint, width: STRIP.dot + (outages ? 1 : 0) }),
      createPath(paths.covers, { stroke: getColour('ink', 'on'), width: STRIP.dot + 2 }),
      createPath(paths.crosses, { stroke: red, width: 2.2 }),
    ].filter(shape => shape.is === 'path' && shape.d),
  }
}

/** Draws the strip's axis label, and how long the errors lasted. Returns its width too. */
export function drawStripLabel(x: number, y: number, label: string, errors = ''): { width: number; shapes: Shape[] } {
  const arrow = round(x + measureLabel(label, { size: 18 }) + 8)
  const style = { size: 18, weight: 650, fill: red }
  return {
    width: arrow - x + 34 + measureLabel(errors, style),
    shapes: [
      createLabel(x, y, label, { size: 18, fill: soft }),
      createPath(`M${arrow} ${y - 6}h20m-6 -5l6 5l-6 5`, { stroke: soft, width: 1.6 }),
      ...(errors ? [createLabel(arrow + 34, y, errors, style)] : []),
    ],
  }
}
