import type { Position } from '#base/geometry'
import type { GraphEdge } from '../flowchart/types.ts'
import type { NodeInRow, RowLayout } from './place-nodes.ts'
import { DETOUR_DEPTH } from './detour-lanes.ts'

interface Area {
  left: number
  right: number
  top: number
  bottom: number
}

/** Minimum distance from an edge to other edges and obstacles, in px. */
const CLEARANCE = 14
/** Penalties in px of length: running beside another edge, crossing a label or node, and each bend. */
const costs = { beside: 120, over: 2000, bend: 40 } as const

/** How far from their row dots pass other nodes, if there is room, in px. */
const DOTS_DEPTH = 17

/** Dots fan out from the side of their node. `depth` is their offset from the row's centre, negative above it. */
function routeDotsAround(from: NodeInRow, to: NodeInRow, between: NodeInRow[], depth: number): Position[] {
  const direction = Math.sign(to.x - from.x)
  const side = Math.sign(depth)
  const start = { x: from.x + (direction * from.width) / 2, y: from.y + side * from.height * 0.3 }
  const gap = direction * Math.min(...between.map(({ x, width }) => Math.abs(x - start.x) - width / 2))

  return [
    start,
    { x: start.x + gap * 0.4, y: start.y },
    { x: start.x + gap * 0.9, y: from.y + depth },
    { x: to.x - direction * to.width * 0.7, y: from.y + depth },
    { x: to.x - direction * to.width * 0.3, y: to.y + (side * to.height) / 2 },
  ]
}

/** Routes edges between nodes in rows: straight if possible, otherwise around obstacles. */
export function routeEdges(edges: GraphEdge[], placed: RowLayout): Position[][] {
  const nodes = new Map(placed.nodes.map(node => [node.id, node]))
  const obstacles: (Area & { id?: string })[] = [
    ...placed.nodes.map(({ id, x, y, width, height }) => ({
      id,
      left: x - width / 2,
      right: x + width / 2,
      top: y - height / 2,
      bottom: y + height / 2,
    })),
    ...placed.groups
      .filter(({ lines }) => lines.length)
      .map(({ x, y, text }) => ({
        left: x,
        right: x + 18 + text.width,
        top: y + 4,
        bottom: y + 26,
      })),
  ]
  const verticals: Area[] = []
  const horizontals: Area[] = []
  const countNearby = (lines: Area[], { left, right, top, bottom }: Area) =>
    lines.filter(
      line => line.left < right + CLEARANCE && line.right > left - CLEARANCE && line.top < bottom && line.bottom > top,
    ).length
  /** Cost of a vertical segment. */
  const getVerticalCost = (x: number, from: number, to: number, ends: string[]) => {
    const area = { left: x, right: x, top: Math.min(from, to), bottom: Math.max(from, to) }
    return (
      costs.over *
        obstacles.filter(
          ({ id, left, right, top, bottom }) =>
            !ends.includes(id!) && left - 11 < x && right + 11 > x && top < area.bottom && bottom > area.top,
        ).length +
      costs.beside * countNearby(verticals, area)
    )
  }
  /** The x positions where an edge may leave a node, centre first. */
  const listPorts = (node: NodeInRow): number[] => {
    const reach = ['pod', 'ellipse', 'diamond', 'hexagon'].includes(node.shape) ? 0 : Math.max(0, node.width / 2 - 12)
    const steps = Math.floor(reach / 4)
    return Array.from({ length: 2 * steps + 1 }, (_, at) => node.x + (at % 2 ? 1 : -1) * Math.ceil(at / 2) * 4)
  }

  function routeWithinRow(from: NodeInRow, to: NodeInRow, edge: GraphEdge): Position[] {
    const [left, right] = from.x < to.x ? [from, to] : [to, from]
    const between = placed.nodes.filter(
      ({ row, x }) => row === from.row && x > left.x + left.width / 2 && x < right.x - right.width / 2,
    )
    if (!between.length) {
      return [
        { x: from.x + (Math.sign(to.x - from.x) * from.width) / 2, y: from.y },
        { x: to.x - (Math.sign(to.x - from.x) * to.width) / 2, y: to.y },
      ]
    }
    const channel = placed.channels[from.row]!
    const depth = Math.min(channel.top + DOTS_DEPTH, channel.bottom - 6) - from.y
    // A map has room above its row too, so its routes alternate.
    const side = from.isOnMap && between.length % 2 === 0 ? -1 : 1
    if (edge.animation) return routeDotsAround(from, to, between, side * depth)

    const y = channel.top + DETOUR_DEPTH + (placed.laneOffsets.get(edge) ?? 0)
    return [
      { x: from.x, y: from.y + from.height / 2 },
      { x: from.x, y },
      { x: to.x, y },
      { x: to.x, y: to.y + to.height / 2 },
    ]
  }

  function routeDown(upper: NodeInRow, lower: NodeInRow): Position[] {
    const [top, bottom] = [upper.y + upper.height / 2, lower.y - lower.height / 2]
    const ends = [upper.id, lower.id]
    const narrow = upper.width < lower.width ? upper : lower
    const reach = (node: NodeInRow) => Math.max(0, node.width / 2 - 12)
    const wide = narrow === upper ? lower : upper
    let best: { cost: number; way: Position[] } = { cost: Infinity, way: [] }
    const consider = (cost: number, way: Position[]) => {
      if (cost < best.cost) best = { cost, way }
    }
    for (const x of listPorts(narrow).filter(x => Math.abs(x - wide.x) <= reach(wide)))
      consider(Math.abs(x - narrow.x) + getVerticalCost(x, top, bottom, ends), [
        { x, y: top },
        { x, y: bottom },
      ])
    if (best.cost < costs.beside) return best.way
    for (let row = upper.row; row < lower.row; row++) {
      const channel = placed.channels[row]!
      for (const share of [0.5, 0.3, 0.7]) {
        const start = Math.max(channel.top + channel.lanes, top)
        const y = start + (Math.min(channel.bottom, bottom) - start) * share
        for (const x1 of listPorts(upper)) {
          const first = costs.bend * 2 + Math.abs(x1 - upper.x) / 2 + getVerticalCost(x1, top, y, ends)
          if (first >= best.cost) continue
          for (const x2 of listPorts(lower)) {
            const area = { left: Math.min(x1, x2), right: Math.max(x1, x2), top: y - 5, bottom: y + 5 }
            const cost = first + Math.abs(x1 - x2) + Math.abs(x2 - lower.x) / 2
            if (cost < best.cost) {
              consider(cost + getVerticalCost(x2, y, bottom, ends) + costs.beside * countNearby(horizontals, area), [
                { x: x1, y: top },
                { x: x1, y },
                { x: x2, y },
                { x: x2, y: bottom },
              ])
            }
          }
        }
      }
    }
    return best.way
  }

  /** A group counts as a node in its row that is nearest to the edge's other end. */
  function findEnd(id: string, otherId: string): NodeInRow {
    const group = placed.groups.find(group => group.id === id)
    if (!group) return nodes.get(id)!
    const other = nodes.get(otherId) ?? placed.groups.find(group => group.id === otherId)!
    const box = { ...group, x: group.x + group.width / 2, y: group.y + group.height / 2, shape: 'box' as const }
    const [nearest] = placed.nodes
      .filter(({ x, y }) => Math.abs(x - box.x) < box.width / 2 && Math.abs(y - box.y) < box.height / 2)
      .sort((a, b) => Math.abs(a.y - other.y) - Math.abs(b.y - other.y))
    const isBeside = other.y >= group.y && other.y < group.y + group.height
    return { ...nearest!, ...box, ...(isBeside && { y: nearest!.y, height: nearest!.height }) }
  }

  const routes = new Map<GraphEdge, Position[]>()
  // Route the most constrained edges first.
  const getMinNodeWidth = ({ from, to }: GraphEdge) => Math.min(nodes.get(from)?.width ?? 0, nodes.get(to)?.width ?? 0)
  for (const edge of [...edges].sort((a, b) => getMinNodeWidth(a) - getMinNodeWidth(b))) {
    const from = findEnd(edge.from, edge.to)
    const to = findEnd(edge.to, edge.from)
    const way =
      from.row === to.row
        ? routeWithinRow(from, to, edge)
        : from.row < to.row
          ? routeDown(from, to)
          : routeDown(to, from).reverse()
    way.slice(1).forEach((point, at) => {
      const before = way[at]!
      const area = {
        left: Math.min(point.x, before.x),
        right: Math.max(point.x, before.x),
        top: Math.min(point.y, before.y),
        bottom: Math.max(point.y, before.y),
      }
      const isVertical = Math.abs(point.x - before.x) < 1
      ;(isVertical ? verticals : horizontals).push(area)
    })
    routes.set(edge, way)
  }
  return edges.map(edge => routes.get(edge) ?? [])
}
