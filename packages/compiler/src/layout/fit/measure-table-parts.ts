import type { Table, TableRow } from 'mdast'
import { countHeaderRows } from '../../model/merged-cells.ts'
import { sum } from '../../model/sum.ts'
import { columns } from '../../text/measure/geometry.ts'
import { distributeColumnWidths, measureColumns, measureRowHeights } from '../../text/measure/heights.ts'

type Extents = ReturnType<typeof measureColumns>

interface MeasuredRows {
  extents: Extents
  measureHeight: (widths: number[]) => number
}

/** Measures the last `count` rows. The first is there to be the header, which has its own font. */
function measureLastRows(children: TableRow[], count: number): MeasuredRows {
  const table: Table = { type: 'table', children }
  const extents = measureColumns(table, 'small')
  const heights = new Map<string, number>()

  function measureHeight(widths: number[]): number {
    // More width than a cell needs changes nothing, so most parts share a result.
    const key = extents.map(({ max }, column) => Math.min(max, widths[column] ?? 0)).join()
    const height = heights.get(key) ?? sum(measureRowHeights(table, widths, 'small').slice(-count))
    heights.set(key, height)
    return height
  }

  return { extents, measureHeight }
}

function mergeExtents(rows: MeasuredRows[]): Extents {
  const merged: Extents = []
  for (const { extents } of rows) {
    for (const [column, { min, max }] of extents.entries())
      merged[column] = { min: Math.max(min, merged[column]?.min ?? 0), max: Math.max(max, merged[column]?.max ?? 0) }
  }
  return merged
}

/**
 * Returns a function that measures the header and a range of the other rows, at the small size. Each part has its own
 * column widths, so a long cell narrows the other columns only on its slide.
 */
export function createPartMeasurer(table: Table): (from: number, to: number) => number {
  const headerRows = table.children.slice(0, countHeaderRows(table))
  const header = measureLastRows(headerRows, headerRows.length)
  const body = table.children.slice(headerRows.length).map(row => measureLastRows([...headerRows, row], 1))

  return (from, to) => {
    const rows = [header, ...body.slice(from, to)]
    const widths = distributeColumnWidths(mergeExtents(rows), columns.full)
    return sum(rows.map(row => row.measureHeight(widths)))
  }
}
