/** The chart of a custom watch: a kubectl command, its revisions, and the events that each watcher gets. */
import type { CommandWatchChart, CommandWatcher, EventGroup } from '../../../../scenes/command-watch-types.ts'
import type { LocalizedFrame, Tween } from '../../drawing-pieces.ts'
import type { Localized } from '../../localize.ts'
import type { Box, Shape } from '../../shapes.ts'
import type { ChartCanvas } from '../chart-builder.ts'
import type { CardSlot } from './command-layout.ts'
import type { WatcherRow } from './layout.ts'
import { createPath, edge, getColour, paper, soft } from '../../shapes.ts'
import { centreLabel, drawComponentBox, HIGHLIGHT } from '../chart-builder.ts'
import { CHANGE, fadeIn, LEAD, slideIn, TRIP } from '../motion-presets.ts'
import { drawPortraitConnector } from './columns.ts'
import { describeEvents, drawCardText } from './command-events.ts'
import { insetBox, layOutCommandWatch, WATCHER_PADDING } from './command-layout.ts'
import { guessProgram } from './command-request.ts'
import { CACHED, drawCommandStorage, REQUESTED } from './command-storage.ts'
import { animateCopy, getEntrance } from './motion.ts'
import { drawFittedText } from './text.ts'
import { BARRIER, drawBarrier, drawStream, getTokenOutline, TOKEN } from './tokens.ts'

type LocalizedWatcher = Localized<CommandWatcher>

/** In ms from the click: when events leave the cache, reach their stream, leave it after a possible flip, and arrive. */
type DeliveryTimes = Record<'start' | 'atStream' | 'sent' | 'received', number>

/** How far a token's text box extends into its tip. */
const TIP_OVERLAP = 6
/** How far below the API server the connector turns left. */
const CONNECTOR_DROP = 11

/** Events leave the cache once the step's write or request has reached it. */
function planDelivery({ messages }: ChartCanvas, { watchers }: Localized<CommandWatchChart>): DeliveryTimes {
  let start = LEAD
  if (messages.some(({ to }) => to === 'api')) start = REQUESTED
  if (messages.some(({ to }) => to === 'etcd')) start = CACHED + CHANGE

  const atStream = start + TRIP
  const sent = watchers.some(({ events }) => events?.isConverted) ? atStream + 2 * CHANGE : atStream
  return { start, atStream, sent, received: sent + CHANGE }
}

/** Events are highlighted if the selector gave them another type than they have in the cache. */
function drawEvents(box: Box, events: Localized<EventGroup>, isConverted: boolean): Shape[] {
  const colour = getColour('kube-apiserver')
  const textBox = { ...box, w: box.w - TOKEN.tip + TIP_OVERLAP }

  return [
    createPath(getTokenOutline(box), { fill: isConverted ? HIGHLIGHT.fill : paper, stroke: colour, width: 3 }),
    ...drawCardText(textBox, describeEvents(events), isConverted ? HIGHLIGHT.text : colour),
  ]
}

/** Moves a token from the cache to its stream's entrance, around a corner so that it crosses no other stream. */
function planTravel(
  { isPortrait }: ChartCanvas,
  slot: Box,
  entrance: Box,
  { start, atStream }: DeliveryTimes,
): Tween[] {
  const offsetX = slot.x - entrance.x
  const offsetY = slot.y - entrance.y
  const corner = isPortrait ? `translate(0px, ${offsetY}px)` : `translate(${offsetX}px, 0px)`
  const cornerTime = (start + atStream) / 2

  return [
    ['transform', `translate(${offsetX}px, ${offsetY}px)`, corner, start, cornerTime],
    ['transform', corner, 'none', cornerTime, atStream],
  ]
}

function drawWatcher(
  canvas: ChartCanvas,
  { name, selectors, events }: LocalizedWatcher,
  box: Box,
  times: DeliveryTimes,
): void {
  const { shape, colour } = drawComponentBox(guessProgram(name), box, events !== undefined)
  const style = { anchor: 'middle', fill: colour } as const
  const labels = drawFittedText(insetBox(box, WATCHER_PADDING), [
    { text: name, style: { ...style, weight: 750 } },
    ...selectors.map(text => ({ text, style })),
  ])

  canvas.add(`watcher/${name}`, box, [shape, labels], fadeIn(events ? times.received : 0))
}

/** A closed connection: only the outline of its stream. */
function drawClosedStream({ x, y, w, h }: Box): Shape {
  return createPath(`M${x} ${y}h${w}m0 ${h}h${-w}`, { stroke: edge, width: 1.5, dash: '6 6', cap: 'butt' })
}

function drawIdleStream(
  canvas: ChartCanvas,
  { name, missReason }: LocalizedWatcher,
  stream: Box,
  times: DeliveryTimes,
): void {
  const id = `stream/${name}`
  if (!missReason)
    return canvas.add(id, stream, [drawStream(stream), centreLabel(stream, 'watch', { fill: soft })], fadeIn(0))

  const label = centreLabel(stream, canvas.t(missReason), { weight: 700, size: 18 })
  if (missReason === 'offline') return canvas.add(id, stream, [drawClosedStream(stream), label], fadeIn(0))

  canvas.add(id, stream, [drawStream(stream), drawBarrier(stream), label], fadeIn(times.atStream))
}

/** A watcher's stream, with its events on their way from the watch cache. */
function drawDelivery(
  canvas: ChartCanvas,
  watcher: LocalizedWatcher,
  row: WatcherRow,
  slots: readonly CardSlot[],
  times: DeliveryTimes,
): void {
  const { name, events } = watcher
  const { stream, token } = row
  if (!events) return drawIdleStream(canvas, watcher, stream, times)

  // Replayed events may be older than the first card.
  const slot = slots.find(({ group }) => group.lastRevision >= events.firstRevision)!
  // Only a MODIFIED can change its type.
  const count = events.counts.reduce((total, item) => total + item.count, 0)
  const cached = events.isConverted ? { ...events, counts: [{ type: 'MODIFIED', count }] } : events

  const entrance = getEntrance(row)
  const overlays = animateCopy(entrance, {
    cached: drawEvents(entrance, cached, false),
    converted: events.isConverted ? drawEvents(entrance, events, true) : undefined,
    travel: planTravel(canvas, slot.cached, entrance, times),
    leavesAt: times.start,
    sentAt: times.sent,
  })
  canvas.add(`stream/${name}`, stream, drawStream(stream, 'kube-apiserver'), { ...fadeIn(times.start), overlays })

  const message = canvas.messages.find(({ to }) => to === `watcher/${name}`)!
  const motion = slideIn(entrance.x - token.x, 0, times.sent)
  canvas.addMessage(message, token, { x: stream.x }, drawEvents(token, events, events.isConverted), motion)
}

export function drawCommandWatch(
  canvas: ChartCanvas,
  chart: Localized<CommandWatchChart>,
  frames: readonly LocalizedFrame[],
): void {
  const charts = frames.flatMap(frame => (frame.chart?.type === 'command-watch' ? [frame.chart] : []))
  const layout = layOutCommandWatch(canvas, chart, charts)
  const times = planDelivery(canvas, chart)

  drawCommandStorage(canvas, chart, layout)
  if (canvas.isPortrait) {
    const { stream } = layout.rows.at(-1)!
    const bottom = stream.y + stream.h + BARRIER.overhang
    drawPortraitConnector(canvas, layout.apiServer, { drop: CONNECTOR_DROP, bottom })
  }

  for (const [index, watcher] of chart.watchers.entries()) {
    const row = layout.rows[index]!
    drawDelivery(canvas, watcher, row, layout.slots, times)
    drawWatcher(canvas, watcher, row.watcher, times)
  }
}
