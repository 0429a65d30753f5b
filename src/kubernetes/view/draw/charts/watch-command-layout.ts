/** Lays out the chart of a teacher's watch. On a phone, the watchers are below the API server. */
import type { CommandWatchChart } from '../../../scenes/chart-types.ts'
import type { Localized } from '../localize.ts'
import type { Box } from '../shapes.ts'
import type { ChartCanvas } from './chart-builder.ts'
import { VIEW_SIZE } from '../view-size.ts'
import { createBox } from './chart-builder.ts'
import { measureMinHeight, wrapParagraph } from './watch-text.ts'

type View = Localized<CommandWatchChart>

export type WatcherRow = Record<'watcher' | 'stream' | 'token', Box>

export interface CommandWatchLayout {
  command: Box
  etcd: Box
  apiServer: Box
  /** Each revision's card in etcd and in the watch cache. */
  slots: Record<'stored' | 'cached', Box>[]
  rows: WatcherRow[]
}

export const COMMAND_PADDING = 12
/** The height of a column's name, and of that with the heading below it. */
export const HEADER = { name: 36, total: 66 }
const GAP = 5
const ARROW_LENGTH = 26
const MAX_SLOT_PITCH = 62
const MAX_ROW_HEIGHT = 104
const PORTRAIT_SLOT_PITCH = 48
/** Leaves a margin above a caption of two lines. */
const BOTTOM = VIEW_SIZE.height - 6
const STREAM = { w: 218, h: 32 }
const TOKEN = { w: 178, h: 52 }

function layOutCommand({ width, isPortrait }: ChartCanvas, charts: readonly View[]): Box {
  const style = { mono: true, size: 18 }
  const textWidth = width - 2 - 2 * COMMAND_PADDING
  const lineCounts = charts.map(({ command }) => wrapParagraph({ text: `$ ${command}`, style }, textWidth).length)
  const lineCount = Math.min(Math.max(...lineCounts), isPortrait ? 4 : 2)
  return createBox(1, 1, width - 2, 13 + lineCount * 21)
}

/** A watcher with much text needs a higher row. */
function measureRows({ watchers }: View, watcherWidth: number): number[] {
  return watchers.map(({ name, selectors }) => {
    const textHeight = measureMinHeight([name, ...selectors], watcherWidth - 12)
    return Math.min(Math.max(textHeight + 5, TOKEN.h), MAX_ROW_HEIGHT) + GAP
  })
}

const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0)

/** Rows share any spare height equally. If there is too little, the high ones give way. */
function fitPitches(needed: readonly number[], height: number): number[] {
  let pitches = needed
  for (let limit = Math.max(...needed); sum(pitches) > height; limit--)
    pitches = needed.map(pitch => Math.min(pitch, limit))
  const spare = (height - sum(pitches)) / needed.length
  return pitches.map(pitch => pitch + spare)
}

function layOutRows(area: Box, chart: View, streamWidth: number): WatcherRow[] {
  const pitches = fitPitches(measureRows(chart, area.w - streamWidth), area.h + GAP)
  const streamEnd = area.x + streamWidth
  return pitches.map((pitch, index) => {
    const height = Math.min(pitch - GAP, MAX_ROW_HEIGHT)
    const middle = area.y + sum(pitches.slice(0, index)) + (pitch - GAP) / 2
    return {
      watcher: createBox(streamEnd, middle - height / 2, area.w - streamWidth, height),
      stream: createBox(area.x, middle - STREAM.h / 2, streamWidth, STREAM.h),
      token: createBox(streamEnd - 4 - TOKEN.w, middle - TOKEN.h / 2, TOKEN.w, TOKEN.h),
    }
  })
}

/** Takes the charts of all steps, so that nothing moves between them. */
export function layOutCommandWatch(canvas: ChartCanvas, charts: readonly View[]): CommandWatchLayout {
  const { width, isPortrait } = canvas
  const command = layOutCommand(canvas, charts)

  const slotCount = Math.max(2, ...charts.map(({ revisions }) => revisions.length))
  const top = command.y + command.h + ARROW_LENGTH
  const height = isPortrait ? HEADER.total + slotCount * PORTRAIT_SLOT_PITCH : BOTTOM - top
  const etcd = createBox(1, top, 168, height)
  const apiServer = createBox(247, top, 182, height)

  const pitch = Math.min((height - HEADER.total - 1) / slotCount, MAX_SLOT_PITCH)
  const getSlot = ({ x, w }: Box, index: number) =>
    createBox(x + 6, top + HEADER.total + index * pitch, w - 12, pitch - GAP)
  const slots = Array.from({ length: slotCount }, (_, index) => ({
    stored: getSlot(etcd, index),
    cached: getSlot(apiServer, index),
  }))

  // On a phone, the watchers take the room for the number of further events if no step needs it.
  const hasMoreEvents = charts.some(({ watchers }) => watchers.some(({ eventCount = 0 }) => eventCount > 1))
  const streamWidth = isPortrait && !hasMoreEvents ? TOKEN.w + 10 : STREAM.w
  const wall = apiServer.x + apiServer.w
  const area = isPortrait
    ? createBox(8, top + height + 20, width - 9, Math.ceil(sum(measureRows(charts[0]!, width - 9 - streamWidth))) - GAP)
    : createBox(wall, top, width - 1 - wall, height)
  return { command, etcd, apiServer, slots, rows: layOutRows(area, charts[0]!, streamWidth) }
}
