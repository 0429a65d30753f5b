import type { Table, TableCell, TableRow } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import type { SizeName } from '../../text/measure/heights.ts'
import type { FitContext } from './context.ts'
import { countHeaderRows } from '../../model/merged-cells.ts'
import { withData } from '../../model/nodes.ts'
import { sortByOrder } from '../../model/slide.ts'
import { sum } from '../../model/sum.ts'
import { columns, padding } from '../../text/measure/geometry.ts'
import { distributeColumnWidths, measureColumns, measureRowHeights } from '../../text/measure/heights.ts'
import { truncateCells } from '../selection/shorten-text.ts'
import { fitLead, setSlideSize } from './fit-text.ts'
import { getAvailableHeight } from './fit-title.ts'
import { createPartMeasurer } from './measure-table-parts.ts'
import { splitEvenly } from './split-evenly.ts'

/** The most columns of each part, when a table is too wide for one slide. */
const MAX_COLUMNS = 7
/** Height in px that must remain free at the larger sizes. */
const SPARE_HEIGHT = 8
const SIZES: SizeName[] = ['huge', 'large', 'normal', 'small']
const CELL_CAPS = [120, 80, 50, 30, 16]

/** Fits a table by reducing the font size, then splitting its columns, then its rows with the header repeated. */
export function fitTable(slide: Slide, context: FitContext): Slide[] {
  const table = slide.body.find((block): block is Table => block.type === 'table')
  if (!table) return [slide]
  const availableHeight = getAvailableHeight(slide)
  const lead = fitLead(slide, availableHeight, context, table)
  const base = { ...slide, notes: sortByOrder([...slide.notes, ...lead.moved]) }
  for (const size of slide.isVerbatim ? listUnwrappedSizes(table) : SIZES) {
    const spare = size === 'huge' || size === 'large' ? SPARE_HEIGHT : 0
    if (isWideEnough(table, size) && lead.height + sum(measureRows(table, size)) + spare <= availableHeight)
      return [setSlideSize({ ...base, body: [...lead.shown, table] }, size)]
  }
  const columnGroups = splitColumns(table)
  const rows = columnGroups.map((part, i) => fitRows(part, availableHeight, i === 0 ? lead.height : 0))
  const cut = rows.some(({ shortened }) => shortened)
  if (cut)
    context.report.warn(
      slide.source.first,
      'long table cells are cut on the slide; the whole table is in presenter mode',
      'text-shortened',
    )
  const parts = rows.flatMap(({ tables }) => tables)
  return parts.map((part, i): Slide =>
    setSlideSize(
      {
        ...base,
        body: [...(i === 0 ? lead.shown : []), cut ? withData(part, { excerpt: true }) : part],
        notes: i === 0 ? sortByOrder([...base.notes, ...(cut ? [table] : [])]) : [],
      },
      'small',
    ),
  )
}

/** Skips the sizes at which a cell wraps, unless that leaves only the smallest. */
function listUnwrappedSizes(table: Table): SizeName[] {
  // The outer cells have no padding at the table's edges.
  const width = columns.full + 2 * padding.cell.x
  const sizes = SIZES.filter(size => sum(measureColumns(table, size).map(({ max }) => max)) <= width)
  return sizes.length > 1 ? sizes : SIZES
}

function measureRows(table: Table, size: SizeName): number[] {
  return measureRowHeights(table, distributeColumnWidths(measureColumns(table, size), columns.full), size)
}

/** Whether the longest words of all columns fit side by side. */
function isWideEnough(table: Table, size: SizeName): boolean {
  return sum(measureColumns(table, size).map(({ min }) => min)) <= columns.full
}

function countColumns(table: Table): number {
  return Math.max(...table.children.map(row => row.children.length))
}

/** Splits a wide table into tables that each repeat the first column. */
function splitColumns(table: Table): Table[] {
  const width = countColumns(table)
  const mins = measureColumns(table, 'small').map(({ min }) => Math.min(min, columns.full / 3))
  const fits = (from: number, to: number) =>
    to - from < MAX_COLUMNS && mins[0]! + sum(mins.slice(from + 1, to + 1)) <= columns.full
  if (width === 1 || isWideEnough(table, 'small') || fits(0, width - 1)) return [table]
  return splitEvenly(width - 1, fits).map(([from, to], i) =>
    pickColumns(table, [0, ...createRange(from + 1, to + 1)], i > 0),
  )
}

function createRange(from: number, to: number): number[] {
  return Array.from({ length: to - from }, (_, i) => from + i)
}

function pickColumns(table: Table, picked: number[], repeatsFirst: boolean): Table {
  const children = table.children.map((row): TableRow => ({
    ...row,
    children: picked.map((column, i) => {
      const cell = row.children[column] ?? ({ type: 'tableCell', children: [] } satisfies TableCell)
      return i === 0 && repeatsFirst ? withData(cell, { excerpt: true }) : cell
    }),
  }))
  return { ...table, align: picked.map(column => table.align?.[column] ?? null), children }
}

/** Splits a table by row. Truncates cells that would make a row too tall. Only the first part is below the lead. */
function fitRows(table: Table, availableHeight: number, leadHeight: number): { tables: Table[]; shortened: boolean } {
  let shown = table
  let shortened = false
  const headerRows = countHeaderRows(table)
  for (const cap of CELL_CAPS) {
    const heights = measureRows(shown, 'small')
    const head = sum(heights.slice(0, headerRows))
    if (
      isWideEnough(shown, 'small') &&
      head <= (availableHeight - leadHeight) * 0.6 &&
      heights.slice(headerRows).every((row, i) => (i === 0 ? leadHeight : 0) + head + row <= availableHeight)
    )
      break
    shown = truncateCells(shown, cap)
    shortened = true
  }

  const [header, rows] = [shown.children.slice(0, headerRows), shown.children.slice(headerRows)]
  if (rows.length === 0) return { tables: [shown], shortened }

  const measureRange = createPartMeasurer(shown)
  const measurePart = (from: number, to: number) => (from === 0 ? leadHeight : 0) + measureRange(from, to)
  const parts = splitEvenly(rows.length, (from, to) => measurePart(from, to) <= availableHeight, measurePart)
  const tables = parts.map(([from, to], i): Table => {
    const repeated = i === 0 ? header : header.map(row => withData(row, { excerpt: true }))
    return { ...shown, children: [...repeated, ...rows.slice(from, to)] }
  })
  return { tables, shortened }
}
