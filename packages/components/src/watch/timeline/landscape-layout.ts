/** Lays out a step on a slide, where time runs to the right. Lengths are in px. */
import type { Point } from '#base/geometry'
import type { Box } from '#scenes/shapes'
import type { CellLayout, ColumnLayout, HeaderLayout, TimelineContext, TimelineLayout } from './layout-types.ts'
import type { PlannedColumn } from './plan-columns.ts'
import type { TimelinePlan } from './plan-timeline.ts'
import type { TextLine } from './text-block.ts'
import { sum } from '#compiler/sum'
import { VIEW_SIZE } from '#scenes/size'
import { CACHE_FONT_SIZE, CACHE_LINE_HEIGHT, getCacheHeight, layOutCache } from './cache-layout.ts'
import {
  fitCard,
  formatCellLabel,
  formatCommand,
  formatEtcdName,
  formatRequests,
  formatWriters,
  listCellLabels,
  toBold,
} from './labels.ts'
import {
  COLUMN_GAP,
  ELLIPSIS_WIDTH,
  getCacheIndent,
  getColumnOffset,
  hasRequestArrow,
  LABEL_GAP,
  listVisibleColumns,
} from './plan-columns.ts'
import { BANNER_HEIGHT, CELL_LINES, COMMAND_SIZE, getCommandTop } from './plan-rows.ts'
import { fitText, getLineHeight } from './text-block.ts'

type PlacedColumn = PlannedColumn & Record<'x' | 'serverBottom', number>

const TRACK_HEIGHT = 16
const CARD_INSET = 3
const LABEL_PADDING = 10
/** The rest of a cache's padding is below it. */
const CACHE_PADDING_ABOVE = 0.25
/** From a column's left edge, from the edge of its labels, and from the middle of its card. */
const ARROW_OFFSET = { request: 7, event: 14, etcd: 7 }

function getTrack({ y, h }: Pick<Box, 'y' | 'h'>, x: number, w: number): Box {
  return { x, y: y + (h - TRACK_HEIGHT) / 2, w, h: TRACK_HEIGHT }
}

function createVerticalRoute(x: number, from: number, to: number): Point[] {
  return [
    [x, from],
    [x, to],
  ]
}

function fitCellLabels(
  context: TimelineContext,
  { sizes }: TimelinePlan,
  { column, width, cellIndent }: PlannedColumn,
  lane: number,
) {
  return listCellLabels(context, column, lane).map(label => ({
    kind: label.kind,
    text: fitText(formatCellLabel(label), sizes.fontSize, width - cellIndent - LABEL_GAP, CELL_LINES),
  }))
}

function layOutCell(context: TimelineContext, plan: TimelinePlan, placed: PlacedColumn, lane: number): CellLayout {
  const { x, width, cardMargin, cellIndent, isDirect, serverBottom } = placed
  const row = plan.rows.lanes[lane]!
  const middle = row.y + row.h / 2

  const fitted = fitCellLabels(context, plan, placed, lane)
  const totalWidth = sum(fitted.map(({ text }) => text.w + LABEL_GAP)) - LABEL_GAP
  const left = x + Math.max(cellIndent, Math.floor((width - cardMargin - totalWidth) / 2))
  const labels = fitted.map(({ kind, text }, index) => {
    const h = Math.min(text.h + LABEL_PADDING, row.h)
    const offset = sum(fitted.slice(0, index).map(label => label.text.w + LABEL_GAP))
    return { kind, text, x: left + offset, y: middle - h / 2, w: text.w, h }
  })

  const route: Point[] = isDirect
    ? createVerticalRoute(left + (labels[0]?.w ?? 0) / 2, serverBottom, labels[0]?.y ?? middle)
    : [...createVerticalRoute(x + cellIndent - ARROW_OFFSET.event, serverBottom, middle), [left, middle]]

  const { cache } = placed.column.cells[lane]!
  const area = { x, y: row.y + row.h + (row.cache?.padding ?? 0) * CACHE_PADDING_ABOVE, w: width - COLUMN_GAP }
  const minX = x + getCacheIndent(plan.rows, cellIndent, lane)

  return {
    track: getTrack(row, x, width),
    route,
    labels,
    cache: cache && row.cache && layOutCache(context, cache, row.cache, area, minX),
  }
}

function layOutWriter({ sizes, rows }: TimelinePlan, { column, width, x }: PlacedColumn): ColumnLayout['writer'] {
  if (!rows.writer) return undefined

  const { fontSize, writerLines } = sizes
  const text = fitText(formatWriters(column), fontSize, width - COLUMN_GAP, writerLines)
  return { ...rows.writer, x, w: text.w, h: rows.writer.h - writerLines * getLineHeight(fontSize) + text.h, text }
}

function layOutColumn(context: TimelineContext, plan: TimelinePlan, planned: PlannedColumn, x: number): ColumnLayout {
  const { index, end, column, width, cardMargin } = planned
  const { fontSize, cardLines, writerLines } = plan.sizes
  const { etcd, api, lanes, writer } = plan.rows

  const card = { x, y: etcd.y + CARD_INSET, w: width - cardMargin, h: etcd.h - 2 * CARD_INSET }
  const cardText = fitCard(context, column, fontSize, card.w, cardLines)
  const cardBottom = card.y + card.h
  const centre = Math.round(x + card.w / 2)
  const placed = { ...planned, x, serverBottom: api ? api.y + api.h : cardBottom }

  const requestRoutes = column.requests.map(request => {
    if (!hasRequestArrow(context.chart, column, request)) return undefined

    const { from } = request
    const start = typeof from === 'number' ? lanes[from]!.y + lanes[from]!.h / 2 : writer!.y
    return createVerticalRoute(x + ARROW_OFFSET.request, start, placed.serverBottom)
  })
  const requests = fitText(formatRequests(context, column), fontSize, width, writerLines + 1)

  return {
    index,
    end,
    column,
    // Every text has the full height, so that the headings line up.
    card: { ...card, text: { ...cardText, h: cardLines * getLineHeight(fontSize) } },
    gap: { ...card, x: x - ELLIPSIS_WIDTH, w: ELLIPSIS_WIDTH },
    writer: layOutWriter(plan, placed),
    requestRoutes,
    api: api && {
      verb: { ...api, x, w: Math.max(card.w, requests.w), text: requests },
      toEtcd: createVerticalRoute(centre - ARROW_OFFSET.etcd, api.y, cardBottom),
      fromEtcd: createVerticalRoute(centre + ARROW_OFFSET.etcd, cardBottom, api.y),
    },
    cells: lanes.map((_, lane) => layOutCell(context, plan, placed, lane)),
  }
}

function layOutLane(
  { translate }: TimelineContext,
  row: TimelinePlan['rows']['lanes'][number],
  headerWidth: number,
): HeaderLayout {
  const { y, h, text, cache } = row
  const { width } = VIEW_SIZE
  const lane = {
    header: { x: 1, y, w: headerWidth - 1, h, text },
    band: getTrack(row, headerWidth, width - headerWidth),
  }
  if (!cache) return lane

  const title = fitText([[{ text: translate({ key: 'scene.timeline.cache' }) }]], CACHE_FONT_SIZE, headerWidth, 1)
  const titleTop = y + h + cache.padding * CACHE_PADDING_ABOVE
  return {
    ...lane,
    cache: {
      panel: { x: 1, y, w: width - 1, h: h + getCacheHeight(cache) + cache.padding },
      title: { x: 1, y: titleTop, w: headerWidth - 1, h: CACHE_LINE_HEIGHT, text: title },
    },
  }
}

export function layOutLandscape(context: TimelineContext, plan: TimelinePlan): TimelineLayout {
  const { sizes, rows } = plan
  const { fontSize, headerWidth } = sizes
  const { width } = VIEW_SIZE

  function layOutServer(row: Pick<Box, 'y' | 'h'>, name: TextLine[]): HeaderLayout {
    return { header: { ...row, x: 0, w: headerWidth, text: fitText(name, fontSize) }, band: { ...row, x: 0, w: width } }
  }

  const visible = listVisibleColumns(plan.columns, sizes, context.chart)
  let x = headerWidth
  const columns = visible.map((planned, position) => {
    x += getColumnOffset(planned, visible[position - 1])
    const column = layOutColumn(context, plan, planned, x)
    x += planned.width
    return column
  })

  const command = fitText(formatCommand(context.chart.command), COMMAND_SIZE, width, rows.commandLines)
  const commandTop = getCommandTop(context.chart)
  const banner = context.chart.banner ? fitText(toBold(context.chart.banner), COMMAND_SIZE, width - 2, 1) : undefined

  return {
    banner: banner && { x: 1, y: 1, w: width - 2, h: BANNER_HEIGHT, text: banner },
    command: { x: 0, y: commandTop, w: width, h: rows.etcd.y - commandTop, text: command },
    etcd: layOutServer(rows.etcd, formatEtcdName(context)),
    api: rows.api && layOutServer(rows.api, toBold('kube-apiserver')),
    lanes: rows.lanes.map(row => layOutLane(context, row, headerWidth)),
    columns,
  }
}
