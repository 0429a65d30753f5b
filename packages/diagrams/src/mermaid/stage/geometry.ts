import type { Position } from '#base/geometry'
import type { Box, PlacedEdge, PlacedNode, Size, TextBlock } from '../flowchart/types.ts'
import { findOutlinePoint } from '../outline.ts'

export const CORNER_RADIUS = 12

export function overlaps(a: Box, b: Box): boolean {
  return Math.abs(a.x - b.x) < (a.width + b.width) / 2 && Math.abs(a.y - b.y) < (a.height + b.height) / 2
}

/** Whether a line comes within `margin` px of a box. */
export function crosses(points: Position[], box: Box, margin: number): boolean {
  return points.slice(1).some((end, i) => {
    const start = points[i]!
    const [xs, ys] = (['x', 'y'] as const).map(axis => {
      const reach = (axis === 'x' ? box.width : box.height) / 2 + margin
      const length = end[axis] - start[axis] || 1e-9
      return [-reach, reach].map(side => (box[axis] + side - start[axis]) / length).sort((a, b) => a - b)
    })
    return Math.max(0, xs![0]!, ys![0]!) < Math.min(1, xs![1]!, ys![1]!)
  })
}

export function findLongestSegment(points: Position[]): [Position, Position] {
  const segments = points.slice(1).map((end, index): [Position, Position] => [points[index]!, end])
  const measure = ([start, end]: [Position, Position]) => Math.hypot(end.x - start.x, end.y - start.y)
  return segments.sort((a, b) => measure(b) - measure(a))[0]!
}

/** Moves both ends of a line from the nodes' bounding boxes to their outlines. */
export function attachEnds(points: Position[], from: PlacedNode, to: PlacedNode): Position[] {
  function attach([end, next, ...rest]: Position[], node: PlacedNode): Position[] {
    // An arrow between a group and its own node would move to the opposite border.
    const isFromInside = node.isGroup && overlaps(node, { ...next!, width: 0, height: 0 })
    const onOutline = isFromInside ? undefined : findOutlinePoint({ ...node, radius: CORNER_RADIUS }, next!, end!)
    return [onOutline ?? end!, next!, ...rest]
  }

  return attach(attach(points, from).toReversed(), to).toReversed()
}

interface Obstacles {
  boxes: Box[]
  lines: Position[][]
  area: Size
}

function isClear(label: Box, { boxes, lines, area }: Obstacles): boolean {
  return (
    Math.abs(label.x - area.width / 2) <= (area.width - label.width) / 2 &&
    !boxes.some(box => overlaps(label, box)) &&
    !lines.some(line => crosses(line, label, 3))
  )
}

/** Moves a label sideways to a clear place, by at most half its width. */
export function slideLabel<Label extends Box>(label: Label, obstacles: Obstacles): Label | undefined {
  return [0.25, -0.25, 0.5, -0.5]
    .map(share => ({ ...label, x: label.x + share * label.width }))
    .find(moved => isClear(moved, obstacles))
}

/** Finds a place beside a straight arrow, preferably above or to the right, that is clear of boxes and lines. */
export function placeLabel(
  [start, end]: Position[],
  text: TextBlock,
  obstacles: Obstacles,
): (TextBlock & Position) | undefined {
  const dx = end!.x - start!.x
  const dy = end!.y - start!.y
  const length = Math.hypot(dx, dy) * (Math.sign(Math.round(dx)) || Math.sign(dy))
  const normal = { x: dy / length, y: -dx / length }
  const distance = Math.abs(normal.x) * (text.width / 2 + 6) + (Math.abs(normal.y) * text.height) / 2 + 7
  return [0.48, 0.35, 0.6, 0.25]
    .flatMap(along =>
      [distance, -distance].map(side => ({
        ...text,
        x: start!.x + dx * along + normal.x * side,
        y: start!.y + dy * along + normal.y * side,
      })),
    )
    .find(label => isClear(label, obstacles))
}

export const GROUP_PADDING = 16

/** Places a group's name at its top, as far left as the arrows allow. Returns undefined if they leave no room. */
export function placeGroupName(
  group: PlacedNode,
  edges: PlacedEdge[],
  boxes: Box[] = [],
): (TextBlock & Position) | undefined {
  const { text } = group
  const y = group.y - group.height / 2 + 8 + text.height / 2
  const reach = (group.width - text.width) / 2 - GROUP_PADDING
  for (let x = group.x - reach; x <= group.x + reach + 1; x += 4) {
    const name = { ...text, x, y }
    const isCovered = edges.some(edge => crosses(edge.points, name, 7) || (edge.text && overlaps(edge.text, name)))
    if (!isCovered && !boxes.some(box => overlaps(box, name))) return name
  }
  return text.lines.length === 0 ? { ...text, x: group.x, y } : undefined
}
