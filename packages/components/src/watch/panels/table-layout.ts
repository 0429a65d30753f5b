/** The columns of a panel, in px from its left edge. They fit the rows of all steps. */
import type { LabelStyle } from '#scenes/charts'
import type { Panel, Row } from './layout.ts'
import { sum } from '#compiler/sum'
import { measureLabel } from '#scenes/charts'
import { countLines, MIN_SIZE } from './text.ts'

export interface TableLayout {
  width: number
  /** Of names and cells. */
  style: LabelStyle
  /** The name's, and then one for each cell. `line` counts from the row's first. */
  columns: { x: number; w: number; line: number }[]
  /** The cells are below the name, and no headers are shown. */
  isStacked: boolean
  /** Sentences wrap. On a slide, they have one line. */
  isPhone: boolean
}

export const INDENT = 10
export const COLUMN_GAP = 14
export const LABEL_STYLE = { size: MIN_SIZE, weight: 700 }
export const HEADER_STYLE = { size: MIN_SIZE, weight: 600 }

const FOLD_STYLE = { size: MIN_SIZE }
const MAX_COLUMN_GAP = 36
/** From the clearest to the narrowest. */
const STYLES: readonly LabelStyle[] = [
  { size: 20, mono: true, weight: 700 },
  { size: MIN_SIZE, mono: true, weight: 700 },
  { size: MIN_SIZE, weight: 700 },
]

export const namesObjects = ({ kind }: Row): boolean => kind === 'event' || kind === 'list'

/** Without headers, a number needs its unit. */
export function formatCell({ text, unit }: Row['cells'][number], hasHeaders: boolean): string {
  return unit && !hasHeaders ? `${text} ${unit}` : text
}

function measureLabels(versions: readonly Panel[]): number {
  const rows = versions.flatMap(panel => panel.rows.filter(({ kind }) => kind !== 'fold'))
  const folds = versions.map(({ headers, fold = '' }) => (headers.length > 0 ? measureLabel(fold, FOLD_STYLE) : 0))
  return Math.max(...folds, ...rows.map(({ label }) => measureLabel(label, LABEL_STYLE)))
}

function measureColumns(versions: readonly Panel[], style: LabelStyle, headers = versions[0]!.headers): number[] {
  const widths = headers.map(header => measureLabel(header, HEADER_STYLE))

  for (const { text, cells } of versions.flatMap(({ rows }) => rows.filter(namesObjects))) {
    const texts = [text, ...cells.map(cell => formatCell(cell, headers.length > 0))]
    for (const [index, item] of texts.entries()) widths[index] = Math.max(widths[index] ?? 0, measureLabel(item, style))
  }

  return widths
}

const measureWithGaps = (widths: readonly number[]) => sum(widths) + widths.length * COLUMN_GAP

/** Without the names in lists, which can take the place of their cells instead. */
function measureNarrowColumns(versions: readonly Panel[]): number[] {
  const shorten = (row: Row) => (row.kind === 'list' ? { ...row, text: '' } : row)
  return measureColumns(
    versions.map(panel => ({ ...panel, rows: panel.rows.map(shorten) })),
    STYLES.at(-1)!,
  )
}

/** The widths at which a table has small monospaced type, and at which nothing in it is cut. */
export function measureTable(versions: readonly Panel[]): { preferred: number; min: number } {
  const labels = 2 * INDENT + measureLabels(versions)

  return {
    preferred: labels + measureWithGaps(measureColumns(versions, STYLES[1]!)),
    min: labels + measureWithGaps(measureNarrowColumns(versions)),
  }
}

/** Takes from the widest columns, or else widens the gaps. */
function placeColumns(needed: readonly number[], left: number, room: number): TableLayout['columns'] {
  let limit = Math.ceil(Math.max(0, ...needed))
  const limitWidths = () => needed.map(width => Math.min(width, limit))
  while (measureWithGaps(limitWidths()) > room) limit--

  const widths = limitWidths()
  const gap = Math.min((room - sum(widths)) / widths.length, MAX_COLUMN_GAP)
  return widths.map((w, index) => ({ x: left + (index + 1) * gap + sum(widths.slice(0, index)), w, line: 0 }))
}

/** Places the cells below the name, on as many lines as they need to stay whole. */
function wrapColumns(needed: readonly number[], room: number): TableLayout['columns'] {
  const lines: number[][] = []

  for (const width of needed) {
    const last = lines.at(-1)
    if (last && measureWithGaps([...last, width]) <= room) last.push(width)
    else lines.push([width])
  }

  return lines.flatMap((widths, index) =>
    placeColumns(widths, INDENT, room).map(column => ({ ...column, line: index + 1 })),
  )
}

function fitsTable(versions: readonly Panel[], width: number, style: LabelStyle): boolean {
  return 2 * INDENT + measureLabels(versions) + measureWithGaps(measureColumns(versions, style)) <= width
}

/** All panels have the same type. `panels` has each panel's versions. */
export function chooseStyle(panels: readonly (readonly Panel[])[], width: number, isLarge = false): LabelStyle {
  const styles = STYLES.slice(isLarge ? 0 : 1)
  return styles.find(style => panels.every(versions => fitsTable(versions, width, style))) ?? styles.at(-1)!
}

export function layOutTable(
  versions: readonly Panel[],
  width: number,
  style: LabelStyle,
  isPhone = false,
): TableLayout {
  const left = INDENT + measureLabels(versions)
  const room = width - INDENT - left
  const fitting = fitsTable(versions, width, style)
  const table = { width, style, isPhone }
  if (fitting || !isPhone)
    return {
      ...table,
      isStacked: false,
      columns: placeColumns(fitting ? measureColumns(versions, style) : measureNarrowColumns(versions), left, room),
    }

  const [, ...cells] = measureColumns(versions, style, [])
  const name = { x: left + COLUMN_GAP, w: room - COLUMN_GAP, line: 0 }
  return { ...table, isStacked: true, columns: [name, ...wrapColumns(cells, width - 2 * INDENT)] }
}

/** A sentence follows its label, and starts with the names if it has room there. */
export function getSentenceLeft({ label, text }: Row, { columns, width }: TableLayout): number {
  const afterLabel = label ? INDENT + measureLabel(label, LABEL_STYLE) + COLUMN_GAP : INDENT
  const aligned = Math.max(columns[0]?.x ?? 0, afterLabel)
  return aligned + measureLabel(text, LABEL_STYLE) <= width - INDENT ? aligned : afterLabel
}

/** The lines of a row's own content, and of the note below it. */
export function countRowLines(row: Row, table: TableLayout): { content: number; note: number } {
  if (!table.isPhone) return { content: 1, note: Number(row.isNoteBelow ?? false) }

  const note = countLines(row.note, table.width - 2 * INDENT)
  if (namesObjects(row)) {
    const lastColumn = table.columns[row.cells.findLastIndex(({ text }) => text) + 1]!
    return { content: lastColumn.line + 1, note }
  }

  return { content: countLines(row.text, table.width - INDENT - getSentenceLeft(row, table), LABEL_STYLE) || 1, note }
}

export function countPhoneLines({ headers, rows }: Panel, table: TableLayout): number {
  const lines = rows.map(row => countRowLines(row, table)).map(({ content, note }) => content + note)
  return sum(lines) + Number(headers.length > 0 && !table.isStacked)
}
