/** The watch chart: writes go left as arrows, and events go right as tokens, each in its watcher's stream. */
import type { PodWatcher, WatchChart } from '../../../scenes/chart-types.ts'
import type { Motion, RenderedPart, Tween } from '../drawing-pieces.ts'
import type { Localized } from '../localize.ts'
import type { TimedMessage } from '../message-order.ts'
import type { Box, Shape } from '../shapes.ts'
import type { ChartCanvas } from './chart-builder.ts'
import { createPath, createSymbol, getActorId, getColour, ink, paper, round, soft, splitInTwoLines } from '../shapes.ts'
import {
  centreLabel,
  createBox,
  createLabel,
  drawArrow,
  drawComponentBox,
  drawPodHexagon,
  drawStackedName,
  fillBox,
  HIGHLIGHT,
  measureLabel,
} from './chart-builder.ts'
import { CHANGE, count, createOverlay, fadeIn, LEAD, popIn, slideIn, TRIP, wipe } from './motion-presets.ts'
import {
  API_SERVER,
  drawEtcd,
  drawStorageColumns,
  drawWatchCache,
  ETCD,
  getCacheSlot,
  PORTRAIT_STORAGE_HEIGHT,
} from './watch-storage.ts'
import { drawEventToken, drawStream, TOKEN } from './watch-tokens.ts'

type View = Localized<WatchChart>
type Watcher = Localized<PodWatcher>

const ROW = { pitch: 93, portraitPitch: 88, height: 84 }
const WATCHER_WIDTH = 168
/** When the API server passes a write on, and when etcd has it. */
const WRITE_FORWARDED = LEAD + TRIP + 100
const WRITE_DONE = WRITE_FORWARDED + 400

/** The area of the streams. Its left edge is the API server's wall. On a phone it is below the API server. */
function getStreamArea({ width, isPortrait }: ChartCanvas): Box {
  const wall = isPortrait ? 8 : API_SERVER.x + API_SERVER.w
  return createBox(wall, isPortrait ? PORTRAIT_STORAGE_HEIGHT + 24 : 1, width - 1 - wall, isPortrait ? 349 : 364)
}

function layOutRow(canvas: ChartCanvas, index: number): Record<'watcher' | 'stream' | 'token' | 'start', Box> {
  const area = getStreamArea(canvas)
  const y = area.y + index * (canvas.isPortrait ? ROW.portraitPitch : ROW.pitch)
  const watcher = createBox(area.x + area.w - WATCHER_WIDTH, y, WATCHER_WIDTH, ROW.height)
  const token = createBox(watcher.x - 6 - TOKEN.w, y + 28, TOKEN.w, TOKEN.h)
  return {
    watcher,
    stream: createBox(area.x, y + 40, watcher.x - area.x, 32),
    token,
    start: { ...token, x: area.x + 2 },
  }
}

function drawWatcher(
  canvas: ChartCanvas,
  { id, program }: Watcher,
  box: Box,
  isActive: boolean,
  pod?: string,
): Shape[] {
  const { shape, colour } = drawComponentBox(program, box, isActive)
  if (program === 'kube-scheduler') return [shape, ...drawStackedName(program, box, colour)]
  const middle = box.y + box.h / 2
  const lines = program === 'kubelet' ? [program, id] : splitInTwoLines(canvas.t(program))
  // A long name takes room from the symbol.
  const isLong = lines.some(text => measureLabel(text, { size: 20, weight: 700 }) > box.w - 54)
  const [symbolX, symbolSize, indent] = isLong && !pod ? [7, 22, 33] : [12, 28, 50]
  const style = { size: 21, fill: colour, maxWidth: box.w - indent - 4 }
  return [
    shape,
    ...(pod
      ? drawPodHexagon(box.x + 26, middle, 21, pod, colour, getColour(program))
      : [createSymbol(getActorId(program), box.x + symbolX, middle - symbolSize / 2, symbolSize, colour)]),
    ...lines.map((text, row) =>
      createLabel(box.x + indent, middle - 4 + row * 24, text, {
        ...style,
        weight: row && program === 'kubelet' ? 500 : 700,
      }),
    ),
  ]
}

/** Draws a write from a watcher to the API server and on to etcd. */
function drawWrite(canvas: ChartCanvas, { watchers }: View, [request, store]: readonly TimedMessage[]): void {
  const index = watchers.findIndex(({ id }) => id === request!.from)
  const { program } = watchers[index]!
  const { watcher, stream } = layOutRow(canvas, index)
  const [hue, y] = [getColour(program), watcher.y + 17]
  const style = { mono: true, weight: 700, fill: getColour(program, 'on') }
  const width = measureLabel(request!.word!, style) + 24
  const pill = createBox(stream.x + 8 + (stream.w - width) / 2, y - 17, width, 34)
  canvas.addMessage(
    request!,
    createBox(stream.x, y - 17, stream.w, 34),
    { x: watcher.x },
    [
      drawArrow(
        [
          [watcher.x, y],
          [stream.x + 1, y],
        ],
        hue,
      ),
      fillBox(pill, { r: 17, fill: hue }),
      centreLabel(pill, request!.word!, style),
    ],
    wipe('left', LEAD),
  )
  const [left, storeY] = [ETCD.x + ETCD.w + 1, canvas.isPortrait ? 18 : y]
  if (storeY > 80) {
    const through = createPath(`M${API_SERVER.x + 6} ${y}h${API_SERVER.w - 10}`, {
      stroke: hue,
      width: 4,
      dash: '0.1 9',
    })
    canvas.add(
      'write/through',
      createBox(API_SERVER.x, y - 3, API_SERVER.w, 6),
      [through],
      wipe('left', LEAD + TRIP - 100, 200, 'linear'),
    )
  }
  canvas.addMessage(
    store!,
    createBox(left, storeY - 12, API_SERVER.x - left, 46),
    { x: API_SERVER.x },
    [
      drawArrow(
        [
          [API_SERVER.x, storeY],
          [left, storeY],
        ],
        hue,
      ),
      createLabel(left + 58, storeY + 26, canvas.t('write'), { anchor: 'middle', weight: 700, fill: hue }),
    ],
    wipe('left', WRITE_FORWARDED, WRITE_DONE - WRITE_FORWARDED),
  )
}

/** When an event sets off. A later turn is held back to show that its selector matches now. */
const getDepartureTime = ({ turn }: TimedMessage) => LEAD + TRIP + 100 + (turn - 1) * (TRIP + 700)

/** The highest place at which a token is still clear of the API server's name. */
const BELOW_NAME = 78

/**
 * Moves a token from the cache to the start of its stream. It changes rows inside the API server, so that it never
 * enters another watcher's stream. On a phone, the streams are below the API server.
 */
function planTravel({ isPortrait }: ChartCanvas, slot: Box, start: Box): Tween[] {
  const exit = isPortrait ? slot.y : Math.max(start.y, BELOW_NAME)
  const places = [
    [slot.x, slot.y],
    [slot.x, exit],
    [start.x, exit],
    [start.x, start.y],
  ]
  const stops = [...new Set(places.map(([x, y]) => `translate(${x! - start.x}px, ${y! - start.y}px)`))]
  const leg = TRIP / (stops.length - 1)
  return stops.slice(1).map((to, at) => ['transform', stops[at]!, to, LEAD + at * leg, LEAD + (at + 1) * leg])
}

/** The latest event's copy for a watcher that gets it. */
function createCopies(
  canvas: ChartCanvas,
  { cache, pod }: View,
  { event }: Watcher,
  start: Box,
  message?: TimedMessage,
): RenderedPart[] {
  if (!message || !event) return []
  const cached = cache.at(-1)!
  const shapes = drawEventToken(start, pod, cached)
  const travel = planTravel(canvas, getCacheSlot(canvas, cache.length - 1), start)
  const departure = getDepartureTime(message)
  if (event.type === cached.type) return [createOverlay(start, shapes, [LEAD, departure + 100], travel)]
  const flipAt = departure - CHANGE
  return [
    createOverlay(start, shapes, [LEAD, flipAt], [...travel, ['transform', 'none', 'scaleY(0)', flipAt - 150, flipAt]]),
    createOverlay(
      start,
      drawEventToken(start, pod, event),
      [flipAt, departure + 100],
      [['transform', 'scaleY(0)', 'none', flipAt, flipAt + 150]],
    ),
  ]
}

function drawSelector(
  canvas: ChartCanvas,
  { id, program, selector }: Watcher,
  stream: Box,
  message?: TimedMessage,
): void {
  const mono = program === 'kubelet'
  const box = createBox(stream.x + 4, stream.y - (message ? 41 : 31), stream.w - 8, 26)
  const isNewMatch = mono && message
  const fill = isNewMatch ? HIGHLIGHT.text : message ? ink : soft
  canvas.add(
    `selector/${id}`,
    box,
    [
      isNewMatch ? fillBox(box, { r: 5, fill: HIGHLIGHT.fill }) : [],
      createLabel(box.x + 6, box.y + 20, selector, { mono, fill, maxWidth: box.w - 8 }),
    ],
    message && (isNewMatch ? slideIn(0, 10, getDepartureTime(message) - 800) : slideIn(0, 10, LEAD + CHANGE)),
  )
}

function drawRow(canvas: ChartCanvas, chart: View, watcher: Watcher, index: number): void {
  const { id, event, program } = watcher
  const boxes = layOutRow(canvas, index)
  const { stream, token, start } = boxes
  const message = canvas.messages.find(({ to }) => to === id)
  const isWriting = canvas.messages.some(({ from }) => from === id)
  const isDelivering = chart.watchers.some(each => each.event)
  const departure = message && getDepartureTime(message)

  const style = event ? { weight: 700, fill: getColour('kube-apiserver') } : { fill: soft }
  const overlays = isDelivering && { overlays: createCopies(canvas, chart, watcher, start, message) }
  canvas.add(
    `stream/${id}`,
    stream,
    [drawStream(stream, event && 'kube-apiserver'), createLabel(stream.x + 16, stream.y + 23, 'watch', style)],
    overlays && { ...(departure !== undefined && fadeIn(departure - CHANGE)), ...overlays },
  )
  if (!isWriting) drawSelector(canvas, watcher, stream, message)
  if (isDelivering && !event) {
    const shapes = [
      fillBox(createBox(stream.x, stream.y - 4, 10, stream.h + 8), { r: 3, fill: ink }),
      createLabel(stream.x + stream.w - 12, stream.y + 23, canvas.t('no-match'), {
        anchor: 'end',
        weight: 700,
        maxWidth: stream.w - 92,
      }),
    ]
    canvas.add(`shutter/${id}`, stream, shapes, fadeIn(LEAD + TRIP - 100))
  }
  const pod = event && program === 'kubelet' ? chart.pod : undefined
  const shapes = drawWatcher(canvas, watcher, boxes.watcher, isWriting || event !== undefined, pod)
  canvas.add(id, boxes.watcher, shapes, departure !== undefined && fadeIn(departure + TRIP))
  if (message && event)
    canvas.addMessage(
      message,
      token,
      { x: API_SERVER.x },
      drawEventToken(token, chart.pod, event),
      slideIn(start.x - token.x, 0, departure!, TRIP),
    )
}

const GRID = { columns: 25, maxRows: 40, width: 196 }
const FAN_MS = 1300

/** One square per kubelet, and one curve per row of squares. */
function drawFanOut(canvas: ChartCanvas, { watchers, pod }: View, kubelets: number): void {
  const area = getStreamArea(canvas)
  const grid = createBox(area.x + area.w - GRID.width, area.y + 40, GRID.width, area.h - 40)
  const rows = Math.min(Math.ceil(kubelets / GRID.columns), GRID.maxRows)
  const rowYs = Array.from({ length: rows }, (_, row) => round(grid.y + ((row + 0.5) * grid.h) / rows))
  const [blue, purple] = [getColour('kube-apiserver'), getColour('kubelet')]
  const [y, bend] = [area.y + 281, round((area.x + grid.x) / 2)]
  const curves = rowYs.map((end, row) => {
    const start = round(y + (row - rows / 2) * 3.2)
    return `M${area.x} ${start}C${bend} ${start} ${bend} ${end} ${grid.x - 3} ${end}`
  })
  const fan = createPath(curves.join(''), { stroke: blue, width: 1.3, opacity: 0.5 })
  canvas.add('fan', createBox(area.x, grid.y, grid.x - area.x, grid.h), [fan], wipe('up', LEAD, FAN_MS, 'linear'))
  const dash = `5.8 ${(GRID.width / GRID.columns - 5.8).toFixed(2)}`
  const squares = createPath(rowYs.map(rowY => `M${grid.x} ${rowY}h${grid.w}`).join(''), {
    stroke: purple,
    width: 5.8,
    dash,
    cap: 'butt',
    opacity: 0.45,
  })
  canvas.add('kubelets', grid, [squares], wipe('up', LEAD, FAN_MS, 'linear'))

  const counter = createBox(area.x + 14, area.y, 200, 84)
  const drawCounter = (value: number) => [
    createLabel(counter.x, counter.y + 46, canvas.t('number', { value }), { size: 58, weight: 700, fill: blue }),
    createLabel(counter.x + 2, counter.y + 78, canvas.t('watches'), { size: 21, weight: 700, fill: blue }),
  ]
  canvas.add('fan/count', counter, drawCounter(kubelets), count(counter, drawCounter, [2, kubelets], LEAD, FAN_MS))
  const heading = [
    createSymbol('kubelet', grid.x, area.y + 2, 26, purple),
    createLabel(grid.x + 33, area.y + 23, canvas.t('kubelets', { count: kubelets }), {
      size: 21,
      weight: 700,
      fill: purple,
    }),
  ]
  canvas.add('kubelets/count', createBox(grid.x, area.y, grid.w, 30), heading, fadeIn(LEAD + FAN_MS))

  const watcher = watchers[0]!
  const box = createBox(grid.x + 26, y - 36, 144, 72)
  const sentAt = LEAD + FAN_MS + CHANGE
  const halo = fillBox(box, { r: 10, stroke: paper, width: 10 })
  canvas.add(watcher.id, box, [halo, drawWatcher(canvas, watcher, box, true, pod)], popIn(sentAt + TRIP))
  const token = createBox(box.x - 50 - TOKEN.w, y - TOKEN.h / 2, TOKEN.w, TOKEN.h)
  const shapes = [
    drawArrow(
      [
        [token.x + 8, y],
        [box.x - 2, y],
      ],
      blue,
    ),
    drawEventToken(token, pod, watcher.event!),
  ]
  const motion: Motion = slideIn(canvas.isPortrait ? area.x - token.x : -200, 0, sentAt, TRIP)
  canvas.addMessage(canvas.messages[0]!, { ...token, w: box.x - token.x }, { x: API_SERVER.x }, shapes, motion)
}

export function drawWatchStreams(canvas: ChartCanvas, chart: View): void {
  const writes = canvas.messages.filter(({ kind }) => kind === 'writes')
  const isCaching = canvas.messages.some(({ from }) => from === 'etcd')
  const storedAt = writes.length ? WRITE_DONE : undefined
  drawStorageColumns(canvas)
  drawEtcd(canvas, chart, storedAt)
  if (canvas.isPortrait) {
    const area = getStreamArea(canvas)
    const top = API_SERVER.y + PORTRAIT_STORAGE_HEIGHT
    const wall = `M${API_SERVER.x + API_SERVER.w / 2} ${top}v12H4V${area.y + area.h}`
    canvas.add('api/wall', createBox(0, top, canvas.width, area.y + area.h - top), [
      createPath(wall, { stroke: getColour('kube-apiserver'), width: 8, cap: 'butt' }),
    ])
  }
  drawWatchCache(canvas, chart, isCaching ? (storedAt ? storedAt + CHANGE + 100 : LEAD) : undefined)
  if (chart.fanOut) drawFanOut(canvas, chart, chart.fanOut.kubelets)
  else chart.watchers.forEach((watcher, index) => drawRow(canvas, chart, watcher, index))
  if (writes.length) drawWrite(canvas, chart, writes)
  canvas.lines.sort((a, b) => a.turn - b.turn)
}
