import type { Position } from '#base/geometry'
import type { GraphEdge } from '../flowchart/types.ts'
import type { NodeInRow, RowLayout } from './place-nodes.ts'
import { routeEdges } from './edge-routing.ts'
import { MARGIN } from './metrics.ts'

interface RoutedLayout {
  layout: RowLayout
  routes: Position[][]
}

/** In px. */
const LANE_WIDTH = 12

/** Whether an edge passes behind an unrelated node. */
function isHidden({ from, to }: GraphEdge, route: Position[], { nodes }: RowLayout): boolean {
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

/** Moves the edges that find no gap to lanes on the left, and places the nodes again in the remaining width. */
export function addSideLanes(
  edges: GraphEdge[],
  direct: RoutedLayout,
  place: (width: number) => RowLayout,
): RoutedLayout {
  const hidden = edges.filter((edge, index) => isHidden(edge, direct.routes[index]!, direct.layout))
  if (hidden.length === 0) return direct

  const { width } = direct.layout
  const lanesWidth = hidden.length * LANE_WIDTH
  const inner = place(width - lanesWidth)
  const isLeftmost = (node: NodeInRow) => inner.nodes.every(({ row, x }) => row !== node.row || x >= node.x)
  const getRow = (id: string) => inner.nodes.find(node => node.id === id)!.row
  const isPassed = ({ row }: NodeInRow) =>
    hidden.some(({ from, to }) => Math.min(getRow(from), getRow(to)) < row && Math.max(getRow(from), getRow(to)) > row)
  const placed: RowLayout = {
    ...inner,
    width,
    groups: inner.groups.map(group => ({ ...group, x: group.x + lanesWidth })),
    // Ungrouped nodes extend over the lanes, so that edges can start and end on them.
    nodes: inner.nodes.map(node =>
      !node.parent && isLeftmost(node) && !isPassed(node)
        ? { ...node, x: node.x + lanesWidth / 2, width: node.width + lanesWidth }
        : { ...node, x: node.x + lanesWidth },
    ),
  }
  const getNode = (id: string) => placed.nodes.find(node => node.id === id)!
  // The longest edge takes the outermost lane, which avoids crossings.
  const outermost = [...hidden].sort(
    (a, b) => Math.max(getNode(b.from).row, getNode(b.to).row) - Math.max(getNode(a.from).row, getNode(a.to).row),
  )
  const others = edges.filter(edge => !hidden.includes(edge))
  const between = routeEdges(others, placed)
  return {
    layout: placed,
    routes: edges.map(edge => {
      if (!hidden.includes(edge)) return between[others.indexOf(edge)]!
      const x = MARGIN + (outermost.indexOf(edge) + 0.5) * LANE_WIDTH
      const getEndPoints = (node: NodeInRow, other: NodeInRow): Position[] => {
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
