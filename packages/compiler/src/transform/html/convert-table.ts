import type { Element } from 'hast'
import type { State } from 'hast-util-to-mdast'
import type { AlignType, Table, TableCell, Text } from 'mdast'
import { defaultHandlers } from 'hast-util-to-mdast'
import { rewriteTree } from '../../model/tree.ts'

/** Larger values only mean "the whole row". */
const MAX_COLUMN_SPAN = 64

/** The element of each converted cell. Cells that the library adds as padding have none. */
const cellElements = new WeakMap<TableCell, Element>()

/** Hides a cell's spans from the library, which would add empty cells for them. */
export function convertTableCell(state: State, element: Element): TableCell {
  const cell = defaultHandlers.td(state, { ...element, properties: {} })
  cellElements.set(cell, element)
  return cell
}

function getSpans(cell: TableCell): { columns: number; rows: number } {
  const { colSpan, rowSpan } = cellElements.get(cell)?.properties ?? {}
  const parse = (value: unknown) => Math.max(1, Math.floor(Number(value)) || 1)
  return { columns: Math.min(parse(colSpan), MAX_COLUMN_SPAN), rows: rowSpan === 0 ? Infinity : parse(rowSpan) }
}

function isMerged(cell: TableCell): boolean {
  const { columns, rows } = getSpans(cell)
  return columns * rows > 1
}

/** An image is resolved and reported once, so a copy of a cell must not repeat it. */
function removeImages(cell: TableCell): TableCell {
  return rewriteTree(cell, { enter: node => (node.type === 'image' ? [] : undefined) })
}

function getAlignment(cell: TableCell | undefined): AlignType {
  const align = cell && cellElements.get(cell)?.properties.align
  return align === 'left' || align === 'center' || align === 'right' ? align : null
}

/** Converts a table to a full grid, in which a merged cell is repeated at each position that it covers. */
export function convertTable(state: State, element: Element): Table | Text {
  const table = defaultHandlers.table(state, element)
  if (table.type !== 'table' || !table.children.some(row => row.children.some(isMerged))) return table
  const grid = table.children.map((): (TableCell | undefined)[] => [])
  const startColumns = new Set<number>()
  let mergeId = 0
  table.children.forEach((row, top) => {
    let left = 0
    for (const cell of row.children.filter(child => cellElements.has(child))) {
      while (grid[top]![left]) left++
      startColumns.add(left)
      const { columns, rows } = getSpans(cell)
      const first = isMerged(cell) ? { ...cell, data: { mergeId: ++mergeId } } : cell
      const copy = removeImages(first)
      grid[top]![left] = first
      for (const covered of grid.slice(top, top + rows))
        for (let column = left; column < left + columns; column++) covered[column] ??= copy
    }
  })
  // As in a browser, a column in which no cell starts takes no space.
  const columns = [...startColumns].sort((a, b) => a - b)
  return {
    ...table,
    align: columns.map(column => grid.map(row => getAlignment(row[column])).find(Boolean) ?? null),
    children: table.children.map((row, top) => ({
      ...row,
      children: columns.map(column => grid[top]![column] ?? { type: 'tableCell', children: [] }),
    })),
  }
}
