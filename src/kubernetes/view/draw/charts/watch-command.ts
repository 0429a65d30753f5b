/** The chart of a custom watch: a kubectl command, its revisions, and the event that each watcher gets. */
import type { CommandWatchChart, CommandWatcher, ObjectEvent } from '../../../scenes/chart-types.ts'
import type { Writer } from '../../../scenes/program-by-writer.ts'
import type { LocalizedFrame, Tween } from '../drawing-pieces.ts'
import type { Localized } from '../localize.ts'
import type { Box, Shape } from '../shapes.ts'
import type { ChartCanvas } from './chart-builder.ts'
import type { CommandWatchLayout } from './watch-command-layout.ts'
import type { WatcherRow } from './watch-layout.ts'
import { createPath, getColour, paper, soft } from '../shapes.ts'
import { centreLabel, createBox, drawComponentBox, HIGHLIGHT } from './chart-builder.ts'
import { CHANGE, fadeIn, LEAD, slideIn, TRIP } from './motion-presets.ts'
import { drawPortraitConnector } from './watch-columns.ts'
import { insetBox, layOutCommandWatch, WATCHER_PADDING } from './watch-command-layout.ts'
import { drawCardText, drawCommandStorage } from './watch-command-storage.ts'
import { animateCopy, getEntrance } from './watch-motion.ts'
import { drawFittedText } from './watch-text.ts'
import { BARRIER, drawBarrier, drawStream, getTokenOutline, TOKEN } from './watch-tokens.ts'

/** In ms from the click: when an event reaches its stream, leaves after a possible flip, and arrives. */
const AT_STREAM = LEAD + 1.5 * TRIP
const SENT = AT_STREAM + 2 * CHANGE
const RECEIVED = SENT + CHANGE

/** How far a token's text box extends into its tip. */
const TIP_OVERLAP = 6
const MORE_LABEL = { left: 1, right: 2, top: 5, h: 22 }
/** How far below the API server the connector turns left. */
const CONNECTOR_DROP = 11

/** A watcher with one of these words in its name has that component's colour. */
const PROGRAMS: readonly [word: string, program: Writer][] = [
  ['kubelet', 'kubelet'],
  ['scheduler', 'kube-scheduler'],
  ['controller', 'kube-controller-manager'],
  ['kube-proxy', 'kube-proxy'],
]

/** An event is highlighted if the selector gave it another type than it has in the cache. */
function drawEvent(box: Box, { type, revision, label }: ObjectEvent, isConverted: boolean): Shape[] {
  const colour = getColour('kube-apiserver')
  const textBox = { ...box, w: box.w - TOKEN.tip + TIP_OVERLAP }

  return [
    createPath(getTokenOutline(box), { fill: isConverted ? HIGHLIGHT.fill : paper, stroke: colour, width: 3 }),
    ...drawCardText(textBox, [type, `rv ${revision}`, label], isConverted ? HIGHLIGHT.text : colour),
  ]
}

/** Moves a token from the cache to its stream's entrance, around a corner so that it crosses no other stream. */
function planTravel({ isPortrait }: ChartCanvas, slot: Box, entrance: Box): Tween[] {
  const offsetX = slot.x - entrance.x
  const offsetY = slot.y - entrance.y
  const corner = isPortrait ? `translate(0px, ${offsetY}px)` : `translate(${offsetX}px, 0px)`
  const cornerTime = (LEAD + AT_STREAM) / 2

  return [
    ['transform', `translate(${offsetX}px, ${offsetY}px)`, corner, LEAD, cornerTime],
    ['transform', corner, 'none', cornerTime, AT_STREAM],
  ]
}

function guessProgram(watcherName: string): Writer {
  return PROGRAMS.find(([word]) => watcherName.toLowerCase().includes(word))?.[1] ?? 'kubectl'
}

function drawWatcher(canvas: ChartCanvas, { name, selectors, event }: Localized<CommandWatcher>, box: Box): void {
  const { shape, colour } = drawComponentBox(guessProgram(name), box, event !== undefined)
  const style = { anchor: 'middle', fill: colour } as const
  const labels = drawFittedText(insetBox(box, WATCHER_PADDING), [
    { text: name, style: { ...style, weight: 750 } },
    ...selectors.map(text => ({ text, style })),
  ])

  canvas.add(`watcher/${name}`, box, [shape, labels], event && fadeIn(RECEIVED))
}

function drawIdleStream(canvas: ChartCanvas, { name, eventCount }: CommandWatcher, { stream }: WatcherRow): void {
  const isFiltered = eventCount === 0
  const content = isFiltered
    ? [drawBarrier(stream), centreLabel(stream, canvas.t('no-match'), { weight: 700 })]
    : centreLabel(stream, 'watch', { fill: soft })

  canvas.add(`stream/${name}`, stream, [drawStream(stream), content], isFiltered && fadeIn(AT_STREAM))
}

/** "+2" behind a token, for the events that aren't drawn. */
function drawMoreLabel(
  canvas: ChartCanvas,
  { name, eventCount = 0 }: CommandWatcher,
  { stream, token }: WatcherRow,
): void {
  if (eventCount <= 1) return

  const { left, right, top, h } = MORE_LABEL
  const box = createBox(stream.x + left, stream.y + top, token.x - stream.x - left - right, h)
  const style = { anchor: 'middle', weight: 700, fill: getColour('kube-apiserver') } as const
  canvas.add(`more/${name}`, box, drawFittedText(box, [{ text: `+${eventCount - 1}`, style }]), fadeIn(RECEIVED))
}

/** A watcher's stream, with its event on the way from the watch cache. */
function drawDelivery(
  canvas: ChartCanvas,
  { revisions, watchers }: Localized<CommandWatchChart>,
  { rows, slots }: CommandWatchLayout,
  watcherIndex: number,
): void {
  const watcher = watchers[watcherIndex]!
  const row = rows[watcherIndex]!
  const { name, event } = watcher
  if (!event) return drawIdleStream(canvas, watcher, row)

  const slotIndex = revisions.findIndex(({ revision }) => revision === event.revision)
  const cached = revisions[slotIndex]!
  const isConverted = event.type !== cached.type

  const { stream, token } = row
  const entrance = getEntrance(row)
  const overlays = animateCopy(entrance, {
    cached: drawEvent(entrance, cached, false),
    converted: isConverted ? drawEvent(entrance, event, true) : undefined,
    travel: planTravel(canvas, slots[slotIndex]!.cached, entrance),
    sentAt: SENT,
  })
  canvas.add(`stream/${name}`, stream, drawStream(stream, 'kube-apiserver'), { ...fadeIn(LEAD + CHANGE), overlays })

  const message = canvas.messages.find(({ to }) => to === `watcher/${name}`)!
  const motion = slideIn(entrance.x - token.x, 0, SENT)
  canvas.addMessage(message, token, { x: stream.x }, drawEvent(token, event, isConverted), motion)

  drawMoreLabel(canvas, watcher, row)
}

export function drawCommandWatch(
  canvas: ChartCanvas,
  chart: Localized<CommandWatchChart>,
  frames: readonly LocalizedFrame[],
): void {
  const charts = frames.flatMap(frame => (frame.chart?.type === 'command-watch' ? [frame.chart] : []))
  const layout = layOutCommandWatch(canvas, charts)

  drawCommandStorage(canvas, chart, layout)
  if (canvas.isPortrait) {
    const { stream } = layout.rows.at(-1)!
    const bottom = stream.y + stream.h + BARRIER.overhang
    drawPortraitConnector(canvas, layout.apiServer, { drop: CONNECTOR_DROP, bottom })
  }

  for (const [index, watcher] of chart.watchers.entries()) {
    drawDelivery(canvas, chart, layout, index)
    drawWatcher(canvas, watcher, layout.rows[index]!.watcher)
  }
}
