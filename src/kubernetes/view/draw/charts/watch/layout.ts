/** Lays out the chart of the talk's watch, in px: etcd, the API server, and a row for each watcher. */
import type { Box } from '../../shapes.ts'
import type { ChartCanvas } from '../chart-builder.ts'
import { createBox } from '../chart-builder.ts'
import { CONNECTOR_WIDTH, MARGIN } from './columns.ts'
import { TOKEN } from './tokens.ts'

/** `token` is where an event comes to rest in the stream. */
export type WatcherRow = Record<'watcher' | 'stream' | 'token', Box>

const HEIGHT = 364
const PADDING = 6
export const ETCD: Box = { x: MARGIN, y: MARGIN, w: 148, h: HEIGHT }
export const API_SERVER: Box = { x: 252, y: MARGIN, w: 177, h: HEIGHT }
export const CACHE: Box = { x: API_SERVER.x + PADDING, y: 176, w: API_SERVER.w - 2 * PADDING, h: 183 }

/** On a phone, the columns end below their two cards, and the streams are below them. */
const PORTRAIT_COLUMN_HEIGHT = 192
const PORTRAIT_STREAMS = { y: PORTRAIT_COLUMN_HEIGHT + 24, h: 349 }
export const PORTRAIT_ETCD: Box = { ...ETCD, h: PORTRAIT_COLUMN_HEIGHT }
export const PORTRAIT_API_SERVER: Box = { ...API_SERVER, h: PORTRAIT_COLUMN_HEIGHT }

const CACHE_SLOTS = {
  landscape: { top: 218, pitch: 72, height: 60 },
  portrait: { top: 68, pitch: 62, height: 56 },
}
const ETCD_STREAM = { y: 262, portraitY: 138, h: 40 }
const ROW = { pitch: 93, portraitPitch: 88, tokenTop: 28, streamTop: 40, streamHeight: 32 }
const WATCHER = { w: 168, h: 84 }

export function getCacheSlot({ isPortrait }: ChartCanvas, index: number): Box {
  const { top, pitch, height } = isPortrait ? CACHE_SLOTS.portrait : CACHE_SLOTS.landscape
  return createBox(CACHE.x + PADDING, top + index * pitch, CACHE.w - 2 * PADDING, height)
}

export function getEtcdStream({ isPortrait }: ChartCanvas): Box {
  const left = ETCD.x + ETCD.w
  return createBox(left, isPortrait ? ETCD_STREAM.portraitY : ETCD_STREAM.y, API_SERVER.x - left, ETCD_STREAM.h)
}

/** The area of the watchers and their streams. */
export function getStreamArea({ width, isPortrait }: ChartCanvas): Box {
  const left = isPortrait ? CONNECTOR_WIDTH : API_SERVER.x + API_SERVER.w
  const { y, h } = isPortrait ? PORTRAIT_STREAMS : API_SERVER
  return createBox(left, y, width - MARGIN - left, h)
}

export function layOutRow(canvas: ChartCanvas, index: number): WatcherRow {
  const area = getStreamArea(canvas)
  const top = area.y + index * (canvas.isPortrait ? ROW.portraitPitch : ROW.pitch)
  const watcher = createBox(area.x + area.w - WATCHER.w, top, WATCHER.w, WATCHER.h)

  return {
    watcher,
    stream: createBox(area.x, top + ROW.streamTop, watcher.x - area.x, ROW.streamHeight),
    token: createBox(watcher.x - PADDING - TOKEN.w, top + ROW.tokenTop, TOKEN.w, TOKEN.h),
  }
}
