/** Gives each column its width on a slide, in px, and decides which columns a step shows. */
import type { LocalizedColumn, LocalizedTimeline, TimelineContext } from './layout-types.ts'
import type { TimelineRows, TimelineSizes } from './plan-rows.ts'
import type { TextLine } from './text-block.ts'
import { sum } from '#compiler/sum'
import { VIEW_SIZE } from '#scenes/size'
import { measureCache } from './cache-layout.ts'
import { formatCard, formatCellLabel, formatRequests, formatWriters, listCellLabels } from './labels.ts'
import { CELL_LINES } from './plan-rows.ts'
import { fitText, measureLongestWord } from './text-block.ts'

export interface PlannedColumn {
  /** In the chart's columns. */
  index: number
  /** The index of the next column, since this one may stand for several. */
  end: number
  column: LocalizedColumn
  width: number
  /** Between its card and the next, within its width. */
  cardMargin: number
  /** From its left edge to its cells' labels. */
  cellIndent: number
  /** The event's arrow comes straight down to its label, because it has nothing to pass. */
  isDirect: boolean
}

interface PlanContext extends TimelineContext {
  /** The results of `findWidth`, since the layouts that are compared share most of them. */
  widthCache: Map<string, number>
  rows: TimelineRows
}

export const COLUMN_GAP = 5
export const ELLIPSIS_WIDTH = 20
/** The arrows that are left of a cell's labels. */
const ARROW_WIDTH = { request: 14, event: 17 }
export const LABEL_GAP = 3

const MIN_WIDTH = 90
/** A shorter text stays on one line. */
const MIN_WRAP_WIDTH = 100
/** A longer word may break. */
const MAX_WORD_WIDTH = 280
const MAX_STRETCH = 90

function getMaxColumnWidth({ headerWidth }: TimelineSizes): number {
  return VIEW_SIZE.width - headerWidth - ELLIPSIS_WIDTH
}

/** The space before a visible column, which has an ellipsis if others have scrolled away there. */
export function getColumnOffset({ index }: PlannedColumn, previous?: PlannedColumn): number {
  if (!previous) return index > 0 ? ELLIPSIS_WIDTH : COLUMN_GAP
  return index > previous.end ? ELLIPSIS_WIDTH - previous.cardMargin : 0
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
    const maxLines = label.kind === 'error' || label.kind === 'note' || label.detail ? CELL_LINES : 1
    return findWidth(context, formatCellLabel(label), size, maxLines) + LABEL_GAP
  })

  return sum(widths)
}

/** The API server's row names a client without a lane, and a list has its own, wider arrow. */
export function hasRequestArrow(
  { server }: LocalizedTimeline,
  column: LocalizedColumn,
  { from }: LocalizedColumn['requests'][number],
): boolean {
  return server === 'etcd' || (typeof from === 'number' && column.kind !== 'list')
}

/** An arrow that came straight down to a lower lane would pass through the labels and caches above it. */
function planArrows(context: PlanContext, column: LocalizedColumn): Pick<PlannedColumn, 'cellIndent' | 'isDirect'> {
  const labels = column.cells.map((_, lane) => listCellLabels(context, column, lane))
  const lowest = labels.findLastIndex(([label]) => label && label.kind !== 'note')
  const isDirect = labels.every(
    ({ length }, lane) => lane >= lowest || (length === 0 && !context.rows.lanes[lane]!.cache),
  )
  const hasRequest = column.requests.some(request => hasRequestArrow(context.chart, column, request))

  return { isDirect, cellIndent: (hasRequest ? ARROW_WIDTH.request : 0) + (isDirect ? 0 : ARROW_WIDTH.event) }
}

/** No arrow passes the last lane's cache, unless the writers are below it. */
export function getCacheIndent({ lanes, writer }: TimelineRows, cellIndent: number, lane: number): number {
  return writer || lane < lanes.length - 1 ? cellIndent : 0
}

function measureLane(
  context: PlanContext,
  column: LocalizedColumn,
  lane: number,
  size: number,
  cellIndent: number,
): number {
  const { cache } = column.cells[lane]!
  const rows = context.rows.lanes[lane]!.cache
  const cacheWidth = cache && rows ? measureCache(context, cache, rows) + COLUMN_GAP : 0

  return Math.ceil(
    Math.max(
      cellIndent + measureCell(context, column, lane, size),
      getCacheIndent(context.rows, cellIndent, lane) + cacheWidth,
    ),
  )
}

function measureColumn(
  context: PlanContext,
  sizes: TimelineSizes,
  planned: Omit<PlannedColumn, 'width' | 'cellIndent' | 'isDirect'>,
): PlannedColumn {
  const { fontSize, cardLines, writerLines } = sizes
  const { column, cardMargin } = planned
  const arrows = planArrows(context, column)

  const width = Math.max(
    MIN_WIDTH,
    findWidth(context, formatCard(context, column, cardLines), fontSize, cardLines) + cardMargin,
    context.chart.server === 'api'
      ? findWidth(context, formatRequests(context, column), fontSize, writerLines + 1)
      : findWidth(context, formatWriters(column), fontSize, writerLines) + COLUMN_GAP,
    ...column.cells.map((_, lane) => measureLane(context, column, lane, fontSize, arrows.cellIndent)),
  )
  return { ...planned, ...arrows, width: Math.min(width, getMaxColumnWidth(sizes)) }
}

function mergeColumns(first: LocalizedColumn, second: LocalizedColumn): LocalizedColumn {
  return {
    kind: first.kind === 'revision' || second.kind === 'resume' ? first.kind : second.kind,
    followsGap: first.followsGap,
    revisions: [first, second].flatMap(({ kind, revisions }) => (kind === 'revision' ? revisions : [])),
    changes: [...first.changes, ...second.changes],
    requests: [...first.requests, ...second.requests],
    cells: first.cells.map((cell, lane) => {
      const { events, missReason = cell.missReason, error = cell.error, cache } = second.cells[lane]!
      return { events: [...cell.events, ...events], missReason, error, cache }
    }),
  }
}

function getSpareWidth({ headerWidth }: TimelineSizes, visible: readonly PlannedColumn[]): number {
  const widths = visible.map((column, position) => getColumnOffset(column, visible[position - 1]) + column.width)
  return VIEW_SIZE.width - headerWidth - sum(widths)
}

export function findCauses(columns: readonly PlannedColumn[], { causes = [] }: LocalizedTimeline): PlannedColumn[] {
  return causes.flatMap(cause => columns.filter(({ index, end }) => index <= cause && cause < end))
}

/**
 * A column that scrolled away in its own step would never be seen, so a step that is too wide merges its narrowest.
 * It leaves room for the `pinned` columns.
 */
function fitStep(
  context: PlanContext,
  sizes: TimelineSizes,
  pinned: readonly PlannedColumn[],
  columns: PlannedColumn[],
): PlannedColumn[] {
  if (getSpareWidth(sizes, [...pinned, ...columns]) >= 0) return columns

  if (columns.length === 1) {
    const column = columns[0]!
    const width = column.width + getSpareWidth(sizes, [...pinned, column])
    const cellWidths = column.column.cells.map((_, lane) => measureCell(context, column.column, lane, sizes.fontSize))

    // A card can count the changes that don't fit, but the events need their room.
    const minWidth = Math.max(MAX_WORD_WIDTH, column.cellIndent + Math.max(...cellWidths))
    return width >= minWidth ? [{ ...column, width }] : columns
  }

  const pairWidths = columns.slice(1).map(({ width }, index) => width + columns[index]!.width)
  const position = pairWidths.indexOf(Math.min(...pairWidths))
  const first = columns[position]!
  const second = columns[position + 1]!

  const merged = { ...second, index: first.index, column: mergeColumns(first.column, second.column) }
  return fitStep(context, sizes, pinned, columns.toSpliced(position, 2, measureColumn(context, sizes, merged)))
}

export function planColumns(
  context: PlanContext,
  charts: readonly LocalizedTimeline[],
  sizes: TimelineSizes,
): PlannedColumn[] {
  const measured = context.chart.columns.map((column, index, all) => {
    const cardMargin = all[index + 1]?.followsGap ? ELLIPSIS_WIDTH : COLUMN_GAP
    return measureColumn(context, sizes, { index, end: index + 1, column, cardMargin })
  })

  const columns = measured.filter(({ column }) => column.isOpening)
  for (const chart of charts) {
    const added = measured.slice(columns.at(-1)?.end, chart.current.last + 1)
    const pinned = columns.filter(({ index }) => index === chart.causes?.[0])
    columns.push(...fitStep(context, sizes, pinned, added))
  }

  // Columns grow into the space that every step has to spare.
  const spareWidths = charts.map(chart => {
    const visible = listVisibleColumns(columns, sizes, chart)
    return getSpareWidth(sizes, visible) / visible.length
  })
  const stretch = Math.floor(Math.min(MAX_STRETCH, ...spareWidths))
  return columns.map(column => ({ ...column, width: column.width + stretch }))
}

/** A step's own columns, and as many others as fit: first its causes, then the latest. */
export function selectVisibleColumns(
  columns: readonly PlannedColumn[],
  chart: LocalizedTimeline,
  fits: (visible: readonly PlannedColumn[]) => boolean,
): PlannedColumn[] {
  const { first, last } = chart.current
  const earlier = columns.filter(({ index }) => index < first)
  let visible = columns.filter(({ index }) => index >= first && index <= last)

  function tryToAdd(added: PlannedColumn): boolean {
    const extended = columns.filter(column => column === added || visible.includes(column))
    if (!fits(extended)) return false

    visible = extended
    return true
  }

  for (const cause of findCauses(earlier, chart)) tryToAdd(cause)
  for (const column of earlier.toReversed()) if (!tryToAdd(column)) break

  return visible
}

export function listVisibleColumns(
  columns: readonly PlannedColumn[],
  sizes: TimelineSizes,
  chart: LocalizedTimeline,
): PlannedColumn[] {
  return selectVisibleColumns(columns, chart, visible => getSpareWidth(sizes, visible) >= 0)
}
