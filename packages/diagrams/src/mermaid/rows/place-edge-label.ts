import type { Position } from '#base/geometry'
import type { GraphEdge, TextBlock } from '../flowchart/types.ts'
import type { RowLayout } from './place-nodes.ts'
import { findLongestSegment } from '../stage/geometry.ts'
import { DETOUR_DEPTH, placeLaneLabel } from './detour-lanes.ts'
import { measureEdgeLabel } from './measure.ts'
import { FONT_SIZES } from './metrics.ts'

function listPixels(start: number, end: number): number[] {
  return Array.from({ length: Math.max(0, Math.ceil(end - start)) }, (_, index) => start + index)
}

/** Avoids the borders of groups that the edge enters, if it is long enough. */
function placeAbove(text: TextBlock, from: Position, to: Position, { groups }: RowLayout): Position {
  const middle = (from.x + to.x) / 2
  const reach = text.width / 2 + 4
  const borders = groups.flatMap(group => [group.x, group.x + group.width])

  const [x = middle] = listPixels(Math.min(from.x, to.x) + reach, Math.max(from.x, to.x) - reach)
    .filter(x => borders.every(border => Math.abs(border - x) > reach))
    .sort((a, b) => Math.abs(a - middle) - Math.abs(b - middle))
  return { x, y: (from.y + to.y) / 2 - FONT_SIZES.name * 0.75 }
}

/** On the right, unless the diagram ends there. Keeps clear of the borders of groups, and below any lanes. */
function placeBeside(text: TextBlock, from: Position, to: Position, { groups, channels, width }: RowLayout): Position {
  const bottom = Math.max(from.y, to.y)
  const laneEnds = channels.flatMap(channel => (channel.lanes > 0 ? channel.top + DETOUR_DEPTH + channel.lanes : []))
  const top = Math.max(Math.min(from.y, to.y), ...laneEnds.filter(end => end < bottom))

  const borders = groups.flatMap(group => [group.y, group.y + group.height])
  const getClearance = (y: number) => Math.min(y - top, bottom - y, ...borders.map(border => Math.abs(border - y)))
  const [y] = [(from.y + to.y) / 2, ...listPixels(top, bottom)].sort((a, b) => getClearance(b) - getClearance(a))

  const reach = text.width / 2 + 9
  return { x: from.x + reach * 2 > width ? from.x - reach : from.x + reach, y: y! }
}

/** Places a label in its edge's lane, or else next to its longest segment. */
export function placeEdgeLabel(
  edge: GraphEdge,
  points: Position[],
  routes: Position[][],
  layout: RowLayout,
): TextBlock & Position {
  const text = measureEdgeLabel(edge)
  if (layout.laneOffsets.has(edge)) return { ...text, ...placeLaneLabel(edge, points, routes) }

  const [from, to] = findLongestSegment(points)
  const place = Math.abs(from.x - to.x) < 1 ? placeBeside : placeAbove
  return { ...text, ...place(text, from, to, layout) }
}
