/** The timeline's arrows and lanes. Lengths are in px. */
import type { Point } from '#base/geometry'
import type { TimelineCell } from '#scenes/frames'
import type { Box, Shape } from '#scenes/shapes'
import type { LocalizedTimeline } from './layout-types.ts'
import { createBox, drawArrow, fillBox } from '#scenes/charts'
import { createPath, getBoundingBox, getColour, paper, soft } from '#scenes/shapes'
import { PANEL_FILL } from './draw-cache.ts'

const CURRENT_ARROW = { shaftWidth: 3, headLength: 9, headHalfWidth: 6 }
const PAST_ARROW = { shaftWidth: 1.5, headLength: 8, headHalfWidth: 4.5 }
const LIST_ARROW = { shaftWidth: 7, headLength: 9, headHalfWidth: 9 }
const DOT_RADIUS = 6

export function getServerProgram({ server }: LocalizedTimeline): 'kube-apiserver' | 'etcd' {
  return server === 'api' ? 'kube-apiserver' : 'etcd'
}

function surroundPoint([x, y]: Point): Box {
  return createBox(x - DOT_RADIUS, y - DOT_RADIUS, 2 * DOT_RADIUS, 2 * DOT_RADIUS)
}

export function getRouteBox(route: readonly Point[]): Box {
  return getBoundingBox(route.map(surroundPoint))
}

export function getRouteDirection(route: readonly Point[]): 'up' | 'down' | 'left' | 'right' {
  const [fromX, fromY] = route[0]!
  const [toX, toY] = route.at(-1)!

  if (fromY === toY) return toX > fromX ? 'right' : 'left'
  return toY > fromY ? 'down' : 'up'
}

export function drawRoute(route: readonly Point[], colour: string, isCurrent: boolean): Shape[] {
  return drawArrow(route, colour, undefined, isCurrent ? CURRENT_ARROW : PAST_ARROW)
}

/** A list is many objects at once. Beside the lanes, there is no room for the wide arrow. */
export function drawListRoute(route: readonly Point[], colour: string): Shape[] {
  return drawArrow(route, colour, undefined, route.length === 2 ? LIST_ARROW : CURRENT_ARROW)
}

/** Marks the lane in which a request starts, since its arrow also crosses others. */
export function drawDot(point: Point, fill: string): Shape {
  return fillBox(surroundPoint(point), { r: DOT_RADIUS, fill })
}

export function isDisconnected({ missReason }: TimelineCell): boolean {
  return missReason === 'offline' || missReason === 'canceled'
}

/** A stretch of a lane. An offline one covers the open lane below it. */
export function drawTrack(
  chart: LocalizedTimeline,
  box: Box,
  { isOffline = false, isVertical = false, isOnPanel = false } = {},
): Shape[] {
  const { x, y, w, h } = box
  const program = getServerProgram(chart)
  const edges = isVertical ? `M${x} ${y}v${h}M${x + w} ${y}v${h}` : `M${x} ${y}h${w}M${x} ${y + h}h${w}`

  if (isOffline) {
    return [
      fillBox(createBox(x, y - 1, w, h + 2), { r: 0, fill: isOnPanel ? PANEL_FILL : paper }),
      createPath(edges, { stroke: soft, width: 1.5, dash: '5 5', cap: 'butt' }),
    ]
  }

  return [
    fillBox(box, { r: 0, fill: getColour(program, 'soft') }),
    createPath(edges, { stroke: getColour(program), width: 1, opacity: 0.35, cap: 'butt' }),
  ]
}
