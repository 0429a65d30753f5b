/** The chart of a teacher's watch: a kubectl command, its revisions, and the event that each watcher gets. */
import type { CommandWatchChart, CommandWatcher, ObjectEvent } from '../../../scenes/chart-types.ts'
import type { Writer } from '../../../scenes/program-by-writer.ts'
import type { LocalizedFrame, RenderedPart, Tween } from '../drawing-pieces.ts'
import type { Localized } from '../localize.ts'
import type { Box, Shape } from '../shapes.ts'
import type { ChartCanvas } from './chart-builder.ts'
import type { CommandWatchLayout, WatcherRow } from './watch-command-layout.ts'
import { createPath, getColour, ink, paper, soft } from '../shapes.ts'
import { centreLabel, createBox, drawComponentBox, fillBox, HIGHLIGHT } from './chart-builder.ts'
import { CHANGE, createOverlay, fadeIn, LEAD, slideIn, TRIP } from './motion-presets.ts'
import { layOutCommandWatch } from './watch-command-layout.ts'
import { drawCardText, drawCommandStorage } from './watch-command-storage.ts'
import { drawFittedText } from './watch-text.ts'
import { drawStream, getTokenOutline, TOKEN } from './watch-tokens.ts'

type View = Localized<CommandWatchChart>

/** When an event is at the start of its stream, when a selector changes its type, when it leaves and arrives. */
const AT_STREAM = LEAD + 1.5 * TRIP
const CONVERTED = AT_STREAM + CHANGE
const SENT = CONVERTED + CHANGE
const RECEIVED = SENT + CHANGE

/** A watcher with one of these words in its name has that component's colour. */
const PROGRAMS: readonly [word: string, program: Writer][] = [
  ['kubelet', 'kubelet'],
  ['scheduler', 'kube-scheduler'],
  ['controller', 'kube-controller-manager'],
  ['kube-proxy', 'kube-proxy'],
]

/** An event is highlighted if the selector gave it another type than it has in the cache. */
function drawEvent(box: Box, { type, revision, label }: ObjectEvent, isConverted: boolean): Shape[] {
  const hue = getColour('kube-apiserver')
  const textBox = { ...box, w: box.w - TOKEN.tip + 6 }
  return [
    createPath(getTokenOutline(box), { fill: isConverted ? HIGHLIGHT.fill : paper, stroke: hue, width: 3 }),
    ...drawCardText(textBox, [type, `rv ${revision}`, label], isConverted ? HIGHLIGHT.text : hue),
  ]
}

/** A copy of the cached event changes rows inside the API server, enters the stream, and flips if its type changes. */
function createCopies(
  cached: ObjectEvent,
  event: ObjectEvent,
  slot: Box,
  start: Box,
  isPortrait: boolean,
): RenderedPart[] {
  const x = slot.x - start.x
  const y = slot.y - start.y
  const corner = isPortrait ? `translate(0px, ${y}px)` : `translate(${x}px, 0px)`
  const cornerTime = (LEAD + AT_STREAM) / 2
  const travel: Tween[] = [
    ['transform', `translate(${x}px, ${y}px)`, corner, LEAD, cornerTime],
    ['transform', corner, 'none', cornerTime, AT_STREAM],
  ]
  const copy = drawEvent(start, cached, false)
  if (cached.type === event.type) return [createOverlay(start, copy, [LEAD, SENT + 100], travel)]

  const fold: Tween = ['transform', 'none', 'scaleY(0)', CONVERTED - 150, CONVERTED]
  const unfold: Tween = ['transform', 'scaleY(0)', 'none', CONVERTED, CONVERTED + 150]
  return [
    createOverlay(start, copy, [LEAD, CONVERTED], [...travel, fold]),
    createOverlay(start, drawEvent(start, event, true), [CONVERTED, SENT + 100], [unfold]),
  ]
}

function drawWatcher(canvas: ChartCanvas, { name, selectors, event }: Localized<CommandWatcher>, box: Box): void {
  const program = PROGRAMS.find(([word]) => name.toLowerCase().includes(word))?.[1] ?? 'kubectl'
  const { shape, colour } = drawComponentBox(program, box, event !== undefined)
  const style = { anchor: 'middle', fill: colour } as const
  const labels = drawFittedText(createBox(box.x + 6, box.y + 2, box.w - 12, box.h - 4), [
    { text: name, style: { ...style, weight: 750 } },
    ...selectors.map(text => ({ text, style })),
  ])
  canvas.add(`watcher/${name}`, box, [shape, labels], event && fadeIn(RECEIVED))
}

function drawIdleStream(canvas: ChartCanvas, { name, eventCount }: CommandWatcher, { stream }: WatcherRow): void {
  const isFiltered = eventCount === 0
  const shutter = fillBox(createBox(stream.x, stream.y - 4, 10, stream.h + 8), { r: 3, fill: ink })
  const content = isFiltered
    ? [shutter, centreLabel(stream, canvas.t('no-match'), { weight: 700 })]
    : centreLabel(stream, 'watch', { fill: soft })
  canvas.add(`stream/${name}`, stream, [drawStream(stream), content], isFiltered && fadeIn(AT_STREAM))
}

function drawDelivery(
  canvas: ChartCanvas,
  { revisions, watchers }: View,
  { rows, slots }: CommandWatchLayout,
  index: number,
): void {
  const { name, event, eventCount = 0 } = watchers[index]!
  if (!event) return
  const { stream, token } = rows[index]!
  const slot = revisions.findIndex(({ revision }) => revision === event.revision)
  const cached = revisions[slot]!

  const start = { ...token, x: stream.x + 2 }
  const overlays = createCopies(cached, event, slots[slot]!.cached, start, canvas.isPortrait)
  canvas.add(`stream/${name}`, stream, drawStream(stream, 'kube-apiserver'), { ...fadeIn(LEAD + CHANGE), overlays })

  const message = canvas.messages.find(({ to }) => to === `watcher/${name}`)!
  const shapes = drawEvent(token, event, event.type !== cached.type)
  canvas.addMessage(message, token, { x: stream.x }, shapes, slideIn(start.x - token.x, 0, SENT))

  if (eventCount > 1) {
    const box = createBox(stream.x + 1, stream.y + 5, token.x - stream.x - 3, 22)
    const style = { anchor: 'middle', weight: 700, fill: getColour('kube-apiserver') } as const
    canvas.add(`more/${name}`, box, drawFittedText(box, [{ text: `+${eventCount - 1}`, style }]), fadeIn(RECEIVED))
  }
}

/** On a phone, a line leads from the API server to the streams below it. */
function drawWall(canvas: ChartCanvas, { apiServer, rows }: CommandWatchLayout): void {
  const { stream } = rows.at(-1)!
  const top = apiServer.y + apiServer.h
  const bottom = stream.y + stream.h + 4
  const outline = `M${apiServer.x + apiServer.w / 2} ${top}v11H4V${bottom}`
  const wall = createPath(outline, { stroke: getColour('kube-apiserver'), width: 8, cap: 'butt' })
  canvas.add('api/wall', createBox(0, top, canvas.width, bottom - top), [wall])
}

export function drawCommandWatch(canvas: ChartCanvas, chart: View, frames: readonly LocalizedFrame[]): void {
  const charts = frames.flatMap(frame => (frame.chart?.type === 'command-watch' ? [frame.chart] : []))
  const layout = layOutCommandWatch(canvas, charts)

  drawCommandStorage(canvas, chart, layout)
  if (canvas.isPortrait) drawWall(canvas, layout)

  for (const [index, watcher] of chart.watchers.entries()) {
    const row = layout.rows[index]!
    if (watcher.event) drawDelivery(canvas, chart, layout, index)
    else drawIdleStream(canvas, watcher, row)
    drawWatcher(canvas, watcher, row.watcher)
  }
}
