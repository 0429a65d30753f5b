import type { Position } from '#base/geometry'
import type { DiagramLayout, LayoutEdge } from '../layout-types.ts'
import type { Rows } from '../rows/parse.ts'
import type { PlacedNode, RowLayout } from '../rows/place-nodes.ts'
import { routeEdges } from '../rows/edge-routing.ts'
import { placeInRows } from '../rows/place-nodes.ts'
import { margin } from '../scale.ts'

/** In px. */
const LANE_WIDTH = 12

/** Whether an edge passes behind an unrelated node. */
function isHidden({ from, to }: LayoutEdge, route: Position[], { nodes }: RowLayout): boolean {
  return route.some((point, at) => {
    const before = route[at - 1]
    return (
      before &&
      Math.abs(before.x - point.x) < 1 &&
      nodes.some(
        ({ id, x, y, width }) =>
          id !== from &&
          id !== to &&
          Math.abs(point.x - x) < width / 2 &&
          Math.min(point.y, before.y) < y &&
          Math.max(point.y, before.y) > y,
      )
    )
  })
}

/** Places rows and routes edges in a narrow diagram. An edge that finds no gap runs in a lane on the left. */
export function placeWithLanes(
  layout: DiagramLayout,
  rows: Rows,
  size: { width: number; height: number },
): { placed: RowLayout; ways: Position[][] } {
  const plain = placeInRows(layout, rows, size)
  const ways = routeEdges(layout.edges, plain)
  const hidden = layout.edges.filter((edge, at) => isHidden(edge, ways[at]!, plain))
  if (hidden.length === 0) return { placed: plain, ways }

  const lanesWidth = hidden.length * LANE_WIDTH
  const inner = placeInRows(layout, rows, { ...size, width: size.width - lanesWidth })
  const isGrouped = ({ x, y }: PlacedNode) =>
    inner.groups.some(group => x > group.x && x < group.x + group.width && y > group.y && y < group.y + group.height)
  const isLeftmost = (node: PlacedNode) => inner.nodes.every(({ row, x }) => row !== node.row || x >= node.x)
  const getRow = (id: string) => inner.nodes.find(node => node.id === id)!.row
  const isPassed = ({ row }: PlacedNode) =>
    hidden.some(({ from, to }) => Math.min(getRow(from), getRow(to)) < row && Math.max(getRow(from), getRow(to)) > row)
  const placed: RowLayout = {
    ...inner,
    width: size.width,
    groups: inner.groups.map(group => ({ ...group, x: group.x + lanesWidth })),
    // Ungrouped nodes extend over the lanes, so that edges can start and end on them.
    nodes: inner.nodes.map(node =>
      !isGrouped(node) && isLeftmost(node) && !isPassed(node)
        ? { ...node, x: node.x + lanesWidth / 2, width: node.width + lanesWidth }
        : { ...node, x: node.x + lanesWidth },
    ),
  }
  const getNode = (id: string) => placed.nodes.find(node => node.id === id)!
  // The longest edge takes the outermost lane, which avoids crossings.
  const outermost = [...hidden].sort(
    (a, b) => Math.max(getNode(b.from).row, getNode(b.to).row) - Math.max(getNode(a.from).row, getNode(a.to).row),
  )
  const others = layout.edges.filter(edge => !hidden.includes(edge))
  const between = routeEdges(others, placed)
  return {
    placed,
    ways: layout.edges.map(edge => {
      if (!hidden.includes(edge)) return between[others.indexOf(edge)]!
      const x = margin + (outermost.indexOf(edge) + 0.5) * LANE_WIDTH
      const getEndPoints = (node: PlacedNode, other: PlacedNode): Position[] => {
        const side = node.x - node.width / 2
        return side < x
          ? [{ x, y: node.y + (Math.sign(other.y - node.y) * node.height) / 2 }]
          : [
              { x: side, y: node.y },
              { x, y: node.y },
            ]
      }
      const [from, to] = [getNode(edge.from), getNode(edge.to)]
      return [...getEndPoints(from, to), ...getEndPoints(to, from).toReversed()]
    }),
  }
}
