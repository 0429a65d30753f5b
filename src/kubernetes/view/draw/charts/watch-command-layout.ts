/** Lays out the chart of a custom watch, in px. On a phone, the watchers are below the API server. */
import type { CommandWatchChart } from '../../../scenes/chart-types.ts'
import type { Localized } from '../localize.ts'
import type { Box } from '../shapes.ts'
import type { ChartCanvas } from './chart-builder.ts'
import type { WatcherRow } from './watch-layout.ts'
import { VIEW_SIZE } from '../view-size.ts'
import { createBox } from './chart-builder.ts'
import { COMPACT_HEADER, CONNECTOR_WIDTH, MARGIN } from './watch-columns.ts'
import { measureMinHeight, wrapParagraph } from './watch-text.ts'

type LocalizedChart = Localized<CommandWatchChart>

export interface CommandWatchLayout {
  command: Box
  etcd: Box
  apiServer: Box
  etcdStream: Box
  /** Each revision's card in etcd and in the watch cache. */
  slots: Record<'stored' | 'cached', Box>[]
  rows: WatcherRow[]
}

export const COMMAND_PADDING = { x: 12, y: 3 }
export const WATCHER_PADDING = { x: 6, y: 2 }

const GAP = 5
const ARROW_LENGTH = 26
/** Leaves a margin above a caption of two lines. */
const BOTTOM = VIEW_SIZE.height - 6
const COMMAND = { emptyHeight: 13, lineHeight: 21, maxLines: 2, portraitMaxLines: 4 }
const ETCD = { x: MARGIN, w: 168 }
const API_SERVER = { x: 247, w: 182 }
const ETCD_STREAM_TOP = COMPACT_HEADER.total + 12
const SLOT = { minCount: 2, maxPitch: 62, portraitPitch: 48, margin: 6 }
const ROW = { emptyHeight: 5, maxHeight: 104, portraitMarginTop: 20 }
const TOKEN = { w: 178, h: 52, marginRight: 4 }
const STREAM = { w: 218, narrowWidth: TOKEN.w + 10, h: 32 }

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

function layOutSlots(etcd: Box, apiServer: Box, count: number): CommandWatchLayout['slots'] {
  const pitch = Math.min((etcd.h - COMPACT_HEADER.total - MARGIN) / count, SLOT.maxPitch)
  const getSlot = ({ x, y, w }: Box, index: number) =>
    createBox(x + SLOT.margin, y + COMPACT_HEADER.total + index * pitch, w - 2 * SLOT.margin, pitch - GAP)

  return Array.from({ length: count }, (_, index) => ({
    stored: getSlot(etcd, index),
    cached: getSlot(apiServer, index),
  }))
}

function layOutEtcdStream(etcd: Box, apiServer: Box): Box {
  const left = etcd.x + etcd.w
  return createBox(left, etcd.y + ETCD_STREAM_TOP, apiServer.x - left, STREAM.h)
}

/** Returns the pitch that each row needs: the height of its text or token, and the gap below it. */
function measureRows({ watchers }: LocalizedChart, watcherWidth: number): number[] {
  return watchers.map(({ name, selectors }) => {
    const textHeight = measureMinHeight([name, ...selectors], watcherWidth - 2 * WATCHER_PADDING.x)
    return Math.min(Math.max(textHeight + ROW.emptyHeight, TOKEN.h), ROW.maxHeight) + GAP
  })
}

const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0)

/** Rows share any spare height equally. If there is too little, the tallest shrink. */
function fitPitches(needed: readonly number[], height: number): number[] {
  let pitches = needed
  for (let limit = Math.max(...needed); sum(pitches) > height; limit--)
    pitches = needed.map(pitch => Math.min(pitch, limit))

  const spare = (height - sum(pitches)) / needed.length
  return pitches.map(pitch => pitch + spare)
}

function layOutRows(area: Box, chart: LocalizedChart, streamWidth: number): WatcherRow[] {
  const pitches = fitPitches(measureRows(chart, area.w - streamWidth), area.h + GAP)
  const streamEnd = area.x + streamWidth

  return pitches.map((pitch, index) => {
    const height = Math.min(pitch - GAP, ROW.maxHeight)
    const middle = area.y + sum(pitches.slice(0, index)) + (pitch - GAP) / 2
    return {
      watcher: createBox(streamEnd, middle - height / 2, area.w - streamWidth, height),
      stream: createBox(area.x, middle - STREAM.h / 2, streamWidth, STREAM.h),
      token: createBox(streamEnd - TOKEN.marginRight - TOKEN.w, middle - TOKEN.h / 2, TOKEN.w, TOKEN.h),
    }
  })
}

function layOutRowsBeside(apiServer: Box, chart: LocalizedChart, canvasWidth: number): WatcherRow[] {
  const left = apiServer.x + apiServer.w
  return layOutRows(createBox(left, apiServer.y, canvasWidth - MARGIN - left, apiServer.h), chart, STREAM.w)
}

function layOutRowsBelow(apiServer: Box, charts: readonly LocalizedChart[], canvasWidth: number): WatcherRow[] {
  // A stream needs its full width only to show the number of further events.
  const hasMoreEvents = charts.some(({ watchers }) => watchers.some(({ eventCount = 0 }) => eventCount > 1))
  const streamWidth = hasMoreEvents ? STREAM.w : STREAM.narrowWidth

  const top = apiServer.y + apiServer.h + ROW.portraitMarginTop
  const width = canvasWidth - CONNECTOR_WIDTH - MARGIN
  const height = Math.ceil(sum(measureRows(charts[0]!, width - streamWidth))) - GAP

  return layOutRows(createBox(CONNECTOR_WIDTH, top, width, height), charts[0]!, streamWidth)
}

/** Takes the charts of all steps, so that nothing moves between them. */
export function layOutCommandWatch(canvas: ChartCanvas, charts: readonly LocalizedChart[]): CommandWatchLayout {
  const { width, isPortrait } = canvas
  const command = layOutCommand(canvas, charts)

  const slotCount = Math.max(SLOT.minCount, ...charts.map(({ revisions }) => revisions.length))
  const top = command.y + command.h + ARROW_LENGTH
  const height = isPortrait ? COMPACT_HEADER.total + slotCount * SLOT.portraitPitch : BOTTOM - top
  const etcd = createBox(ETCD.x, top, ETCD.w, height)
  const apiServer = createBox(API_SERVER.x, top, API_SERVER.w, height)

  return {
    command,
    etcd,
    apiServer,
    etcdStream: layOutEtcdStream(etcd, apiServer),
    slots: layOutSlots(etcd, apiServer, slotCount),
    rows: isPortrait ? layOutRowsBelow(apiServer, charts, width) : layOutRowsBeside(apiServer, charts[0]!, width),
  }
}
