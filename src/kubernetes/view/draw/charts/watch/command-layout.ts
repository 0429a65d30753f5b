/** Lays out the chart of a custom watch, in px. On a phone, the watchers are below the API server. */
import type { CommandWatchChart } from '../../../../scenes/command-watch-types.ts'
import type { Localized } from '../../localize.ts'
import type { Box } from '../../shapes.ts'
import type { ChartCanvas } from '../chart-builder.ts'
import type { WatcherRow } from './layout.ts'
import { VIEW_SIZE } from '../../view-size.ts'
import { createBox } from '../chart-builder.ts'
import { COMPACT_HEADER, CONNECTOR_WIDTH, MARGIN } from './columns.ts'
import { CARD_LINE_HEIGHT } from './command-events.ts'
import { layOutRequest } from './command-request.ts'
import { measureMinHeight, wrapParagraph } from './text.ts'

type LocalizedChart = Localized<CommandWatchChart>

export interface CardSlot {
  group: LocalizedChart['history'][number]
  stored: Box
  cached: Box
}

export interface CommandWatchLayout {
  command: Box
  request: Box
  etcd: Box
  apiServer: Box
  etcdStream: Box
  /** The cards in etcd and in the watch cache, for as many of the chart's last groups as fit. */
  slots: CardSlot[]
  rows: WatcherRow[]
}

export const COMMAND_PADDING = { x: 12, y: 3 }
export const WATCHER_PADDING = { x: 6, y: 2 }

const GAP = 5
const ARROW_LENGTH = 22
/** Leaves a margin above a caption of two lines. */
const BOTTOM = VIEW_SIZE.height - 6
const COMMAND = { emptyHeight: 11, lineHeight: 21, maxLines: 2, portraitMaxLines: 4 }
const ETCD = { x: MARGIN, w: 168 }
const API_SERVER = { x: 247, w: 182 }
const ETCD_STREAM_TOP = COMPACT_HEADER.total + 12
const SLOT = { paddingY: 3, margin: 6, portraitAreaHeight: 108 }
const ROW = { emptyHeight: 5, maxHeight: 104, portraitMarginTop: 20 }
const TOKEN = { w: 178, paddingY: 3, marginRight: 4 }
const STREAM = { w: 218, narrowWidth: TOKEN.w + 10, h: 32 }

const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0)

export function insetBox({ x, y, w, h }: Box, padding: { x: number; y: number }): Box {
  return createBox(x + padding.x, y + padding.y, w - 2 * padding.x, h - 2 * padding.y)
}

function layOutCommand({ width, isPortrait }: ChartCanvas, charts: readonly LocalizedChart[]): Box {
  const boxWidth = width - 2 * MARGIN
  const textWidth = boxWidth - 2 * COMMAND_PADDING.x

  const style = { mono: true, size: 18 }
  const lineCounts = charts.map(({ command }) => wrapParagraph({ text: `$ ${command}`, style }, textWidth).length)
  const lineCount = Math.min(Math.max(...lineCounts), isPortrait ? COMMAND.portraitMaxLines : COMMAND.maxLines)

  return createBox(MARGIN, MARGIN, boxWidth, COMMAND.emptyHeight + lineCount * COMMAND.lineHeight)
}

function layOutRequestBar(command: Box, charts: readonly LocalizedChart[]): Box {
  const heights = charts.map(({ request }) => layOutRequest(request, command.w).height)
  return createBox(command.x, command.y + command.h + GAP, command.w, Math.max(...heights))
}

function layOutSlots(etcd: Box, apiServer: Box, { history }: LocalizedChart): CardSlot[] {
  const getPitch = ({ counts }: CardSlot['group']) => (counts.length + 1) * CARD_LINE_HEIGHT + 2 * SLOT.paddingY + GAP
  const firstIndex = history.findIndex(
    (_, index) => sum(history.slice(index).map(getPitch)) <= etcd.h - COMPACT_HEADER.total,
  )
  const groups = history.slice(firstIndex)

  return groups.map((group, index) => {
    const top = etcd.y + COMPACT_HEADER.total + sum(groups.slice(0, index).map(getPitch))
    const getCard = ({ x, w }: Box) => createBox(x + SLOT.margin, top, w - 2 * SLOT.margin, getPitch(group) - GAP)
    return { group, stored: getCard(etcd), cached: getCard(apiServer) }
  })
}

function layOutEtcdStream(etcd: Box, apiServer: Box): Box {
  const left = etcd.x + etcd.w
  return createBox(left, etcd.y + ETCD_STREAM_TOP, apiServer.x - left, STREAM.h)
}

/** A token has a line for each type, and one for its label if there is room. */
function getTokenHeight({ events }: LocalizedChart['watchers'][number], maxHeight = 0): number {
  const typeCount = events?.counts.length ?? 1
  const getHeight = (lineCount: number) => lineCount * CARD_LINE_HEIGHT + 2 * TOKEN.paddingY

  return getHeight(typeCount === 1 || getHeight(typeCount + 1) <= maxHeight ? typeCount + 1 : typeCount)
}

/** Returns the pitch that each row needs: the height of its text or tallest token, and the gap below it. */
function measureRows(charts: readonly LocalizedChart[], watcherWidth: number): number[] {
  return charts[0]!.watchers.map(({ name, selectors }, index) => {
    const textHeight = measureMinHeight([name, ...selectors], watcherWidth - 2 * WATCHER_PADDING.x)
    const tokenHeights = charts.map(({ watchers }) => getTokenHeight(watchers[index]!))
    return Math.min(Math.max(textHeight + ROW.emptyHeight, ...tokenHeights), ROW.maxHeight) + GAP
  })
}

/** Rows share any spare height equally. If there is too little, the tallest shrink. */
function fitPitches(needed: readonly number[], height: number): number[] {
  let pitches = needed
  for (let limit = Math.max(...needed); sum(pitches) > height; limit--)
    pitches = needed.map(pitch => Math.min(pitch, limit))

  const spare = (height - sum(pitches)) / needed.length
  return pitches.map(pitch => pitch + spare)
}

/** Beside the API server, or below it on a phone. */
function layOutRowArea({ width, isPortrait }: ChartCanvas, apiServer: Box, charts: readonly LocalizedChart[]): Box {
  const right = apiServer.x + apiServer.w
  if (!isPortrait) return createBox(right, apiServer.y, width - MARGIN - right, apiServer.h)

  const areaWidth = width - CONNECTOR_WIDTH - MARGIN
  const height = Math.ceil(sum(measureRows(charts, areaWidth - STREAM.narrowWidth))) - GAP
  return createBox(CONNECTOR_WIDTH, apiServer.y + apiServer.h + ROW.portraitMarginTop, areaWidth, height)
}

function layOutRows(
  canvas: ChartCanvas,
  area: Box,
  chart: LocalizedChart,
  charts: readonly LocalizedChart[],
): WatcherRow[] {
  const isCrowded = sum(measureRows(charts, area.w - STREAM.w)) > area.h + GAP
  const streamWidth = canvas.isPortrait || isCrowded ? STREAM.narrowWidth : STREAM.w
  const pitches = fitPitches(measureRows(charts, area.w - streamWidth), area.h + GAP)
  const streamEnd = area.x + streamWidth

  return pitches.map((pitch, index) => {
    const height = Math.min(pitch - GAP, ROW.maxHeight)
    const tokenHeight = Math.min(getTokenHeight(chart.watchers[index]!, height), height)
    const middle = area.y + sum(pitches.slice(0, index)) + (pitch - GAP) / 2
    return {
      watcher: createBox(streamEnd, middle - height / 2, area.w - streamWidth, height),
      stream: createBox(area.x, middle - STREAM.h / 2, streamWidth, STREAM.h),
      token: createBox(streamEnd - TOKEN.marginRight - TOKEN.w, middle - tokenHeight / 2, TOKEN.w, tokenHeight),
    }
  })
}

/** Takes the charts of all steps, so that only cards and tokens move between them. */
export function layOutCommandWatch(
  canvas: ChartCanvas,
  chart: LocalizedChart,
  charts: readonly LocalizedChart[],
): CommandWatchLayout {
  const command = layOutCommand(canvas, charts)
  const request = layOutRequestBar(command, charts)

  const top = request.y + request.h + ARROW_LENGTH
  const height = canvas.isPortrait ? COMPACT_HEADER.total + SLOT.portraitAreaHeight : BOTTOM - top
  const etcd = createBox(ETCD.x, top, ETCD.w, height)
  const apiServer = createBox(API_SERVER.x, top, API_SERVER.w, height)

  return {
    command,
    request,
    etcd,
    apiServer,
    etcdStream: layOutEtcdStream(etcd, apiServer),
    slots: layOutSlots(etcd, apiServer, chart),
    rows: layOutRows(canvas, layOutRowArea(canvas, apiServer, charts), chart, charts),
  }
}
