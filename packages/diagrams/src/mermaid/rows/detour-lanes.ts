/** An edge that skips a node of its row is a detour, and passes below the row. One with a label gets its own lane. */
import type { Position } from '#base/geometry'
import type { GraphEdge } from '../flowchart/types.ts'
import type { RowGraph } from './row-graph.ts'
import { FONT_SIZES } from './metrics.ts'

/** How far below its row a detour without a label runs, in px. */
export const DETOUR_DEPTH = 8

/** In px. A label is nearer to its own line, which is below it. */
const LABEL_MARGINS = { top: 10, bottom: 4 } as const

function getLabelHeight({ lines }: GraphEdge): number {
  return lines.length * FONT_SIZES.name * 1.2
}

/** Returns how many nodes of the row an edge skips, or 0 if it doesn't connect two of them. */
function countSkippedNodes({ from, to }: GraphEdge, ids: string[]): number {
  if (!ids.includes(from) || !ids.includes(to)) return 0
  return Math.max(0, Math.abs(ids.indexOf(from) - ids.indexOf(to)) - 1)
}

/** Returns how far each labelled detour runs below the other detours, in px. The shortest is innermost. */
export function getLaneOffsets({ edges, rows }: RowGraph, row: number): Map<GraphEdge, number> {
  const ids = rows[row] ?? []
  const detours = edges
    .filter(edge => !edge.animation && countSkippedNodes(edge, ids) > 0)
    .sort((a, b) => countSkippedNodes(a, ids) - countSkippedNodes(b, ids))

  const offsets = new Map<GraphEdge, number>()
  let offset = 0
  for (const edge of detours) {
    if (edge.lines.length === 0) continue

    offset += LABEL_MARGINS.top + getLabelHeight(edge) + LABEL_MARGINS.bottom
    offsets.set(edge, offset)
  }
  return offsets
}

/** Returns the height of all lanes below a row, in px. */
export function measureLanes(graph: RowGraph, row: number): number {
  return Math.max(0, ...getLaneOffsets(graph, row).values())
}

/** Returns the x of each vertical segment that passes a height. */
function listCrossings(ways: Position[][], y: number): number[] {
  return ways.flatMap(points =>
    points.flatMap((point, index) => {
      const next = points[index + 1] ?? point
      return Math.min(point.y, next.y) < y && y < Math.max(point.y, next.y) ? point.x : []
    }),
  )
}

/** Places a detour's label above its line, in the widest gap between the edges that cross its lane. */
export function placeLaneLabel(edge: GraphEdge, points: Position[], ways: Position[][]): Position {
  const y = Math.max(...points.map(point => point.y)) - LABEL_MARGINS.bottom - getLabelHeight(edge) / 2
  const left = Math.min(...points.map(point => point.x))
  const right = Math.max(...points.map(point => point.x))
  const crossings = listCrossings(ways, y).filter(x => left < x && x < right)

  let widest = { start: left, end: left }
  let start = left
  for (const end of [...crossings.sort((a, b) => a - b), right]) {
    if (end - start > widest.end - widest.start) widest = { start, end }
    start = end
  }
  return { x: (widest.start + widest.end) / 2, y }
}
