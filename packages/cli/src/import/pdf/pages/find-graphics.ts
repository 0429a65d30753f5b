import type { Pixels } from './pixels.ts'
import type { Box } from './types.ts'
import { unite } from './boxes.ts'
import { getContrast, toPixelBox } from './pixels.ts'

/** Something on a page other than text. */
export interface Graphic extends Box {
  /** `rules` has only lines that cross all of it: a rule, a frame, a filled box or a grid. */
  kind: 'bitmap' | 'drawing' | 'rules'
  /** Vertical rules divide it into cells. */
  isGrid?: boolean
  /** How many of its pixels are on an edge. It tells a repeated logo from different pictures in one place. */
  detail: number
}

/** Where the colour changes abruptly, which it doesn't in a plain or shaded background. */
export interface EdgeMap {
  /** The pixels on an edge, for each cell. */
  counts: Uint8Array
  columns: number
  /** Cells per point. */
  scale: number
}

/** In px. */
const CELL_SIZE = 4
const MIN_EDGE_CONTRAST = 20

export function findEdges({ colors, width, height, scale }: Pixels): EdgeMap {
  // An empty column keeps the rows apart.
  const columns = Math.ceil(width / CELL_SIZE) + 1
  const counts = new Uint8Array(columns * Math.ceil(height / CELL_SIZE))

  // The outermost pixels may be only partly on the page.
  for (let y = 1; y < height - 2; y++) {
    for (let x = 1, index = y * width + 1; x < width - 2; x++, index++) {
      const color = colors[index]!
      const contrast = Math.max(getContrast(color, colors[index + 1]!), getContrast(color, colors[index + width]!))
      if (contrast >= MIN_EDGE_CONTRAST) counts[Math.floor(y / CELL_SIZE) * columns + Math.floor(x / CELL_SIZE)]!++
    }
  }
  return { counts, columns, scale: scale / CELL_SIZE }
}

export function countEdges({ counts, columns, scale }: EdgeMap, box: Box): number {
  const { left, top, right, bottom } = toPixelBox(box, scale)
  let sum = 0
  for (let y = Math.max(0, top); y < Math.min(bottom, counts.length / columns); y++) {
    for (let x = Math.max(0, left); x < Math.min(right, columns); x++) sum += counts[y * columns + x]!
  }
  return sum
}

function describeCells(cells: number[], { counts, columns, scale }: EdgeMap): Graphic {
  const byRow = Map.groupBy(cells, cell => Math.floor(cell / columns))
  const byColumn = Map.groupBy(cells, cell => cell % columns)
  const isFullRow = (row: number): boolean => byRow.get(row)!.length > 0.7 * byColumn.size
  const isFullColumn = (column: number): boolean => (byColumn.get(column)?.length ?? 0) > 0.7 * byRow.size
  const isOnRule = (cell: number): boolean => isFullRow(Math.floor(cell / columns)) || isFullColumn(cell % columns)

  // In a dense drawing, every row is full too.
  const isThin = Math.min(byRow.size, byColumn.size) <= 3
  const isSparse = cells.length < 0.6 * byRow.size * byColumn.size
  const isRuled = isThin || (isSparse && cells.filter(isOnRule).length > 0.85 * cells.length)
  const verticalRules = [...byColumn.keys()].filter(column => isFullColumn(column) && !isFullColumn(column - 1))
  const isGrid = isRuled && !isThin && verticalRules.length > 3

  const boxes = cells.map(cell => {
    const left = (cell % columns) / scale
    const top = Math.floor(cell / columns) / scale
    return { left, top, right: left + 1 / scale, bottom: top + 1 / scale }
  })
  const detail = cells.reduce((sum, cell) => sum + counts[cell]!, 0)
  return { ...unite(boxes), kind: isRuled ? 'rules' : 'drawing', isGrid, detail }
}

/** Finds the connected shapes of a page that was drawn without its text. */
export function findShapes(edges: EdgeMap): Graphic[] {
  const { columns } = edges
  const unvisited = edges.counts.slice()
  const steps = [-columns - 1, -columns, -columns + 1, -1, 1, columns - 1, columns, columns + 1]
  const shapes: Graphic[] = []

  for (let start = 0; start < unvisited.length; start++) {
    if (!unvisited[start]) continue

    const cells = [start]
    unvisited[start] = 0
    for (const cell of cells) {
      for (const step of steps) {
        if (!unvisited[cell + step]) continue
        unvisited[cell + step] = 0
        cells.push(cell + step)
      }
    }
    shapes.push(describeCells(cells, edges))
  }
  return shapes
}
