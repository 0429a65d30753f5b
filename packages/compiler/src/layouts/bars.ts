/** A two-column table as a bar chart. The lengths, in px, are those of bars.css. */
import type { RootContent, TableRow } from 'mdast'
import type { Arrangement, SlideContent, SlideSpace } from './definition.ts'
import { hasMergedCells } from '../markdown/merged-cells.ts'
import { toPlainText } from '../markdown/nodes.ts'
import { measureContentWidths, toTextRuns } from '../measure/text-metrics.ts'
import { findNumbers } from '../outline/numbers.ts'
import { getFigureHeight, measureText } from './measure.ts'

const ROWS = { min: 2, max: 6 }
const HEADER_HEIGHT = 34
const MAX_WIDTHS = { label: 340, value: 220, valueHeader: 480 }
const VALUE_SCALE = 1.15
const BOLD = 680

/** What follows a number, unless it is an ordinal, a time of day or a remark. */
const RE_UNIT = /^(?!(?:st|nd|rd|th|am|pm)$)[^\d,;(]{0,16}$/
/** The header of a column of numbers that name something instead of measuring it. */
const RE_NAMING_HEADER =
  /(?<!\p{L})(?:port|puerto|year|année|jahr|año|versi[oó]n|release|id|code|status|rank|rang|priority|priorité|step|étape)(?!\p{L})|^(?:#|no\.?)$|ポート|端口|バージョン|版本/iu

/** Returns the second cell of each row below the header, if the block is a table of two columns. */
export function listValueCells(block: RootContent | undefined): string[] | undefined {
  if (block?.type !== 'table' || hasMergedCells(block) || block.children.some(row => row.children.length !== 2))
    return undefined
  return block.children.slice(1).map(row => toPlainText(row.children[1]!).normalize('NFKC'))
}

function readValue(cell: string, language: string): { value: number; unit: string } | undefined {
  const text = cell.replace(/^[~≈+] ?/, '')
  const [number] = findNumbers(text, language)
  if (!number || number.isSpelled || !text.startsWith(number.text) || /^v/i.test(text)) return undefined
  const rest = text.slice(number.text.length).trim()
  const value = Number(number.value)
  return Number.isFinite(value) && RE_UNIT.test(rest)
    ? { value, unit: (number.unit ?? '') + rest.replace(/(?<=\p{L}{3})s$/u, '') }
    : undefined
}

/** Returns undefined unless all cells are non-negative amounts of one unit. */
function readValues(cells: string[], header: string, { language, isRequested }: SlideSpace): number[] | undefined {
  const amounts = cells.map(cell => readValue(cell, language))
  if (!amounts.every(amount => amount !== undefined)) return undefined
  const units = new Set(amounts.filter(({ value, unit }) => value > 0 || unit).map(({ unit }) => unit))
  const areNames = units.has('') && (RE_NAMING_HEADER.test(header) || cells.every(cell => /^(?:19|20)\d\d$/.test(cell)))
  return units.size === 1 && (isRequested || !areNames) ? amounts.map(({ value }) => value) : undefined
}

function measureCell({ children }: TableRow, column: number, size: number): number {
  return measureContentWidths(toTextRuns(children[column]?.children ?? [], size, BOLD)).max
}

/** An article's table stays a table unless its author asks, since it wasn't written for a slide. */
export function arrangeBars(content: SlideContent, space: SlideSpace): Arrangement | undefined {
  const { figure } = content
  const cells = space.isVerbatim || space.isRequested ? listValueCells(figure) : undefined
  if (figure?.type !== 'table' || !cells || cells.length < ROWS.min || cells.length > ROWS.max) return undefined
  const [header, ...rows] = figure.children as [TableRow, ...TableRow[]]
  const values = readValues(cells, toPlainText(header.children[1]!), space)
  const largest = Math.max(0, ...(values ?? []))
  if (!values || largest === 0) return undefined
  if (measureCell(header, 0, 20) > MAX_WIDTHS.label || measureCell(header, 1, 20) > MAX_WIDTHS.valueHeader)
    return undefined
  const rowHeight = (getFigureHeight(content, space) - HEADER_HEIGHT) / rows.length
  const measureValues = (size: number) => Math.max(...rows.map(row => measureCell(row, 1, size * VALUE_SCALE)))
  const text = [26, 22, 20].find(
    size =>
      measureValues(size) <= MAX_WIDTHS.value &&
      rows.every(row => measureText(row.children[0]!.children, size, MAX_WIDTHS.label, 1.15, BOLD) + 12 <= rowHeight),
  )
  if (!text) return undefined
  const shares = values.map(value => Number((value / largest).toPrecision(4)))
  return { sizes: { text }, props: { bars: { shares, valueWidth: Math.ceil(measureValues(text)) } } }
}
