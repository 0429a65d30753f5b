/** The right half of the watch chart: each watcher with its stream, its selector and the event that it gets. */
import type { Box, Motion, Shape, TimedMessage } from '#scenes/shapes'
import type { WatchContext } from './context.ts'
import type { WatcherRow } from './layout.ts'
import type { Watcher } from './read-chart.ts'
import { CHANGE, createLabel, createOverlay, fadeIn, fillBox, HIGHLIGHT, slideIn, TRIP, wipe } from '#scenes/charts'
import { getColour, ink, soft } from '#scenes/shapes'
import { drawClient } from './clients.ts'
import { insetBox, SELECTOR_PADDING } from './layout.ts'
import { animateConversion, getEntrance, OVERLAP } from './motion.ts'
import { drawFittedText, fitsLine } from './text.ts'
import { drawBarrier, drawChevrons, drawEventToken, drawStream } from './tokens.ts'

interface Row extends Watcher {
  boxes: WatcherRow
  /** The message that delivers its event in this step. */
  message: TimedMessage | undefined
  /** When that leaves the stream's entrance. */
  sentAt: number
}

/** In ms: how long a selector is highlighted before the event that it converts leaves. */
const HIGHLIGHT_LEAD = 1000
/** Between an idle selector and its stream. */
const SELECTOR_GAP = 4
const STREAM_LABEL = { baseline: 7, paddingLeft: 16, gap: 4 }
const CHEVRON_PITCH = 22

/** A request opens the stream, and a matching selector opens its gate. */
function animateStream({ step, times }: WatchContext, { boxes, event, isConverted, sentAt }: Row): Motion | undefined {
  if (!event) return step.closeUp && wipe('right', times.requested)
  if (!isConverted) return fadeIn(times.dispatched)

  const entrance = getEntrance(boxes)
  // Only a MODIFIED can change its type.
  const cached = drawEventToken(entrance, { ...event, type: 'MODIFIED' })
  const overlays = animateConversion(entrance, cached, drawEventToken(entrance, event), sentAt)

  return { ...fadeIn(sentAt - HIGHLIGHT_LEAD), overlays }
}

const getLabelBaseline = ({ y, h }: Box) => y + h / 2 + STREAM_LABEL.baseline

function drawOpenStream({ step }: WatchContext, { boxes: { stream, token }, event }: Row): Shape[] {
  const { paddingLeft, gap } = STREAM_LABEL
  const colour = getColour('kube-apiserver')
  const text = 'watch'
  const style = { weight: 700, fill: colour }

  const room = token.x - stream.x - paddingLeft - gap
  const isCovered = event && !fitsLine(text, room, style)
  const label = createLabel(stream.x + paddingLeft, getLabelBaseline(stream), text, {
    ...style,
    maxWidth: event && room,
  })

  return [
    ...drawStream(stream, 'kube-apiserver'),
    ...(isCovered ? [] : [label]),
    ...(event || !step.closeUp ? [] : [drawChevrons(token, CHEVRON_PITCH, colour)]),
  ]
}

function drawShutGate({ canvas }: WatchContext, stream: Box, node: string): Shape[] {
  const left = stream.x + STREAM_LABEL.paddingLeft + STREAM_LABEL.gap
  const style = { weight: 600, fill: soft, maxWidth: stream.x + stream.w - left }
  const label = createLabel(left, getLabelBaseline(stream), canvas.t('only-pods-of', { node }), style)

  return [...drawStream(stream), drawBarrier(stream), label]
}

/** It is just above its stream, and rises to make room for a token. It is highlighted if it converts the event. */
function drawSelector({ canvas, times }: WatchContext, { id, selector, boxes, isConverted, sentAt }: Row): void {
  if (selector === undefined) return

  const rise = boxes.stream.y - SELECTOR_GAP - (boxes.selector.y + boxes.selector.h)
  const box = boxes.selector
  const textBox = insetBox(box, SELECTOR_PADDING)

  // A description, such as "all pods", isn't code.
  const mono = selector.includes('=') && fitsLine(selector, textBox.w, { mono: true })
  const drawText = (fill: string) => drawFittedText(textBox, [{ text: selector, style: { mono, fill } }])

  const partId = `selector/${id}`
  if (!isConverted) return canvas.add(partId, box, drawText(ink), slideIn(0, rise, times.dispatched))

  const highlighted = [fillBox(insetBox(box, { x: 0, y: 2 }), { r: 5, fill: HIGHLIGHT.fill }), drawText(HIGHLIGHT.text)]
  canvas.add(partId, box, highlighted, slideIn(0, rise, sentAt - HIGHLIGHT_LEAD))
}

function drawWatcher(context: WatchContext, row: Row): void {
  const { canvas } = context
  const { id, event, request, node, boxes, message, sentAt } = row

  // If a gate opens, that is the step's news, and the other receivers stay in the background.
  const isMinor = !node && context.step.watchers.some(other => other.node && other.event)
  const isActive = request !== undefined || (event !== undefined && !isMinor)
  const client = drawClient(canvas, row, boxes.watcher, { isActive })
  const arrival = isActive && request === undefined && fadeIn(sentAt + TRIP)

  // A watcher that the close-up left out has to appear before its event.
  const waiting = drawClient(canvas, row, boxes.watcher, { isActive: false })
  const overlays =
    context.followsCloseUp && message
      ? [createOverlay(boxes.watcher, waiting, [CHANGE, sentAt + TRIP + OVERLAP])]
      : undefined
  canvas.add(id, boxes.watcher, client, arrival && { ...arrival, overlays })
}

function drawRow(context: WatchContext, row: Row): void {
  const { canvas } = context
  const { id, event, request, node, boxes, message, sentAt } = row
  const { stream, token } = boxes

  const shapes = node && !event ? drawShutGate(context, stream, node) : drawOpenStream(context, row)
  canvas.add(`stream/${id}`, stream, shapes, animateStream(context, row))
  // A request's arrow takes the selector's place.
  if (request === undefined) drawSelector(context, row)

  drawWatcher(context, row)

  if (!event) return
  if (!message) return canvas.add(`token/${id}`, token, drawEventToken(token, event), {})

  const motion = slideIn(getEntrance(boxes).x - token.x, 0, sentAt, TRIP)
  canvas.addMessage(message, token, { x: stream.x }, drawEventToken(token, event), motion)
}

export function drawWatcherRows(context: WatchContext): void {
  const { canvas, step, layout, times } = context

  for (const [index, watcher] of step.watchers.entries()) {
    if (step.closeUp && step.closeUp.watcher !== watcher.id) continue

    const message = canvas.messages.find(({ to }) => to === watcher.id)
    drawRow(context, { ...watcher, boxes: layout.rows[index]!, message, sentAt: times.getDeparture(message) })
  }
}
