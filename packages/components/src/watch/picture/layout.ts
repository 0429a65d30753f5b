import type { ChartCanvas } from '#scenes/charts'
/** Lays out etcd, the API server and a row for each watcher, in px. On a phone, the rows are below the API server. */
import type { Box } from '#scenes/shapes'
import type { WatchStep } from './read-chart.ts'
import { createBox } from '#scenes/charts'
import { VIEW_SIZE } from '#scenes/size'
import { CONNECTOR_WIDTH, MARGIN } from './columns.ts'
import { TOKEN } from './tokens.ts'

/** `token` is where an event comes to rest in the stream, and `request` is the arrow that replaces the selector. */
export type WatcherRow = Record<'watcher' | 'selector' | 'request' | 'stream' | 'token', Box>

export interface WatchLayout {
  etcd: Box
  apiServer: Box
  cache: Box
  etcdStream: Box
  /** Around the rows. */
  area: Box
  rows: WatcherRow[]
}

export const SELECTOR_PADDING = { x: 5, y: 0 }

const GAP = 4
const PADDING = 6

const ETCD_WIDTH = 148
const API_SERVER = { x: 252, w: 188, portraitWidth: 177 }
const PORTRAIT = { columnHeight: 192, marginTop: 24 }
const CACHE = { left: 24, w: 112, h: 60 }
/** etcd ends this much higher, so that the cache is between the last two streams. */
const ETCD_CLEARANCE = 40
const ETCD_STREAM = { h: 40, marginBottom: 14 }

const CLIENT_WIDTH = 168
const ROW = { height: 84, gap: 9, streamInset: 12, requestHeight: 34 }

export function insetBox({ x, y, w, h }: Box, padding: { x: number; y: number }): Box {
  return createBox(x + padding.x, y + padding.y, w - 2 * padding.x, h - 2 * padding.y)
}

export const getBottom = ({ y, h }: Box): number => y + h
export const getMiddleY = ({ y, h }: Box): number => y + h / 2

function layOutColumns({ isPortrait }: ChartCanvas): Pick<WatchLayout, 'etcd' | 'apiServer'> {
  const height = isPortrait ? PORTRAIT.columnHeight : VIEW_SIZE.height - 2 * MARGIN

  return {
    etcd: createBox(MARGIN, MARGIN, ETCD_WIDTH, isPortrait ? height : height - ETCD_CLEARANCE),
    apiServer: createBox(API_SERVER.x, MARGIN, isPortrait ? API_SERVER.portraitWidth : API_SERVER.w, height),
  }
}

function layOutRow(cell: Box): WatcherRow {
  const height = Math.min(cell.h, ROW.height)
  const top = cell.y + (cell.h - height) / 2
  const streamWidth = cell.w - CLIENT_WIDTH

  const token = createBox(cell.x + streamWidth - PADDING - TOKEN.w, top + height - TOKEN.h, TOKEN.w, TOKEN.h)
  const stream = insetBox({ ...token, x: cell.x, w: streamWidth }, { x: 0, y: ROW.streamInset })
  const selectorHeight = token.y - top - MARGIN

  return {
    watcher: createBox(cell.x + streamWidth, top, CLIENT_WIDTH, height),
    selector: createBox(cell.x + GAP, top - MARGIN, streamWidth - 2 * GAP, selectorHeight),
    request: createBox(cell.x, top, streamWidth, Math.min(ROW.requestHeight, stream.y - top - 2 * MARGIN)),
    stream,
    token,
  }
}

/** On a slide, the watchers share the height equally. */
function layOutRows(
  canvas: ChartCanvas,
  steps: readonly WatchStep[],
  apiServer: Box,
): Pick<WatchLayout, 'area' | 'rows'> {
  const left = canvas.isPortrait ? CONNECTOR_WIDTH : apiServer.x + apiServer.w
  const top = canvas.isPortrait ? getBottom(apiServer) + PORTRAIT.marginTop : apiServer.y
  const width = canvas.width - MARGIN - left
  const rowCount = Math.max(...steps.map(({ watchers }) => watchers.length))

  let y = top
  const gap = canvas.isPortrait ? GAP : ROW.gap
  const sharedHeight = (getBottom(apiServer) - y + gap) / rowCount - gap
  const rows = Array.from({ length: rowCount }, () => {
    const height = canvas.isPortrait ? ROW.height : sharedHeight
    const row = layOutRow({ x: left, y, w: width, h: height })
    y += height + gap
    return row
  })

  return {
    area: createBox(left, top, width, y - gap - top),
    rows,
  }
}

/** Takes all the steps, so that only cards and tokens move between them. */
export function layOutWatch(canvas: ChartCanvas, steps: readonly WatchStep[]): WatchLayout {
  const columns = layOutColumns(canvas)
  const { etcd, apiServer } = columns
  const left = etcd.x + etcd.w
  const etcdStream = createBox(
    left,
    getBottom(etcd) - ETCD_STREAM.marginBottom - ETCD_STREAM.h,
    apiServer.x - left,
    ETCD_STREAM.h,
  )
  const cache = createBox(apiServer.x + CACHE.left, getMiddleY(etcdStream) - CACHE.h / 2, CACHE.w, CACHE.h)

  return { ...columns, cache, etcdStream, ...layOutRows(canvas, steps, apiServer) }
}
