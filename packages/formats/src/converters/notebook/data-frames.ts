/** Shortens an HTML table so that it fits below its code, with `…` for what is left out, as pandas does. */
import type { Element, Nodes as HtmlNodes } from 'hast'
import type { Table, TableCell, TableRow } from 'mdast'
import type { WarningSink } from '../types.ts'
import { raw } from 'hast-util-raw'
import { createText } from '#compiler/source'
import { serializeImported } from '../serialize-markdown.ts'

/** Without the header. `head()` has five rows, and `describe()` eight. */
const ROWS = { min: 5, max: 8, withCode: 11 }
/** In characters. Each column's padding counts too. */
const MAX_WIDTH = 74
const COLUMN_PADDING = 3
const MAX_CELL_LENGTH = 32
const MAX_SPAN = 100
const RE_ELLIPSIS = /^(?:\.{3}|[…⋯⋮])$/
/** The line beside a table in pandas, datascience and Polars. */
const RE_ROW_COUNT = /^(?:[\d,]+ rows? [×x] [\d,]+ columns?|\.{3} \([\d,]+ rows? omitted\)|shape: \([\d_, ]+\))$/
/** What a wrapped header adds, in rows. */
const WRAPPED_HEADER_ROWS = 2

export interface FrameContext {
  warnings: WarningSink
  /** Of the cell. Long code leaves less room for a table. */
  codeLines: number
}

interface Cell {
  text: string
  isHeader: boolean
  /** Shared by the places of a merged cell. */
  mergeId?: number
}

function findElements(node: HtmlNodes, names: string[]): Element[] {
  if (node.type === 'element' && names.includes(node.tagName)) return [node]
  return 'children' in node ? node.children.flatMap(child => findElements(child, names)) : []
}

function getText(node: HtmlNodes): string {
  if (node.type === 'text') return node.value
  if (node.type === 'element' && ['style', 'script'].includes(node.tagName)) return ''

  const text = 'children' in node ? node.children.map(getText).join('') || ' ' : ''
  return node.type === 'element' && ['div', 'p', 'li'].includes(node.tagName) ? ` ${text} ` : text
}

const readText = (node: HtmlNodes) => getText(node).replaceAll(/\s+/g, ' ').trim()

function readGrid(rows: Element[]): Cell[][] {
  const grid = rows.map((): Cell[] => [])
  let merges = 0
  rows.forEach((row, top) => {
    let left = 0
    for (const element of findElements(row, ['th', 'td'])) {
      while (grid[top]?.[left]) left++
      const [width = 1, height = 1] = [element.properties.colSpan, element.properties.rowSpan].map(span =>
        Math.min(Math.max(Number(span) || 1, 1), MAX_SPAN),
      )
      const mergeId = width * height > 1 ? ++merges : undefined
      const cell = { text: readText(element), isHeader: element.tagName === 'th', mergeId }
      for (const covered of grid.slice(top, top + height)) for (let x = left; x < left + width; x++) covered[x] ??= cell
    }
  })
  const width = grid.reduce((widest, row) => Math.max(widest, row.length), 0)
  return grid.map(row => Array.from({ length: width }, (_, x) => row[x] ?? { text: '', isHeader: false }))
}

/** Counts the columns of the index, if the last header row has their names and nothing else. */
function countNamedIndexColumns(head: Cell[][], [firstRow = []]: Cell[][]): number {
  const count = firstRow.findIndex(({ isHeader }) => !isHeader)
  const lastName = head.at(-1)?.findLastIndex(({ text }) => text !== '') ?? -1
  return lastName >= 0 && lastName < count ? count : 0
}

/**
 * pandas gives each level of the columns, and the names of the index, a header row. A slide has one. Above the index's
 * names are those of the levels, which don't describe these columns.
 */
function joinHeaderRows(rows: Cell[][], indexColumns: number): Cell[] {
  return (rows[0] ?? []).map((_, x) => ({
    text: (x < indexColumns ? rows.slice(-1) : rows).flatMap(row => row[x]?.text || []).join(' '),
    isHeader: true,
  }))
}

/** Takes items from both ends while they fit. `undefined` stands for the rest. */
function selectEnds<T>(items: T[], getCost: (item: T) => number, budget: number, gapCost: number): (T | undefined)[] {
  if (items.reduce((sum, item) => sum + getCost(item), 0) <= budget) return items
  const [start, end, rest]: [T[], T[], T[]] = [[], [], [...items]]
  for (let left = budget - gapCost; rest.length > 0;) {
    const isStart = start.length <= end.length
    const item = (isStart ? rest.shift() : rest.pop()) as T
    left -= getCost(item)
    if (left < 0 && start.length > 0) break
    if (isStart) start.push(item)
    else end.unshift(item)
  }
  return [...start, undefined, ...end]
}

function getMaxRows(usedLines: number): number {
  return Math.min(Math.max(ROWS.withCode - usedLines, ROWS.min), ROWS.max)
}

/** Only a table that is cut anyway gives up rows for `extraLines`. */
function selectRows(body: Cell[][], codeLines: number, extraLines: number): (Cell[] | undefined)[] {
  return body.length <= getMaxRows(codeLines) ? body : selectEnds(body, () => 1, getMaxRows(codeLines + extraLines), 1)
}

/** As a row, the count can't be parted from its table. */
function createCountRow(rowCount: string, width: number): TableRow {
  const cell: TableCell = { type: 'tableCell', children: [createText(rowCount)], data: { mergeId: -1 } }
  return { type: 'tableRow', children: Array.from({ length: width }, () => ({ ...cell })) }
}

/** Returns undefined if the HTML has no table with rows. */
export function convertDataFrames(html: string, context: FrameContext): string | undefined {
  const page = raw({ type: 'root', children: [{ type: 'raw', value: html }] } as never)
  const elements = findElements(page, ['table'])
  const counts = findElements(page, ['p', 'small'])
    .map(readText)
    .filter(text => RE_ROW_COUNT.test(text))
  const hasCounts = counts.length === elements.length
  const tables = elements.flatMap(
    (table, index) => convertTable(table, hasCounts ? counts[index] : undefined, context) ?? [],
  )

  // A styler's rules select cells by id.
  if (tables.length > 0 && /#T_\w+[^{}]{0,5000}\{[^{}]{0,500}(?:color|background)/.test(html))
    context.warnings.add('simplified-colour')
  return tables.length > 0 ? tables.join('\n\n') : undefined
}

function convertTable(element: Element, rowCount: string | undefined, context: FrameContext): string | undefined {
  const { warnings, codeLines } = context
  const grid = readGrid(findElements(element, ['tr']))
  const headerCount = findElements(element, ['thead']).flatMap(thead => findElements(thead, ['tr'])).length
  const body = grid.slice(headerCount || Number(grid[0]?.every(({ isHeader }) => isHeader) ?? 0))
  const head = grid.slice(0, grid.length - body.length)
  const header = joinHeaderRows(head, countNamedIndexColumns(head, body))
  const width = grid[0]?.length ?? 0
  if (width === 0) return undefined

  const lineWidth = header.reduce((sum, { text }) => sum + COLUMN_PADDING + text.length, 0)
  const wraps = lineWidth > MAX_WIDTH && header.some(({ text }) => text.includes(' '))
  const rows = [header, ...selectRows(body, codeLines, (wraps ? WRAPPED_HEADER_ROWS : 0) + (rowCount ? 1 : 0))]

  const shorten = (text = '') =>
    text.length > MAX_CELL_LENGTH && width > 2 ? `${text.slice(0, MAX_CELL_LENGTH - 1)}…` : text
  const getWidth = (x: number) => {
    const [name = '', ...values] = rows.map(row => shorten(row?.[x]?.text))
    const lines = [...name.split(' '), ...values]
    return COLUMN_PADDING + Math.max(...lines.map(line => line.length))
  }
  const all = Array.from({ length: width }, (_, x) => x)
  const columns = width > 2 ? selectEnds(all, getWidth, MAX_WIDTH, COLUMN_PADDING + 1) : all

  // A frame that pandas has shortened already loses nothing that its reader relied on.
  const isElided = grid.some(row => row.every(({ text }) => RE_ELLIPSIS.test(text)))
  if (rows.includes(undefined) && !isElided) warnings.add('shortened-output')
  const table: Table = {
    type: 'table',
    children: rows.map(row => ({
      type: 'tableRow',
      children: columns.map((x): TableCell => {
        const cell = x === undefined ? undefined : row?.[x]
        const text = x === undefined || !row ? '…' : shorten(cell?.text)
        return { type: 'tableCell', children: text ? [createText(text)] : [], data: { mergeId: cell?.mergeId } }
      }),
    })),
  }
  if (rowCount) table.children.push(createCountRow(rowCount, columns.length))

  const caption = findElements(element, ['caption']).map(readText).join(' ')
  return serializeImported([
    table,
    ...(caption ? [{ type: 'paragraph' as const, children: [createText(`Table: ${caption}`)] }] : []),
  ]).trim()
}
