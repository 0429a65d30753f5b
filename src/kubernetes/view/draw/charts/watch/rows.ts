/** The right half of the talk's watch chart: each watcher with its stream, its selector and the event that it gets. */
import type { PodEvent, PodWatcher, WatchChart } from '../../../../scenes/chart-types.ts'
import type { Motion, Tween } from '../../drawing-pieces.ts'
import type { Localized } from '../../localize.ts'
import type { TimedMessage } from '../../message-order.ts'
import type { Box, Shape } from '../../shapes.ts'
import type { ChartCanvas } from '../chart-builder.ts'
import type { WatcherRow } from './layout.ts'
import { createSymbol, getActorId, getColour, ink, soft, splitInTwoLines } from '../../shapes.ts'
import {
  createBox,
  createLabel,
  drawComponentBox,
  drawPodHexagon,
  drawStackedName,
  fillBox,
  HIGHLIGHT,
  measureLabel,
} from '../chart-builder.ts'
import { CHANGE, fadeIn, LEAD, slideIn, TRIP } from '../motion-presets.ts'
import { API_SERVER, getCacheSlot, layOutRow } from './layout.ts'
import { animateCopy, getEntrance, OVERLAP, PAUSE } from './motion.ts'
import { drawBarrier, drawEventToken, drawStream } from './tokens.ts'

interface Row extends Localized<PodWatcher> {
  boxes: WatcherRow
  /** The message that delivers its event in this step. */
  message: TimedMessage | undefined
}

/** In ms from the click: when an event's copies reach the streams. */
const AT_STREAM = LEAD + TRIP
/** In ms. A later turn waits, so that its selector can be highlighted before its event leaves. */
const TURN_DELAY = TRIP + 700
const HIGHLIGHT_LEAD = 800

const SYMBOL = { left: 12, size: 28, textIndent: 50 }
const SMALL_SYMBOL = { left: 7, size: 22, textIndent: 33 }
const POD = { centreX: 26, radius: 21 }
/** The first baseline is relative to the middle of the box. */
const NAME = { baseline: -4, lineHeight: 24, paddingRight: 4 }
/** A selector is above its stream, and rises to make room for a token. */
const SELECTOR = { top: -31, rise: 10, h: 26, margin: 4, indent: 6, baseline: 20 }
const STREAM_LABEL = { baseline: 23, paddingLeft: 16, paddingRight: 12, reservedWidth: 92 }
/** Any higher, and a token would cover the API server's name. */
const MIN_EXIT_Y = 78

function getDepartureTime({ turn }: TimedMessage): number {
  return AT_STREAM + PAUSE + (turn - 1) * TURN_DELAY
}

/** A watcher's box. A `pod` replaces its symbol. */
export function drawWatcher(
  canvas: ChartCanvas,
  { id, program }: Localized<PodWatcher>,
  box: Box,
  { isActive, pod }: { isActive: boolean; pod: string | undefined },
): Shape[] {
  const { shape, colour } = drawComponentBox(program, box, isActive)
  if (program === 'kube-scheduler') return [shape, ...drawStackedName(program, box, colour)]

  const lines = program === 'kubelet' ? [program, id] : splitInTwoLines(canvas.t(program))
  const innerWidth = box.w - NAME.paddingRight
  const isLong = lines.some(text => measureLabel(text, { size: 20, weight: 700 }) > innerWidth - SYMBOL.textIndent)
  const { left, size, textIndent } = isLong && !pod ? SMALL_SYMBOL : SYMBOL

  const middle = box.y + box.h / 2
  const icon = pod
    ? drawPodHexagon(box.x + POD.centreX, middle, POD.radius, pod, colour, getColour(program))
    : [createSymbol(getActorId(program), box.x + left, middle - size / 2, size, colour)]

  const labels = lines.map((text, index) => {
    const isNodeName = program === 'kubelet' && index > 0
    const style = { size: 21, weight: isNodeName ? 500 : 700, fill: colour, maxWidth: innerWidth - textIndent }
    return createLabel(box.x + textIndent, middle + NAME.baseline + index * NAME.lineHeight, text, style)
  })

  return [shape, ...icon, ...labels]
}

/**
 * Moves a token from the cache to its stream's entrance. It changes rows inside the API server, so that it never
 * enters another watcher's stream. On a phone, the streams are below the API server.
 */
function planTravel({ isPortrait }: ChartCanvas, slot: Box, entrance: Box): Tween[] {
  const exitY = isPortrait ? slot.y : Math.max(entrance.y, MIN_EXIT_Y)
  const waypoints = [slot, { x: slot.x, y: exitY }, { x: entrance.x, y: exitY }, entrance]
  const stops = [...new Set(waypoints.map(({ x, y }) => `translate(${x - entrance.x}px, ${y - entrance.y}px)`))]

  const legDuration = TRIP / (stops.length - 1)
  return stops.slice(1).map((destination, leg): Tween => {
    const start = LEAD + leg * legDuration
    return ['transform', stops[leg]!, destination, start, start + legDuration]
  })
}

/** A copy of the latest cached event arrives, and the stream takes its colour. */
function animateStream(
  canvas: ChartCanvas,
  { cache, pod }: Localized<WatchChart>,
  { boxes, event, message }: Row,
): Motion {
  if (!message) return { overlays: [] }

  const sentAt = getDepartureTime(message)
  if (!event) return { ...fadeIn(sentAt - CHANGE), overlays: [] }

  const entrance = getEntrance(boxes)
  const cached = cache.at(-1)!
  const overlays = animateCopy(entrance, {
    cached: drawEventToken(entrance, pod, cached),
    converted: event.type === cached.type ? undefined : drawEventToken(entrance, pod, event),
    travel: planTravel(canvas, getCacheSlot(canvas, cache.length - 1), entrance),
    sentAt,
  })

  return { ...fadeIn(sentAt - CHANGE), overlays }
}

function drawLabelledStream(stream: Box, event?: PodEvent): Shape[] {
  const style = event ? { weight: 700, fill: getColour('kube-apiserver') } : { fill: soft }
  const label = createLabel(stream.x + STREAM_LABEL.paddingLeft, stream.y + STREAM_LABEL.baseline, 'watch', style)
  return [...drawStream(stream, event && 'kube-apiserver'), label]
}

function drawSelector(canvas: ChartCanvas, { id, program, selector, boxes, message }: Row): void {
  const { stream } = boxes
  const { top, rise, h, margin, indent, baseline } = SELECTOR
  const box = createBox(stream.x + margin, stream.y + top - (message ? rise : 0), stream.w - 2 * margin, h)

  // Only a kubelet's selector is literal, and starts to match when the pod is bound.
  const isKubelet = program === 'kubelet'
  const style = { mono: isKubelet, maxWidth: box.w - 2 * margin }
  const drawText = (fill: string) => createLabel(box.x + indent, box.y + baseline, selector, { ...style, fill })

  if (!message) {
    canvas.add(`selector/${id}`, box, [drawText(soft)])
  } else if (isKubelet) {
    const highlighted = [fillBox(box, { r: 5, fill: HIGHLIGHT.fill }), drawText(HIGHLIGHT.text)]
    canvas.add(`selector/${id}`, box, highlighted, slideIn(0, rise, getDepartureTime(message) - HIGHLIGHT_LEAD))
  } else {
    canvas.add(`selector/${id}`, box, [drawText(ink)], slideIn(0, rise, LEAD + CHANGE))
  }
}

function drawNoMatch(canvas: ChartCanvas, { id, boxes: { stream } }: Row): void {
  const { baseline, paddingRight, reservedWidth } = STREAM_LABEL
  const style = { anchor: 'end', weight: 700, maxWidth: stream.w - reservedWidth } as const
  const label = createLabel(stream.x + stream.w - paddingRight, stream.y + baseline, canvas.t('no-match'), style)

  canvas.add(`shutter/${id}`, stream, [drawBarrier(stream), label], fadeIn(AT_STREAM - OVERLAP))
}

function drawDelivery(canvas: ChartCanvas, pod: string, { boxes, event, message }: Row): void {
  if (!message || !event) return

  const { token } = boxes
  const motion = slideIn(getEntrance(boxes).x - token.x, 0, getDepartureTime(message), TRIP)
  canvas.addMessage(message, token, { x: API_SERVER.x }, drawEventToken(token, pod, event), motion)
}

function drawRow(canvas: ChartCanvas, chart: Localized<WatchChart>, row: Row): void {
  const { id, program, event, boxes, message } = row
  const isWriting = canvas.messages.some(({ from }) => from === id)
  const isDeliveryStep = chart.watchers.some(watcher => watcher.event)

  const streamMotion = isDeliveryStep && animateStream(canvas, chart, row)
  canvas.add(`stream/${id}`, boxes.stream, drawLabelledStream(boxes.stream, event), streamMotion)
  // A write's arrow takes the selector's place.
  if (!isWriting) drawSelector(canvas, row)
  if (isDeliveryStep && !event) drawNoMatch(canvas, row)

  const isActive = isWriting || event !== undefined
  const pod = event && program === 'kubelet' ? chart.pod : undefined
  const shapes = drawWatcher(canvas, row, boxes.watcher, { isActive, pod })
  canvas.add(id, boxes.watcher, shapes, message && fadeIn(getDepartureTime(message) + TRIP))

  drawDelivery(canvas, chart.pod, row)
}

export function drawWatcherRows(canvas: ChartCanvas, chart: Localized<WatchChart>): void {
  for (const [index, watcher] of chart.watchers.entries()) {
    const message = canvas.messages.find(({ to }) => to === watcher.id)
    drawRow(canvas, chart, { ...watcher, boxes: layOutRow(canvas, index), message })
  }
}
