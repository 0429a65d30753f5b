/**
 * Lays out a step on a phone, where time runs downward. Each column becomes a row with the request and the card, above
 * what the lanes receive. Lengths are in px.
 */
import type { Point } from '#base/geometry'
import type { CellLayout, ColumnLayout, LocalizedColumn, TimelineContext, TimelineLayout } from './layout-types.ts'
import type { PlannedColumn } from './plan-columns.ts'
import type { TextBlock, TextBox } from './text-block.ts'
import { sum } from '#compiler/sum'
import { layOutCacheStrip } from './cache-layout.ts'
import {
  fitCard,
  fitLaneName,
  formatCellLabel,
  formatCommand,
  formatEtcdName,
  formatVerbs,
  formatWriters,
  listCellLabels,
  toBold,
} from './labels.ts'
import { ELLIPSIS_WIDTH, LABEL_GAP, selectVisibleColumns } from './plan-columns.ts'
import { fitText } from './text-block.ts'

type PortraitContext = TimelineContext & { width: number }

const FONT_SIZE = 18
const MAX_LINES = { command: 5, header: 7, card: 10, label: 10 }
const PADDING = 6
const API_WIDTH = 156
const ARROW_LENGTH = 18
const CARD_LEFT = API_WIDTH + ARROW_LENGTH
const TRACK_WIDTH = 16
/** Below a row's events, where the next request starts. */
const ROW_GAP = 21
/** A higher picture would be scaled down too far to read. */
const MAX_HEIGHT = 700

function placeText(text: TextBlock, x: number, y: number, w = text.w): TextBox {
  return { text, x, y, w, h: text.h + PADDING }
}

function getLaneWidth({ chart, width }: PortraitContext): number {
  return width / chart.lanes.length - 1
}

function getLaneCentre({ chart, width }: PortraitContext, lane: number): number {
  return Math.round((width / chart.lanes.length) * (lane + 0.5))
}

/** Runs down, sideways at `turnY`, and down again. */
function createRoute(from: Point, turnY: number, to: Point): Point[] {
  return [from, [from[0], turnY], [to[0], turnY], to]
}

/** Its panel covers the lane's track. */
function layOutLaneCache(
  context: PortraitContext,
  column: LocalizedColumn,
  lane: number,
  y: number,
): CellLayout['cache'] {
  const { cache } = column.cells[lane]!
  if (!cache) return undefined

  const w = getLaneWidth(context) - 2 * PADDING
  const title = context.chart.lanes.length === 1 ? context.translate({ key: 'scene.timeline.cache' }) : undefined
  return layOutCacheStrip(context, cache, { x: getLaneCentre(context, lane) - w / 2, y, w }, title)
}

function layOutCells(context: PortraitContext, column: LocalizedColumn, rowTop: number, source: Point): CellLayout[] {
  const turnY = source[1] + PADDING
  const top = turnY + ARROW_LENGTH - LABEL_GAP

  const stacks = column.cells.map((_, lane) => {
    let y = top
    return listCellLabels(context, column, lane).map(label => {
      const text = fitText(formatCellLabel(label), FONT_SIZE, getLaneWidth(context), MAX_LINES.label)
      const box = placeText(text, getLaneCentre(context, lane) - text.w / 2, y)
      y += box.h + LABEL_GAP
      return { ...box, kind: label.kind }
    })
  })
  const labelsBottom = Math.max(top, ...stacks.flat().map(({ y, h }) => y + h))
  const caches = stacks.map((_, lane) => layOutLaneCache(context, column, lane, labelsBottom + PADDING))
  const bottom = Math.max(labelsBottom, ...caches.map(cache => (cache ? cache.y + cache.h : 0))) + ROW_GAP

  return stacks.map((labels, lane) => {
    const x = getLaneCentre(context, lane)
    const track = { x: x - TRACK_WIDTH / 2, y: rowTop, w: TRACK_WIDTH, h: bottom - rowTop }
    return { labels, track, cache: caches[lane], route: createRoute(source, turnY, [x, top]) }
  })
}

function layOutRow(context: PortraitContext, { index, end, column }: PlannedColumn, top: number): ColumnLayout {
  const hasApi = context.chart.server === 'api'
  const cardWidth = context.width - CARD_LEFT - 1
  const card = placeText(fitCard(context, column, FONT_SIZE, cardWidth, MAX_LINES.card), CARD_LEFT, top, cardWidth)
  const writer = placeText(
    fitText(formatWriters(column), FONT_SIZE, API_WIDTH - ARROW_LENGTH, MAX_LINES.label),
    ARROW_LENGTH,
    top,
  )
  const verb = placeText(fitText(formatVerbs(column), FONT_SIZE, API_WIDTH, MAX_LINES.label), 0, top, API_WIDTH)

  verb.h = Math.max(verb.h, ARROW_LENGTH + PADDING)
  card.h = Math.max(card.h, writer.h + (hasApi ? ARROW_LENGTH + verb.h : 0))
  verb.y = top + card.h - verb.h

  const server = hasApi ? verb : card
  const serverX = server.x + 2 * PADDING
  const createHorizontalRoute = (y: number, from: number, to: number): Point[] => [
    [from, y],
    [to, y],
  ]

  function routeRequest({ from }: LocalizedColumn['requests'][number]): Point[] {
    const y = top - ROW_GAP / 2 - 1
    if (typeof from === 'number') return createRoute([getLaneCentre(context, from), y], y, [serverX, server.y])
    if (!hasApi) return createHorizontalRoute(top + writer.h / 2, writer.x + writer.w, card.x)

    const x = writer.x + 2 * PADDING
    return [
      [x, top + writer.h],
      [x, verb.y],
    ]
  }

  const toEtcd = createHorizontalRoute(verb.y + PADDING, API_WIDTH, card.x)
  const fromEtcd = createHorizontalRoute(verb.y + verb.h - PADDING, card.x, API_WIDTH)
  return {
    index,
    end,
    column,
    card,
    writer,
    gap: { x: context.width - ELLIPSIS_WIDTH - PADDING, y: top - ROW_GAP, w: ELLIPSIS_WIDTH, h: ROW_GAP },
    requestRoutes: column.requests.map(routeRequest),
    api: hasApi ? { verb, toEtcd, fromEtcd } : undefined,
    cells: layOutCells(context, column, top, [serverX, top + card.h]),
  }
}

function getRowBottom({ cells }: ColumnLayout): number {
  const { y, h } = cells[0]!.track
  return y + h
}

/** The step's own columns, after its command's and as many others as fit. */
function layOutRows(context: PortraitContext, columns: readonly PlannedColumn[], top: number): ColumnLayout[] {
  const { current, causes } = context.chart
  const isRequired = ({ index }: PlannedColumn) => index >= current.first || index === causes?.[0]
  const measureRow = (column: PlannedColumn) => getRowBottom(layOutRow(context, column, 0))
  const visible = selectVisibleColumns(
    columns,
    context.chart,
    rows => rows.every(isRequired) || top + sum(rows.map(measureRow)) <= MAX_HEIGHT,
  )

  let y = top
  return visible.map(column => {
    const row = layOutRow(context, column, y)
    y = getRowBottom(row)
    return row
  })
}

/** A quarter of the width would break most words, so the inner lanes' names go below those of the outer ones. */
function layOutLaneHeaders(context: PortraitContext, top: number): TextBox[] {
  const { lanes } = context.chart

  function layOutTier(tier: typeof lanes, margin: number, y: number): TextBox[] {
    const pitch = (context.width - 2 * margin + PADDING) / tier.length
    const w = pitch - PADDING
    const names = tier.map(lane => fitLaneName(lane, FONT_SIZE, w, MAX_LINES.header))
    const h = Math.max(...names.map(name => name.h)) + PADDING
    return names.map((text, index) => ({ text, x: margin + index * pitch, y, w, h }))
  }

  const outer = layOutTier(lanes.toSpliced(1, lanes.length - 2), 1, top)
  const inner = layOutTier(lanes.slice(1, -1), getLaneCentre(context, 0) + 2 * PADDING, top + outer[0]!.h + PADDING)
  return outer.toSpliced(1, 0, ...inner)
}

/** `commands` are those of all steps, so that nothing moves when the command changes. */
export function layOutPortrait(
  context: PortraitContext,
  columns: readonly PlannedColumn[],
  commands: readonly string[],
): TimelineLayout {
  const { chart, width } = context
  const fitCommand = (command: string) => fitText(formatCommand(command), FONT_SIZE, width, MAX_LINES.command)
  const commandHeight = Math.max(...commands.map(command => fitCommand(command).h)) + 2 * PADDING
  const banner = chart.banner
    ? placeText(fitText(toBold(chart.banner), FONT_SIZE, width - 2), 1, 1, width - 2)
    : undefined
  const commandTop = banner ? banner.y + banner.h : 0
  const headers = layOutLaneHeaders(context, commandTop + commandHeight)

  const serverTop = Math.max(...headers.map(({ y, h }) => y + h)) + 2 * PADDING
  const etcd = placeText(fitText([formatEtcdName(context).flat()], FONT_SIZE), CARD_LEFT, serverTop, width - CARD_LEFT)
  const api = placeText(fitText(toBold('kube-apiserver'), FONT_SIZE), 0, serverTop, API_WIDTH)

  const top = etcd.y + etcd.h + ROW_GAP
  const lanes = headers.map((header, lane) => {
    const y = header.y + header.h
    return { header, band: { x: getLaneCentre(context, lane) - TRACK_WIDTH / 2, y, w: TRACK_WIDTH, h: top - y } }
  })

  return {
    banner,
    command: { x: 0, y: commandTop, w: width, h: commandHeight, text: fitCommand(chart.command) },
    etcd: { header: etcd },
    api: chart.server === 'api' ? { header: api } : undefined,
    lanes,
    columns: layOutRows(context, columns, top),
  }
}
