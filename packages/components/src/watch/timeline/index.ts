/** Draws a watch with its own input: etcd's revisions in order, and what each client wrote and received. */
import type { Translate } from '#client/translate'
import type { ChartCanvas } from '#scenes/charts'
import type { Writer } from '#scenes/frames'
import type { LocalizedFrame, Shape } from '#scenes/shapes'
import type { ColumnLayout, HeaderLayout, LocalizedTimeline, TimelineContext, TimelineLayout } from './layout-types.ts'
import type { TextBox, TextPaint } from './text-block.ts'
import type { ColumnTimes } from './timing.ts'
import { CHANGE, createBox, createOverlay, drawComponentBox, fadeIn, fillBox } from '#scenes/charts'
import { createSymbol, getActorId, getColour, ink, paper, soft } from '#scenes/shapes'
import { drawCachePanel } from './draw-cache.ts'
import { drawColumn } from './draw-column.ts'
import { describeColumn } from './labels.ts'
import { layOutLandscape } from './landscape-layout.ts'
import { drawTrack, isDisconnected } from './line-shapes.ts'
import { listVisibleColumns } from './plan-columns.ts'
import { planTimeline } from './plan-timeline.ts'
import { layOutPortrait } from './portrait-layout.ts'
import { drawText, TEXT_PADDING } from './text-block.ts'
import { planColumnTimes } from './timing.ts'

/** In px. */
const SYMBOL_SIZE = 22

function layOutStep(canvas: ChartCanvas, context: TimelineContext, frames: readonly LocalizedFrame[]): TimelineLayout {
  const plan = planTimeline(frames, context.translate)
  if (!canvas.isPortrait) return layOutLandscape(context, plan)

  const commands = frames.map(({ chart }) => (chart?.type === 'watch-timeline' ? chart.command : ''))
  return layOutPortrait({ ...context, width: canvas.width }, plan.columns, commands)
}

/** A component has its symbol at the right, if its name leaves room. */
function drawName(header: TextBox, program: Writer | undefined, paint: TextPaint): Shape[] {
  const name = drawText(header, paint)
  const left = header.w - TEXT_PADDING - SYMBOL_SIZE
  if (!program || left < header.text.w) return name

  const top = header.y + (header.h - SYMBOL_SIZE) / 2
  return [...name, createSymbol(getActorId(program), header.x + left, top, SYMBOL_SIZE, paint.fill)]
}

function drawServer(canvas: ChartCanvas, id: string, program: Writer, { header, band }: HeaderLayout): void {
  if (band) canvas.add(`${id}/band`, band, [fillBox(band, { fill: getColour(program, 'soft') })])

  const name = drawName(header, program, { fill: getColour(program, 'on') })
  canvas.add(id, header, [fillBox(header, { fill: getColour(program) }), name])
}

function drawLanePanel(canvas: ChartCanvas, { cache }: HeaderLayout, lane: number): void {
  if (!cache) return

  canvas.add(`lane/${lane}/panel`, cache.panel, [drawCachePanel(cache.panel)])
  canvas.add(`lane/${lane}/cache`, cache.title, drawText(cache.title, { fill: soft }))
}

/** A lane that is offline or refused in the latest column stays dashed up to the edge. */
function drawLaneBand(
  canvas: ChartCanvas,
  chart: LocalizedTimeline,
  { lanes, columns }: TimelineLayout,
  lane: number,
): void {
  const { band, cache } = lanes[lane]!
  if (!band) return
  canvas.add(`lane/${lane}/band`, band, drawTrack(chart, band, { isVertical: canvas.isPortrait }))

  const latest = columns.at(-1)
  if (!latest || canvas.isPortrait) return

  const cell = latest.column.cells[lane]!
  if (!isDisconnected(cell) && !cell.error) return

  const { x } = latest.cells[lane]!.track
  const rest = createBox(x, band.y, canvas.width - x, band.h)
  canvas.add(`lane/${lane}/offline`, rest, drawTrack(chart, rest, { isOffline: true, isOnPanel: Boolean(cache) }))
}

/** It turns solid when its client first acts in the step. A selector that converts an event is highlighted. */
function drawLaneHeader(
  canvas: ChartCanvas,
  chart: LocalizedTimeline,
  { header }: HeaderLayout,
  lane: number,
  timesByColumn: ReadonlyMap<ColumnLayout, ColumnTimes>,
): void {
  const activeTimes: number[] = []
  const highlightedWatches: number[] = []

  for (const [{ column }, { request, receive }] of timesByColumn) {
    const { events } = column.cells[lane]!
    if (request && column.requests.some(({ from }) => from === lane)) activeTimes.push(request[0])
    if (!receive || events.length === 0) continue

    activeTimes.push(receive[0])
    highlightedWatches.push(...events.filter(({ isConverted }) => isConverted).map(({ watch }) => watch))
  }

  const { program } = chart.lanes[lane]!
  const hue = program ?? 'kubectl'
  const idle = drawComponentBox(hue, header, false)
  const idleShapes = [idle.shape, ...drawName(header, program, { fill: idle.colour })]
  const [start] = activeTimes
  if (start === undefined) return canvas.add(`lane/${lane}`, header, idleShapes)

  const { shape, colour } = drawComponentBox(hue, header, true)
  const overlays = [createOverlay(header, idleShapes, [0, start], [], CHANGE)]
  canvas.add(`lane/${lane}`, header, [shape, drawName(header, program, { fill: colour, highlightedWatches })], {
    overlays,
  })
}

function drawBanner(canvas: ChartCanvas, box: TextBox): void {
  const frame = fillBox(box, { r: 6, fill: paper, stroke: ink, width: 1.5, dash: '7 5' })
  canvas.add('banner', box, [frame, drawText(box, { fill: ink, isCentred: true })])
}

export function drawTimeline(canvas: ChartCanvas, context: TimelineContext, frames: readonly LocalizedFrame[]): void {
  const { chart } = context
  const layout = layOutStep(canvas, context, frames)
  const timesByColumn = planColumnTimes(layout.columns, chart)

  if (layout.banner) drawBanner(canvas, layout.banner)

  // The command has no box, so its text starts at the edge.
  const command = drawText({ ...layout.command, x: -TEXT_PADDING }, { fill: ink })
  canvas.add('command', layout.command, command, { tweens: fadeIn(0).tweens })

  for (const [lane, header] of layout.lanes.entries()) {
    drawLanePanel(canvas, header, lane)
    drawLaneBand(canvas, chart, layout, lane)
    drawLaneHeader(canvas, chart, header, lane, timesByColumn)
  }

  drawServer(canvas, 'etcd', 'etcd', layout.etcd)
  if (layout.api) drawServer(canvas, 'api', 'kube-apiserver', layout.api)

  const hasPanels = layout.lanes.map(({ cache }) => cache !== undefined)
  for (const [position, column] of layout.columns.entries()) {
    const previous = layout.columns[position - 1]
    const hasGap = previous ? column.index > previous.end || Boolean(column.column.followsGap) : column.index > 0
    drawColumn({ canvas, chart, layout: column, times: timesByColumn.get(column), hasGap, hasPanels })
  }
}

/** The command and the visible columns as text, one per line. */
export function describeTimeline(context: TimelineContext, frames: readonly LocalizedFrame[]): string {
  const { chart, translate } = context
  const { columns, sizes } = planTimeline(frames, translate)

  const lines = listVisibleColumns(columns, sizes, chart).map(({ column, index }, position, visible) =>
    describeColumn(
      context,
      column,
      index < chart.current.first || chart.phase !== 'stored',
      visible[position - 1]?.column,
    ),
  )
  return [chart.banner, chart.command, ...lines].filter(Boolean).join('\n')
}

/** The fewest frames that show every column. */
export function selectTimelinePages(frames: readonly LocalizedFrame[], translate: Translate): LocalizedFrame[] {
  const { printed } = planTimeline(frames, translate)
  return frames.filter(({ chart }) => chart?.type === 'watch-timeline' && printed.includes(chart))
}
