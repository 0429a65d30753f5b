import type { LaidEdge, Point } from '../laid.ts'
import type { Placed, PlacedNode } from './place.ts'
import { isRunningPod } from '../fit.ts'
import { layoutType } from '../layout.ts'
import { types } from './place.ts'

interface Area { left: number, right: number, top: number, bottom: number }

/** Least space between two lines, and between a line and what it passes, in px. */
const air = 14
/** What a way costs, in px of length: that it runs along another line, over a name or a part, and each bend. */
const costs = { beside: 120, over: 2000, bend: 40 } as const

/**
 * The lines' ways between parts that stand in rows:
 * straight wherever that is possible, past everything that stands between.
 */
export function waysOf(edges: LaidEdge[], placed: Placed): Point[][] {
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
      .filter(({ label }) => label.lines.length)
      .map(({ x, y, label }) => ({
        left: x,
        right: x + 18 + (label.width * types.name) / layoutType,
        top: y + 4,
        bottom: y + 26,
      })),
  ]
  const upright: Area[] = []
  const lying: Area[] = []
  const near = (lines: Area[], { left, right, top, bottom }: Area) =>
    lines.filter(line => line.left < right + air && line.right > left - air && line.top < bottom && line.bottom > top)
      .length
  /** What it costs that an upright line stands there. */
  const standing = (x: number, from: number, to: number, ends: string[]) => {
    const area = { left: x, right: x, top: Math.min(from, to), bottom: Math.max(from, to) }
    return costs.over
      * obstacles.filter(
        ({ id, left, right, top, bottom }) =>
          !ends.includes(id!) && left - 11 < x && right + 11 > x && top < area.bottom && bottom > area.top,
      ).length
      + costs.beside * near(upright, area)
  }
  /** Where a line may leave a part, the middle first. */
  const placesOn = (node: PlacedNode): number[] => {
    const reach = isRunningPod(node) || ['ellipse', 'diamond', 'hexagon'].includes(node.shape)
      ? 0
      : Math.max(0, node.width / 2 - 12)
    const steps = Math.floor(reach / 4)
    return Array.from({ length: 2 * steps + 1 }, (_, at) => node.x + (at % 2 ? 1 : -1) * Math.ceil(at / 2) * 4)
  }

  function across(from: PlacedNode, to: PlacedNode): Point[] {
    const [left, right] = from.x < to.x ? [from, to] : [to, from]
    const between = placed.nodes.filter(({ row, x }) => row === from.row && x > left.x && x < right.x)
    if (!between.length) {
      return [
        { x: from.x + (Math.sign(to.x - from.x) * from.width) / 2, y: from.y },
        { x: to.x - (Math.sign(to.x - from.x) * to.width) / 2, y: to.y },
      ]
    }
    const y = placed.channels[from.row]!.top + 8
    return [
      { x: from.x, y: from.y + from.height / 2 },
      { x: from.x, y },
      { x: to.x, y },
      { x: to.x, y: to.y + to.height / 2 },
    ]
  }

  function down(upper: PlacedNode, lower: PlacedNode): Point[] {
    const [top, bottom] = [upper.y + upper.height / 2, lower.y - lower.height / 2]
    const ends = [upper.id, lower.id]
    const narrow = upper.width < lower.width ? upper : lower
    const reach = (node: PlacedNode) => Math.max(0, node.width / 2 - 12)
    const wide = narrow === upper ? lower : upper
    let best: { cost: number, way: Point[] } = { cost: Infinity, way: [] }
    const consider = (cost: number, way: Point[]) => {
      if (cost < best.cost)
        best = { cost, way }
    }
    for (const x of placesOn(narrow).filter(x => Math.abs(x - wide.x) <= reach(wide)))
      consider(Math.abs(x - narrow.x) + standing(x, top, bottom, ends), [{ x, y: top }, { x, y: bottom }])
    if (best.cost < costs.beside)
      return best.way
    for (let row = upper.row; row < lower.row; row++) {
      const channel = placed.channels[row]!
      for (const share of [0.5, 0.3, 0.7]) {
        const y = channel.top + (channel.bottom - channel.top) * share
        for (const x1 of placesOn(upper)) {
          const first = costs.bend * 2 + Math.abs(x1 - upper.x) / 2 + standing(x1, top, y, ends)
          if (first >= best.cost)
            continue
          for (const x2 of placesOn(lower)) {
            const area = { left: Math.min(x1, x2), right: Math.max(x1, x2), top: y - 5, bottom: y + 5 }
            const cost = first + Math.abs(x1 - x2) + Math.abs(x2 - lower.x) / 2
            if (cost < best.cost) {
              consider(cost + standing(x2, y, bottom, ends) + costs.beside * near(lying, area), [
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

  const ways = new Map<LaidEdge, Point[]>()
  // Those that have the least choice go first.
  const choice = ({ from, to }: LaidEdge) => Math.min(nodes.get(from)?.width ?? 0, nodes.get(to)?.width ?? 0)
  for (const edge of [...edges].sort((a, b) => choice(a) - choice(b))) {
    const [from, to] = [nodes.get(edge.from), nodes.get(edge.to)]
    if (!from || !to)
      continue
    const way = from.row === to.row ? across(from, to) : from.row < to.row ? down(from, to) : down(to, from).reverse()
    way.slice(1).forEach((point, at) => {
      const before = way[at]!
      const area = {
        left: Math.min(point.x, before.x),
        right: Math.max(point.x, before.x),
        top: Math.min(point.y, before.y),
        bottom: Math.max(point.y, before.y),
      }
      const isUpright = Math.abs(point.x - before.x) < 1
      ;(isUpright ? upright : lying).push(area)
    })
    ways.set(edge, way)
  }
  return edges.map(edge => ways.get(edge) ?? [])
}
