/** Lays out a step on a slide, where time runs to the right. Lengths are in px. */
import type { Box, Point } from '#scenes/shapes'
import type { CellLayout, ColumnLayout, HeaderLayout, TimelineContext, TimelineLayout } from './layout-types.ts'
import type { PlannedColumn } from './plan-columns.ts'
import type { TimelinePlan } from './plan-timeline.ts'
import type { TextLine } from './text-block.ts'
import { VIEW_SIZE } from '#scenes/size'
import {
  fitCard,
  formatCellLabel,
  formatCommand,
  formatEtcdName,
  formatVerbs,
  formatWriters,
  listCellLabels,
  toBold,
} from './labels.ts'
import { COLUMN_GAP, ELLIPSIS_WIDTH, getColumnOffset, LABEL_GAP, listVisibleColumns } from './plan-columns.ts'
import { BANNER_HEIGHT, CELL_LINES, COMMAND_SIZE, getCommandTop } from './plan-rows.ts'
import { fitText, getLineHeight, sum } from './text-block.ts'

/** `eventX` is where events come down, and `indent` where the cells' labels start. */
type PlacedColumn = PlannedColumn & Record<'x' | 'eventX' | 'indent' | 'serverBottom', number>

const TRACK_HEIGHT = 16
const CARD_INSET = 3
const LABEL_PADDING = 10
/** From a column's left edge. The arrows spread out if the cells leave room. */
const ARROWS = { request: 7, event: 17, eventOnLabel: 28, maxSpread: 30 }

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
  const row = plan.rows.lanes[lane]!
  const middle = row.y + row.h / 2

  let x = placed.indent
  const labels = fitCellLabels(context, plan, placed, lane).map(({ kind, text }) => {
    const h = Math.min(text.h + LABEL_PADDING, row.h)
    const label = { kind, text, x, y: middle - h / 2, w: text.w, h }
    x += text.w + LABEL_GAP
    return label
  })

  const { eventX, serverBottom, indent } = placed
  const route: Point[] =
    eventX > indent
      ? createVerticalRoute(eventX, serverBottom, labels[0]?.y ?? middle)
      : [...createVerticalRoute(eventX, serverBottom, middle), [indent, middle]]

  return { track: getTrack(row, placed.x, placed.width), route, labels }
}

function layOutColumn(context: TimelineContext, plan: TimelinePlan, planned: PlannedColumn, x: number): ColumnLayout {
  const { index, end, column, width, cardMargin, cellIndent } = planned
  const { fontSize, cardLines, writerLines } = plan.sizes
  const { etcd, api, lanes, writer } = plan.rows

  const cellWidths = lanes.map((_, lane) =>
    sum(fitCellLabels(context, plan, planned, lane).map(({ text }) => text.w + LABEL_GAP)),
  )
  const spread = Math.min(ARROWS.maxSpread, width - cellIndent - Math.max(...cellWidths))
  const requestX = x + ARROWS.request + Math.round(spread / 3)
  const eventX =
    x + (cellIndent > ARROWS.event ? ARROWS.event + Math.round((2 * spread) / 3) : ARROWS.eventOnLabel + spread)

  const card = { x, y: etcd.y + CARD_INSET, w: width - cardMargin, h: etcd.h - 2 * CARD_INSET }
  const cardText = fitCard(context, column, fontSize, card.w, cardLines)
  const cardBottom = card.y + card.h
  const serverBottom = api ? api.y + api.h : cardBottom
  const placed = { ...planned, x, eventX, serverBottom, indent: x + cellIndent + spread }
  const writerName = fitText(formatWriters(column), fontSize, width - COLUMN_GAP, writerLines)
  const writerHeight = writer.h - writerLines * getLineHeight(fontSize) + writerName.h

  return {
    index,
    end,
    column,
    // Every text has the full height, so that the headings line up.
    card: { ...card, text: { ...cardText, h: cardLines * getLineHeight(fontSize) } },
    gap: { ...card, x: x - ELLIPSIS_WIDTH, w: ELLIPSIS_WIDTH },
    writer: { ...writer, x, w: writerName.w, h: writerHeight, text: writerName },
    requestRoutes: column.requests.map(({ from }) => {
      const start = typeof from === 'number' ? lanes[from]!.y + lanes[from]!.h / 2 : writer.y
      return createVerticalRoute(requestX, start, serverBottom)
    }),
    api: api && {
      verb: { ...api, x, w: width, text: fitText(formatVerbs(column), fontSize, width, 1) },
      toEtcd: createVerticalRoute(requestX, api.y, cardBottom),
      fromEtcd: createVerticalRoute(eventX, cardBottom, api.y),
    },
    cells: lanes.map((_, lane) => layOutCell(context, plan, placed, lane)),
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
    lanes: rows.lanes.map(row => ({
      header: { ...row, x: 1, w: headerWidth - 1 },
      band: getTrack(row, headerWidth, width - headerWidth),
    })),
    columns,
  }
}
