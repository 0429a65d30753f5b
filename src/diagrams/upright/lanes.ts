import type { LaidEdge, Layout, Point } from '../laid.ts'
import type { Placed, PlacedNode } from '../rows/place.ts'
import type { Rows } from '../rows/read.ts'
import { margin } from '../fit.ts'
import { place } from '../rows/place.ts'
import { waysOf } from '../rows/ways.ts'

/** px that a lane takes. */
const lane = 12

/** Whether a line runs down behind a part that it doesn't join. */
function isHidden({ from, to }: LaidEdge, way: Point[], { nodes }: Placed): boolean {
  return way.some((point, at) => {
    const before = way[at - 1]
    return before
      && Math.abs(before.x - point.x) < 1
      && nodes.some(
        ({ id, x, y, width }) =>
          id !== from
          && id !== to
          && Math.abs(point.x - x) < width / 2
          && Math.min(point.y, before.y) < y
          && Math.max(point.y, before.y) > y,
      )
  })
}

/**
 * Rows and the ways between them in a narrow drawing:
 * a line for which there is no gap goes down a lane at the left of everything.
 */
export function placeWithLanes(
  layout: Layout,
  rows: Rows,
  size: { width: number, height: number },
): { placed: Placed, ways: Point[][] } {
  const plain = place(layout, rows, size)
  const ways = waysOf(layout.edges, plain)
  const hidden = layout.edges.filter((edge, at) => isHidden(edge, ways[at]!, plain))
  if (hidden.length === 0)
    return { placed: plain, ways }

  const aside = hidden.length * lane
  const inner = place(layout, rows, { ...size, width: size.width - aside })
  const isGrouped = ({ x, y }: PlacedNode) =>
    inner.groups.some(group => x > group.x && x < group.x + group.width && y > group.y && y < group.y + group.height)
  const isLeftmost = (node: PlacedNode) => inner.nodes.every(({ row, x }) => row !== node.row || x >= node.x)
  const rowOf = (id: string) => inner.nodes.find(node => node.id === id)!.row
  const isPassed = ({ row }: PlacedNode) =>
    hidden.some(({ from, to }) => Math.min(rowOf(from), rowOf(to)) < row && Math.max(rowOf(from), rowOf(to)) > row)
  const placed: Placed = {
    ...inner,
    width: size.width,
    groups: inner.groups.map(group => ({ ...group, x: group.x + aside })),
    // What stands in no group reaches over the lanes, so that they can begin and end at it.
    nodes: inner.nodes.map(node =>
      !isGrouped(node) && isLeftmost(node) && !isPassed(node)
        ? { ...node, x: node.x + aside / 2, width: node.width + aside }
        : { ...node, x: node.x + aside }),
  }
  const nodeOf = (id: string) => placed.nodes.find(node => node.id === id)!
  // The line that goes farthest is outermost: so none crosses another.
  const outermost = [...hidden].sort(
    (a, b) => Math.max(nodeOf(b.from).row, nodeOf(b.to).row) - Math.max(nodeOf(a.from).row, nodeOf(a.to).row),
  )
  const others = layout.edges.filter(edge => !hidden.includes(edge))
  const between = waysOf(others, placed)
  return {
    placed,
    ways: layout.edges.map((edge) => {
      if (!hidden.includes(edge))
        return between[others.indexOf(edge)]!
      const x = margin + (outermost.indexOf(edge) + 0.5) * lane
      const end = (node: PlacedNode, other: PlacedNode): Point[] => {
        const side = node.x - node.width / 2
        return side < x
          ? [{ x, y: node.y + (Math.sign(other.y - node.y) * node.height) / 2 }]
          : [
              { x: side, y: node.y },
              { x, y: node.y },
            ]
      }
      const [from, to] = [nodeOf(edge.from), nodeOf(edge.to)]
      return [...end(from, to), ...end(to, from).toReversed()]
    }),
  }
}
