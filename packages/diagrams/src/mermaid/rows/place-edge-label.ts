import type { Position } from '#base/geometry'
import type { Box, GraphEdge, TextBlock } from '../flowchart/types.ts'
import type { RowLayout } from './place-nodes.ts'
import { crosses, findLongestSegment, overlaps } from '../stage/geometry.ts'
import { DETOUR_DEPTH, placeLaneLabel } from './detour-lanes.ts'
import { measureEdgeLabel } from './measure.ts'
import { FONT_SIZES } from './metrics.ts'

function listPixels(start: number, end: number): number[] {
  return Array.from({ length: Math.max(0, Math.ceil(end - start)) }, (_, index) => start + index)
}

/** Avoids the borders of groups that the edge enters, if it is long enough. */
function listPlacesAbove(text: TextBlock, from: Position, to: Position, { groups }: RowLayout): Position[] {
  const middle = (from.x + to.x) / 2
  const reach = text.width / 2 + 4
  const borders = groups.flatMap(group => [group.x, group.x + group.width])

  const xs = listPixels(Math.min(from.x, to.x) + reach, Math.max(from.x, to.x) - reach)
    .filter(x => borders.every(border => Math.abs(border - x) > reach))
    .sort((a, b) => Math.abs(a - middle) - Math.abs(b - middle))
  return [...xs, middle].map(x => ({ x, y: (from.y + to.y) / 2 - FONT_SIZES.name * 0.75 }))
}

/** On the right, unless the diagram ends there. Keeps clear of the borders of groups, and below any lanes. */
function listPlacesBeside(text: TextBlock, from: Position, to: Position, layout: RowLayout): Position[] {
  const { groups, channels, width } = layout
  const bottom = Math.max(from.y, to.y)
  const laneEnds = channels.flatMap(channel => (channel.lanes > 0 ? channel.top + DETOUR_DEPTH + channel.lanes : []))
  const top = Math.max(Math.min(from.y, to.y), ...laneEnds.filter(end => end < bottom))

  const borders = groups.flatMap(group => [group.y, group.y + group.height])
  const getClearance = (y: number) => Math.min(y - top, bottom - y, ...borders.map(border => Math.abs(border - y)))
  const ys = [(from.y + to.y) / 2, ...listPixels(top, bottom)].sort((a, b) => getClearance(b) - getClearance(a))

  const reach = text.width / 2 + 9
  const x = from.x + reach * 2 > width ? from.x - reach : from.x + reach
  // The first is kept even if it's tight, because the label must go somewhere.
  return ys.filter((y, index) => index === 0 || getClearance(y) >= text.height / 2).map(y => ({ x, y }))
}

/** Places a label in its edge's lane, or else at the best place along its longest segment that is free. */
export function placeEdgeLabel(
  edge: GraphEdge,
  points: Position[],
  routes: Position[][],
  layout: RowLayout,
): TextBlock & Position {
  const text = measureEdgeLabel(edge)
  if (layout.laneOffsets.has(edge)) return { ...text, ...placeLaneLabel(edge, points, routes) }

  const [from, to] = findLongestSegment(points)
  const listPlaces = Math.abs(from.x - to.x) < 1 ? listPlacesBeside : listPlacesAbove
  const labels = listPlaces(text, from, to, layout).map(place => ({ ...text, ...place }))

  const others = routes.filter(route => route !== points)
  const isFree = (label: Box): boolean =>
    !others.some(route => crosses(route, label, 2)) && !layout.nodes.some(node => overlaps(node, label))
  return labels.find(isFree) ?? labels[0]!
}
