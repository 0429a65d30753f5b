/** The right half of the watch chart: each watcher with its stream, its selector and the events that it gets. */
import type { Box, Motion, Shape, TimedMessage, Tween } from '#scenes/shapes'
import type { WatchContext } from './context.ts'
import type { WatcherRow } from './layout.ts'
import type { Watcher } from './read-chart.ts'
import { CHANGE, createLabel, fadeIn, fillBox, HIGHLIGHT, slideIn, TRIP } from '#scenes/charts'
import { getColour, ink, soft } from '#scenes/shapes'
import { drawClient } from './clients.ts'
import { HEADER_HEIGHT } from './columns.ts'
import { insetBox, SELECTOR_PADDING } from './layout.ts'
import { animateCopy, getEntrance, OVERLAP } from './motion.ts'
import { drawFittedText, findFitting } from './text.ts'
import { drawBarrier, drawEventToken, drawStream } from './tokens.ts'

interface Row extends Watcher {
  boxes: WatcherRow
  /** The message that delivers its events in this step. */
  message: TimedMessage | undefined
  /** When that leaves the stream's entrance. */
  sentAt: number
}

/** In ms: how long a selector is highlighted before the event that it converts leaves. */
const HIGHLIGHT_LEAD = 800
/** Between an idle selector and its stream. */
const SELECTOR_GAP = 4
const STREAM_LABEL = { baseline: 7, paddingLeft: 16, paddingRight: 12, reservedWidth: 92, gap: 4 }
/** Any higher, and a token would cover the API server's name. */
const MIN_EXIT_TOP = HEADER_HEIGHT + 3

/**
 * Moves a token from the cache to its stream's entrance. It changes rows inside the API server, so that it never
 * enters another watcher's stream. On a phone, the streams are below the API server.
 */
function planTravel({ canvas, step, layout, times }: WatchContext, entrance: Box): Tween[] {
  const slot = layout.cacheSlots[step.cached.length > 1 ? 1 : 0]!
  const exitY = canvas.isPortrait ? slot.y : Math.max(entrance.y, layout.apiServer.y + MIN_EXIT_TOP)
  const waypoints = [slot, { x: slot.x, y: exitY }, { x: entrance.x, y: exitY }, entrance]
  const stops = [...new Set(waypoints.map(({ x, y }) => `translate(${x - entrance.x}px, ${y - entrance.y}px)`))]

  const getTime = (stop: number) => times.dispatched + (stop * TRIP) / (stops.length - 1)
  return stops
    .slice(1)
    .map((destination, leg) => ['transform', stops[leg]!, destination, getTime(leg), getTime(leg + 1)])
}

/** A copy of the cached events arrives, and the stream takes its colour. */
function animateStream(context: WatchContext, { boxes, events, isConverted, sentAt }: Row): Motion {
  const entrance = getEntrance(boxes)
  // Only a MODIFIED can change its type.
  const count = events!.counts.reduce((total, item) => total + item.count, 0)
  const cached = isConverted ? { ...events!, counts: [{ type: 'MODIFIED', count }] } : events!

  const overlays = animateCopy(entrance, {
    cached: drawEventToken(entrance, cached),
    converted: isConverted ? drawEventToken(entrance, events!) : undefined,
    travel: planTravel(context, entrance),
    leavesAt: context.times.dispatched,
    sentAt,
  })
  return { ...fadeIn(sentAt - CHANGE), overlays }
}

const getLabelBaseline = ({ y, h }: Box) => y + h / 2 + STREAM_LABEL.baseline

/** The label counts the events that the token leaves out. */
function drawOpenStream({ boxes: { stream, token }, events }: Row): Shape[] {
  const { paddingLeft, gap } = STREAM_LABEL
  const text = events?.otherCount ? `+${events.otherCount}` : 'watch'
  const style = events ? { weight: 700, fill: getColour('kube-apiserver') } : { fill: soft }

  const room = token.x - stream.x - paddingLeft - gap
  const isCovered = events && !findFitting([text], room, style)
  const label = createLabel(stream.x + paddingLeft, getLabelBaseline(stream), text, {
    ...style,
    maxWidth: events && room,
  })
  return [...drawStream(stream, events && 'kube-apiserver'), ...(isCovered ? [] : [label])]
}

/** It is just above its stream, and rises to make room for a token. It is highlighted if it converts the event. */
function drawSelector(
  { canvas, times }: WatchContext,
  { partId, selector, boxes, events, isConverted, sentAt }: Row,
): void {
  const rise = boxes.stream.y - SELECTOR_GAP - (boxes.selector.y + boxes.selector.h)
  const box = events ? boxes.selector : { ...boxes.selector, y: boxes.selector.y + rise }
  const textBox = insetBox(box, SELECTOR_PADDING)

  // A description, such as "all pods", isn't code.
  const mono = selector.includes('=') && findFitting([selector], textBox.w, { mono: true }) !== undefined
  const drawText = (fill: string) => drawFittedText(textBox, [{ text: selector, style: { mono, fill } }])

  const id = `selector/${partId}`
  if (!events) return canvas.add(id, box, drawText(soft))
  if (!isConverted) return canvas.add(id, box, drawText(ink), slideIn(0, rise, times.dispatched + CHANGE))

  const highlighted = [fillBox(box, { r: 5, fill: HIGHLIGHT.fill }), drawText(HIGHLIGHT.text)]
  canvas.add(id, box, highlighted, slideIn(0, rise, sentAt - HIGHLIGHT_LEAD))
}

function drawShutter({ canvas, times }: WatchContext, { partId, boxes: { stream } }: Row, reason: string): void {
  const { paddingRight, reservedWidth } = STREAM_LABEL
  const style = { anchor: 'end', weight: 700, maxWidth: stream.w - reservedWidth } as const
  const label = createLabel(stream.x + stream.w - paddingRight, getLabelBaseline(stream), canvas.t(reason), style)

  canvas.add(`shutter/${partId}`, stream, [drawBarrier(stream), label], fadeIn(times.atStream - OVERLAP))
}

function drawRow(context: WatchContext, row: Row): void {
  const { canvas } = context
  const { id, partId, events, missReason, request, pod, boxes, message, sentAt } = row
  const { stream, token } = boxes

  canvas.add(`stream/${partId}`, stream, drawOpenStream(row), events && animateStream(context, row))
  // A request's arrow takes the selector's place.
  if (request === undefined) drawSelector(context, row)
  if (missReason) drawShutter(context, row, missReason)

  const isActive = request !== undefined || events !== undefined
  const arrival = events && request === undefined && fadeIn(sentAt + TRIP)
  canvas.add(id, boxes.watcher, drawClient(canvas, row, boxes.watcher, { isActive, pod }), arrival)
  if (!message || !events) return

  const motion = slideIn(getEntrance(boxes).x - token.x, 0, sentAt, TRIP)
  canvas.addMessage(message, token, { x: stream.x }, drawEventToken(token, events), motion)
}

export function drawWatcherRows(context: WatchContext): void {
  const { canvas, step, layout, times } = context

  for (const [index, watcher] of step.watchers.entries()) {
    const message = canvas.messages.find(({ to }) => to === watcher.id)
    drawRow(context, { ...watcher, boxes: layout.rows[index]!, message, sentAt: times.getDeparture(message) })
  }
}
