import type { Table, TableCell, TableRow } from 'mdast'
import { rewriteTree } from './tree.ts'

/** A cell with the attributes of its `<th>` or `<td>`. */
export interface SpanningCell {
  cell: TableCell
  attributes: Record<string, string>
}

/** The header is repeated on every slide of a long table, so it must stay short. */
const MAX_HEADER_ROWS = 3

function isSameCell(cell: TableCell | undefined, other: TableCell | undefined): boolean {
  return cell?.data?.mergeId !== undefined && cell.data.mergeId === other?.data?.mergeId
}

/** Whether a row is one cell across all columns. */
export function isSpanningRow({ children }: TableRow): boolean {
  return children.length > 1 && children.every(cell => isSameCell(cell, children[0]))
}

export function hasMergedCells({ children }: Table): boolean {
  return children.some(row => row.children.some(({ data }) => data?.mergeId !== undefined))
}

/** Gives the copies of a merged cell its images too, because a slide can start with any of them. */
export function fillMergedCells(table: Table): Table {
  const cells = table.children.flatMap(row => row.children).filter(({ data }) => data?.mergeId !== undefined)
  if (cells.length === 0) return table

  const originals = new Map(cells.toReversed().map(cell => [cell.data?.mergeId, cell]))

  function fill(cell: TableCell): TableCell {
    const original = originals.get(cell.data?.mergeId) ?? cell
    if (original === cell) return cell

    // Without alt text, each row still has the article's words.
    return rewriteTree(original, { enter: node => (node.type === 'image' ? { ...node, alt: '' } : undefined) })
  }

  return { ...table, children: table.children.map(row => ({ ...row, children: row.children.map(fill) })) }
}

/** The header is the first row, and the rows into which its cells extend. */
export function countHeaderRows({ children: rows }: Table): number {
  const count = rows.findIndex(
    (row, top) => top > 0 && !row.children.some((cell, left) => isSameCell(cell, rows[top - 1]!.children[left])),
  )
  return count < 0 || count > MAX_HEADER_ROWS ? 1 : count
}

function joinCells(grid: TableCell[][], align: Table['align']): SpanningCell[][] {
  const covered = grid.map(() => new Set<number>())
  return grid.map((row, top) =>
    row.flatMap((cell, left): SpanningCell[] => {
      if (covered[top]!.has(left)) return []
      const isPart = (y: number, x: number) => isSameCell(cell, grid[y]?.[x]) && !covered[y]!.has(x)
      const columns = [left]
      while (isPart(top, left + columns.length)) columns.push(left + columns.length)
      let rows = 1
      while (columns.every(x => isPart(top + rows, x))) rows++
      covered.slice(top, top + rows).forEach(taken => columns.forEach(x => taken.add(x)))
      const alignment = columns.length > 1 ? 'center' : align?.[left]
      const attributes = {
        ...(columns.length > 1 && { colspan: String(columns.length) }),
        ...(rows > 1 && { rowspan: String(rows) }),
        // `:first-child` doesn't identify the first column next to a cell that spans rows.
        ...(left > 0 && { class: 'later-column' }),
        ...(alignment && { style: `text-align:${alignment}` }),
      }
      return [{ cell, attributes }]
    }),
  )
}

/** Joins the copies of each merged cell again. HTML doesn't let a cell span both the header and the body. */
export function joinMergedCells(table: Table): Record<'head' | 'body', SpanningCell[][]> {
  const grid = table.children.map(row => row.children)
  const count = countHeaderRows(table)
  return { head: joinCells(grid.slice(0, count), table.align), body: joinCells(grid.slice(count), table.align) }
}
