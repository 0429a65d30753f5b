import type { ChartCanvas } from '#scenes/charts'
/**
 * Lays out the watch chart, in px: the command, etcd with its key, the API server, and a row for each watcher. On a
 * phone, the rows are below the API server.
 */
import type { Box } from '#scenes/shapes'
import type { WatchStep } from './read-chart.ts'
import { createBox, measureLabel } from '#scenes/charts'
import { VIEW_SIZE } from '#scenes/size'
import { CONNECTOR_WIDTH, MARGIN } from './columns.ts'
import { countLines, LINE_HEIGHT } from './text.ts'
import { TOKEN } from './tokens.ts'

/** `token` is where an event comes to rest in the stream, and `request` is the arrow that replaces the selector. */
export type WatcherRow = Record<'watcher' | 'selector' | 'request' | 'stream' | 'token', Box>

export interface WatchLayout {
  command?: Box
  etcdKey?: Box
  etcd: Box
  apiServer: Box
  cache: Box
  /** One per resource. */
  etcdStreams: Box[]
  /** Around the rows. */
  area: Box
  /** The row of writers that aren't watchers. */
  writerRow?: Record<'writer' | 'request', Box>
  rows: WatcherRow[]
}

export const COMMAND_PADDING = { x: 12, y: 4 }
export const KEY_PADDING = { x: 7, y: 3 }
export const SELECTOR_PADDING = { x: 5, y: 0 }
/** Above the streams from etcd. */
export const ETCD_LABEL_HEIGHT = 48

const GAP = 4
const PADDING = 6
const MAX_LINES = { command: 2, portraitCommand: 5, key: 3 }
const KEY_LINE_HEIGHT = 23

const ETCD_WIDTH = 148
const API_SERVER = { x: 252, w: 188, portraitWidth: 177 }
const PORTRAIT = { columnHeight: 192, streamsTop: 58, marginTop: 24 }
const CACHE = { left: 24, w: 112, h: 60 }
/** Without a key below it, etcd still ends this much higher, so that the cache is between the last two streams. */
const ETCD_CLEARANCE = 40
const ETCD_STREAM = { h: 40, marginBottom: 14, maxCount: 5, pitch: 27, maxExtraWidth: 30, labelPadding: 10 }

const CLIENT_WIDTH = 168
const WRITER_HEIGHT = 44
const ROW = { height: 84, gap: 9, narrowGap: 2, streamInset: 12, requestHeight: 34 }
const COMPACT_ROW = { height: 68, tokenHeight: 42, streamInset: 8 }

export function insetBox({ x, y, w, h }: Box, padding: { x: number; y: number }): Box {
  return createBox(x + padding.x, y + padding.y, w - 2 * padding.x, h - 2 * padding.y)
}

export const getBottom = ({ y, h }: Box): number => y + h
export const getMiddleY = ({ y, h }: Box): number => y + h / 2

/** Below the command, the bar says why there is no revision. */
function layOutCommand(canvas: ChartCanvas, steps: readonly WatchStep[]): Box | undefined {
  const width = canvas.width - 2 * MARGIN
  const textWidth = width - 2 * COMMAND_PADDING.x
  const lineCounts = steps.map(({ command, noRevision }) => {
    if (!command) return 0
    return countLines(`$ ${command}`, textWidth, { mono: true }) + countLines(noRevision?.text, textWidth)
  })

  const lineCount = Math.min(Math.max(...lineCounts), canvas.isPortrait ? MAX_LINES.portraitCommand : MAX_LINES.command)
  return lineCount > 0 ? createBox(MARGIN, MARGIN, width, lineCount * LINE_HEIGHT + 2 * COMMAND_PADDING.y) : undefined
}

function measureKeyHeight(steps: readonly WatchStep[], width: number): number {
  const lineCounts = steps.map(({ etcdKey }) => countLines(etcdKey, width - 2 * KEY_PADDING.x))
  const lineCount = Math.min(Math.max(...lineCounts), MAX_LINES.key)
  return lineCount > 0 ? lineCount * KEY_LINE_HEIGHT + 2 * KEY_PADDING.y : 0
}

/** The gap between etcd and the API server grows if it has to hold the names of resources. */
function measureExtraGap(resources: readonly string[]): number {
  if (resources.length < 2) return 0

  const needed = Math.max(...resources.map(name => measureLabel(name, { size: 18, weight: 600 })))
  const missing = Math.ceil(needed) + ETCD_STREAM.labelPadding - (API_SERVER.x - MARGIN - ETCD_WIDTH)
  return Math.min(Math.max(missing, 0), ETCD_STREAM.maxExtraWidth)
}

/** The key is below etcd, or above it on a phone. */
function layOutColumns(
  canvas: ChartCanvas,
  steps: readonly WatchStep[],
  top: number,
  resources: readonly string[],
): Pick<WatchLayout, 'etcd' | 'etcdKey' | 'apiServer'> {
  const extraGap = measureExtraGap(resources)
  const keyWidth = canvas.isPortrait ? canvas.width - 2 * MARGIN : API_SERVER.x + extraGap - MARGIN - PADDING
  const keyHeight = measureKeyHeight(steps, keyWidth)
  const keySpace = keyHeight && keyHeight + GAP

  if (canvas.isPortrait) {
    const streamsHeight = Math.min(resources.length, ETCD_STREAM.maxCount) * ETCD_STREAM.pitch
    const height = Math.max(PORTRAIT.columnHeight, PORTRAIT.streamsTop + ETCD_LABEL_HEIGHT + streamsHeight + GAP)
    return {
      etcdKey: keyHeight > 0 ? createBox(MARGIN, top, keyWidth, keyHeight) : undefined,
      etcd: createBox(MARGIN, top + keySpace, ETCD_WIDTH - extraGap, height),
      apiServer: createBox(API_SERVER.x, top + keySpace, API_SERVER.portraitWidth, height),
    }
  }

  const bottom = VIEW_SIZE.height - MARGIN
  return {
    etcdKey: keyHeight > 0 ? createBox(MARGIN, bottom - keyHeight, keyWidth, keyHeight) : undefined,
    etcd: createBox(MARGIN, top, ETCD_WIDTH, bottom - top - (keySpace || ETCD_CLEARANCE)),
    apiServer: createBox(API_SERVER.x + extraGap, top, API_SERVER.w, bottom - top),
  }
}

/** It is level with the streams from etcd. */
function layOutCache(apiServer: Box, etcdStreams: readonly Box[]): Box {
  const middle = (etcdStreams[0]!.y + getBottom(etcdStreams.at(-1)!)) / 2
  return createBox(apiServer.x + CACHE.left, middle - CACHE.h / 2, CACHE.w, CACHE.h)
}

function layOutEtcdStreams(etcd: Box, apiServer: Box, resourceCount: number): Box[] {
  const { h, marginBottom, maxCount, pitch } = ETCD_STREAM
  const left = etcd.x + etcd.w
  const width = apiServer.x - left
  if (resourceCount < 2) return [createBox(left, getBottom(etcd) - marginBottom - h, width, h)]

  const count = Math.min(resourceCount, maxCount)
  const top = getBottom(etcd) - GAP - count * pitch
  return Array.from({ length: count }, (_, index) => createBox(left, top + index * pitch, width, pitch - GAP))
}

function layOutRow(cell: Box): WatcherRow {
  const height = Math.min(cell.h, ROW.height)
  const top = cell.y + (cell.h - height) / 2
  const streamWidth = cell.w - CLIENT_WIDTH

  const isCompact = height < ROW.height
  const tokenHeight = isCompact ? COMPACT_ROW.tokenHeight : TOKEN.h
  const token = createBox(cell.x + streamWidth - PADDING - TOKEN.w, top + height - tokenHeight, TOKEN.w, tokenHeight)
  const streamInset = isCompact ? COMPACT_ROW.streamInset : ROW.streamInset
  const stream = insetBox({ ...token, x: cell.x, w: streamWidth }, { x: 0, y: streamInset })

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
): Pick<WatchLayout, 'area' | 'writerRow' | 'rows'> {
  const left = canvas.isPortrait ? CONNECTOR_WIDTH : apiServer.x + apiServer.w
  const top = canvas.isPortrait ? getBottom(apiServer) + PORTRAIT.marginTop : apiServer.y
  const width = canvas.width - MARGIN - left
  const rowCount = Math.max(...steps.map(({ watchers }) => watchers.length))

  const hasWriter = steps.some(({ writer }) => writer)
  const request = createBox(left, top, width - CLIENT_WIDTH, WRITER_HEIGHT)
  const writer = createBox(left + request.w, top, CLIENT_WIDTH, WRITER_HEIGHT)
  let y = hasWriter ? getBottom(writer) + GAP : top

  const landscapeGap = hasWriter ? ROW.narrowGap : ROW.gap
  const gap = canvas.isPortrait ? GAP : landscapeGap
  const sharedHeight = (getBottom(apiServer) - y + gap) / rowCount - gap
  const portraitHeight = hasWriter ? COMPACT_ROW.height : ROW.height
  const rows = Array.from({ length: rowCount }, () => {
    const height = canvas.isPortrait ? portraitHeight : sharedHeight
    const row = layOutRow({ x: left, y, w: width, h: height })
    y += height + gap
    return row
  })

  return {
    area: createBox(left, top, width, y - gap - top),
    writerRow: hasWriter ? { writer, request } : undefined,
    rows,
  }
}

/** Takes all the steps, so that only cards and tokens move between them. */
export function layOutWatch(canvas: ChartCanvas, steps: readonly WatchStep[]): WatchLayout {
  const resources = steps[0]!.etcdWatches?.map(({ resource }) => resource) ?? []
  const command = layOutCommand(canvas, steps)
  const columns = layOutColumns(canvas, steps, command ? getBottom(command) + GAP : MARGIN, resources)
  const etcdStreams = layOutEtcdStreams(columns.etcd, columns.apiServer, resources.length)

  return {
    command,
    ...columns,
    cache: layOutCache(columns.apiServer, etcdStreams),
    etcdStreams,
    ...layOutRows(canvas, steps, columns.apiServer),
  }
}
