/** Gives each column its width on a slide, in px, and decides which columns a step shows. */
import type { LocalizedColumn, LocalizedTimeline, TimelineContext } from './layout-types.ts'
import type { TimelineSizes } from './plan-rows.ts'
import type { TextLine } from './text-block.ts'
import { VIEW_SIZE } from '../../view/draw/view-size.ts'
import { formatCard, formatCellLabel, formatVerbs, formatWriters, listCellLabels } from './labels.ts'
import { CELL_LINES } from './plan-rows.ts'
import { fitText, measureLongestWord, sum } from './text-block.ts'

export interface PlannedColumn {
  /** In the chart's columns. */
  index: number
  column: LocalizedColumn
  width: number
  /** Between its card and the next, within its width. */
  cardMargin: number
  /** From its left edge to its cells' labels. */
  cellIndent: number
}

interface PlanContext extends TimelineContext {
  /** The results of `findWidth`, since the layouts that are compared share most of them. */
  widthCache: Map<string, number>
}

export const COLUMN_GAP = 5
export const ELLIPSIS_WIDTH = 20
/** The request's and the event's arrows are left of a cell's labels. */
const CELL_INDENT = 29
/** Only the request's arrow is. */
const COMPACT_INDENT = 14
export const LABEL_GAP = 3

const MIN_WIDTH = 90
/** A shorter text stays on one line. */
const MIN_WRAP_WIDTH = 100
/** A longer word may break. */
const MAX_WORD_WIDTH = 280
const MAX_STRETCH = 90

/** The space for columns. Once they have scrolled, an ellipsis comes before them. */
export function getAreaWidth({ headerWidth }: TimelineSizes, isScrolled: boolean): number {
  return VIEW_SIZE.width - headerWidth - (isScrolled ? ELLIPSIS_WIDTH : COLUMN_GAP)
}

/** Bisects for the narrowest width at which nothing is cut. */
function findWidth(
  { widthCache }: PlanContext,
  paragraphs: readonly TextLine[],
  size: number,
  maxLines: number,
): number {
  const key = JSON.stringify([paragraphs, size, maxLines])
  if (widthCache.has(key)) return widthCache.get(key)!

  let low = Math.max(Math.min(measureLongestWord(paragraphs, size), MAX_WORD_WIDTH), MIN_WRAP_WIDTH)
  let high = Math.min(fitText(paragraphs, size).w, VIEW_SIZE.width)

  while (low < high) {
    const width = Math.floor((low + high) / 2)
    if (fitText(paragraphs, size, width, maxLines).cutCount === 0) high = width
    else low = width + 1
  }

  widthCache.set(key, high)
  return high
}

function measureCell(context: PlanContext, column: LocalizedColumn, lane: number, size: number): number {
  const widths = listCellLabels(context, column, lane).map(label => {
    const maxLines = label.kind === 'error' || label.kind === 'note' ? CELL_LINES : 1
    return findWidth(context, formatCellLabel(label), size, maxLines) + LABEL_GAP
  })

  return sum(widths)
}

/** With labels in several lanes, an arrow that came straight down would pass through the upper ones. */
function getCellIndent(context: PlanContext, { isCompact }: TimelineSizes, column: LocalizedColumn): number {
  const labelled = column.cells.filter((_, lane) => listCellLabels(context, column, lane).length > 0)
  return isCompact && labelled.length === 1 && !labelled[0]!.error ? COMPACT_INDENT : CELL_INDENT
}

function measureColumn(
  context: PlanContext,
  sizes: TimelineSizes,
  planned: Omit<PlannedColumn, 'width' | 'cellIndent'>,
): PlannedColumn {
  const { fontSize, cardLines, writerLines } = sizes
  const { column, cardMargin } = planned
  const cellIndent = getCellIndent(context, sizes, column)

  const width = Math.max(
    MIN_WIDTH,
    findWidth(context, formatCard(context, column, cardLines), fontSize, cardLines) + cardMargin,
    findWidth(context, formatWriters(column), fontSize, writerLines) + COLUMN_GAP,
    context.chart.server === 'api' ? fitText(formatVerbs(column), fontSize).w : 0,
    ...column.cells.map((_, lane) => cellIndent + measureCell(context, column, lane, fontSize)),
  )
  return { ...planned, cellIndent, width: Math.min(width, getAreaWidth(sizes, true)) }
}

function mergeColumns(first: LocalizedColumn, second: LocalizedColumn): LocalizedColumn {
  return {
    kind: first.kind === 'revision' || second.kind === 'resume' ? first.kind : second.kind,
    followsGap: first.followsGap,
    revisions: [first, second].flatMap(({ kind, revisions }) => (kind === 'revision' ? revisions : [])),
    changes: [...first.changes, ...second.changes],
    requests: [...first.requests, ...second.requests],
    cells: first.cells.map((cell, lane) => {
      const { events, missReason = cell.missReason, error = cell.error } = second.cells[lane]!
      return { events: [...cell.events, ...events], missReason, error }
    }),
  }
}

function sumWidths(columns: readonly PlannedColumn[]): number {
  return sum(columns.map(({ width }) => width))
}

/** A column that scrolled away in its own step would never be seen, so a step that is too wide merges its narrowest. */
function fitStep(context: PlanContext, sizes: TimelineSizes, columns: PlannedColumn[]): PlannedColumn[] {
  if (sumWidths(columns) <= getAreaWidth(sizes, true)) return columns

  const pairWidths = columns.slice(1).map(({ width }, index) => width + columns[index]!.width)
  const position = pairWidths.indexOf(Math.min(...pairWidths))
  const first = columns[position]!
  const second = columns[position + 1]!

  const merged = { ...second, index: first.index, column: mergeColumns(first.column, second.column) }
  return fitStep(context, sizes, columns.toSpliced(position, 2, measureColumn(context, sizes, merged)))
}

export function planColumns(
  context: PlanContext,
  charts: readonly LocalizedTimeline[],
  sizes: TimelineSizes,
): PlannedColumn[] {
  const measured = context.chart.columns.map((column, index, all) => {
    const cardMargin = all[index + 1]?.followsGap ? ELLIPSIS_WIDTH : COLUMN_GAP
    return measureColumn(context, sizes, { index, column, cardMargin })
  })

  const ends = [...new Set(charts.map(({ current }) => current.last + 1))]
  const columns = ends.flatMap((end, step) => fitStep(context, sizes, measured.slice(ends[step - 1], end)))

  // Columns grow into the space that every step has to spare.
  const spareWidths = charts.map(chart => {
    const visible = listVisibleColumns(columns, sizes, chart)
    return (getAreaWidth(sizes, visible[0] !== columns[0]) - sumWidths(visible)) / visible.length
  })
  const stretch = Math.floor(Math.min(MAX_STRETCH, ...spareWidths))
  return columns.map(column => ({ ...column, width: column.width + stretch }))
}

/** The latest columns up to a step's own, as many as fit. */
export function listVisibleColumns(
  columns: readonly PlannedColumn[],
  sizes: TimelineSizes,
  { current }: LocalizedTimeline,
): PlannedColumn[] {
  const visible = columns.filter(({ index }) => index <= current.last)
  while (sumWidths(visible) > getAreaWidth(sizes, visible[0] !== columns[0])) visible.shift()

  return visible
}
