/** Draws a column: its request, its card and its events. The step's own are solid, and earlier ones outlined. */
import type { ChartCanvas } from '#scenes/charts'
import type { Box, Hue, Motion, Point, Shape } from '#scenes/shapes'
import type { CellLayout, ColumnLayout, LocalizedColumn, LocalizedTimeline } from './layout-types.ts'
import type { ColumnStage, ColumnTimes } from './timing.ts'
import { centreLabel, fadeIn, fillBox, HIGHLIGHT, LEAD, morph, wipe } from '#scenes/charts'
import { apiServerFill, getBoundingBox, getColour, ink, paper, red, soft } from '#scenes/shapes'
import {
  drawDot,
  drawRoute,
  drawTrack,
  getRouteBox,
  getRouteDirection,
  getServerProgram,
  isDisconnected,
} from './line-shapes.ts'
import { drawText } from './text-block.ts'

interface ColumnContext {
  canvas: ChartCanvas
  chart: LocalizedTimeline
  layout: ColumnLayout
  /** Missing for a column of an earlier step. */
  times: ColumnTimes | undefined
  /** Revisions before it have no column, or have scrolled away. */
  hasGap: boolean
}

/** Earlier columns make room before anything else moves. */
const SCROLL = morph(0, LEAD)

function addPart(
  { canvas, layout, times }: ColumnContext,
  name: string,
  stage: ColumnStage,
  box: Box,
  shapes: readonly Shape[],
  enter: (start: number, duration: number) => Motion = fadeIn,
): void {
  const time = times?.[stage]
  canvas.add(`column/${layout.index}/${name}`, box, shapes, time ? enter(...time) : SCROLL)
}

function addArrow(
  context: ColumnContext,
  name: string,
  stage: ColumnStage,
  route: Point[],
  hue: Hue,
  hasDot = false,
): void {
  const colour = getColour(hue)
  const shapes = drawRoute(route, colour, context.times !== undefined)
  if (hasDot) shapes.push(drawDot(route[0]!, colour))

  addPart(context, name, stage, getRouteBox(route), shapes, (...time) => wipe(getRouteDirection(route), ...time))
}

function getClientHue({ lanes }: LocalizedTimeline, { from }: LocalizedColumn['requests'][number]): Hue {
  return (typeof from === 'number' ? lanes[from]! : from).program ?? 'kubectl'
}

function drawRequests(context: ColumnContext): void {
  const { chart, layout, times } = context
  const { column, writer, requestRoutes } = layout

  for (const [index, request] of column.requests.entries()) {
    const hue = column.kind === 'failure' ? 'failure' : getClientHue(chart, request)
    addArrow(context, `request/${index}`, 'request', requestRoutes[index]!, hue, typeof request.from === 'number')
  }

  const outsider = column.requests.find(({ from }) => typeof from !== 'number')
  if (!outsider) return

  const hue = getClientHue(chart, outsider)
  addPart(context, 'writer', 'request', writer, [
    fillBox(writer, { fill: getColour(hue, times ? undefined : 'soft') }),
    ...drawText(writer, { fill: getColour(hue, times && 'on'), isCentred: true }),
  ])
}

/** Only a revision passes between the API server and etcd. */
function drawApiServer(context: ColumnContext, isDelivered: boolean): void {
  const { api, column } = context.layout
  if (!api || (column.kind !== 'revision' && column.requests.length === 0)) return

  const [request] = column.requests
  const isWritten = column.kind === 'revision' && request !== undefined
  const hue = request && column.kind !== 'failure' ? getClientHue(context.chart, request) : 'failure'
  const band = context.canvas.isPortrait
    ? [fillBox(api.verb, { fill: apiServerFill, stroke: getColour('kube-apiserver'), width: 1.5 })]
    : []
  addPart(context, 'verb', isWritten ? 'write' : 'store', api.verb, [
    ...band,
    ...drawText(api.verb, { fill: getColour(hue) }),
  ])

  if (isWritten) addArrow(context, 'write', 'write', api.toEtcd, 'kube-apiserver')
  if (column.kind === 'revision' && isDelivered) addArrow(context, 'report', 'report', api.fromEtcd, 'etcd')
}

/** A card without a revision is dashed. */
function drawCard({ layout: { card, column }, times }: ColumnContext): Shape[] {
  const green = getColour('etcd')
  const isRevision = column.kind === 'revision'
  if (isRevision && times) {
    return [
      fillBox(card, { fill: green, stroke: green, width: 2 }),
      ...drawText(card, { fill: getColour('etcd', 'on') }),
    ]
  }

  const stroke = { revision: green, failure: red, command: soft, resume: soft }[column.kind]
  return [
    fillBox(card, { fill: paper, stroke, width: times ? 2.5 : 1.5, dash: isRevision ? undefined : '6 4' }),
    ...drawText(card, { fill: ink, headingFill: stroke }),
  ]
}

function drawCellLabel({ chart, times }: ColumnContext, label: CellLayout['labels'][number]): Shape[] {
  const hue = label.kind === 'error' ? 'failure' : getServerProgram(chart)
  const colour = getColour(hue)
  const message = { fill: times ? colour : paper, stroke: colour, text: getColour(hue, times && 'on') }

  const { fill, stroke, text } = {
    event: message,
    error: message,
    converted: { ...HIGHLIGHT, stroke: HIGHLIGHT.text },
    note: { fill: paper, stroke: undefined, text: soft },
  }[label.kind]
  return [fillBox(label, { r: 7, fill, stroke, width: 1.5 }), ...drawText(label, { fill: text, isCentred: true })]
}

function drawCells(context: ColumnContext): void {
  for (const [lane, { labels, route }] of context.layout.cells.entries()) {
    if (labels.length === 0) continue
    if (labels[0]!.kind !== 'note') addArrow(context, `send/${lane}`, 'send', route, getServerProgram(context.chart))

    const shapes = labels.flatMap(label => drawCellLabel(context, label))
    addPart(context, `cell/${lane}`, 'receive', getBoundingBox(labels), shapes)
  }
}

/** On a slide, the open lanes are already there. */
function drawTracks(context: ColumnContext): void {
  const { canvas, chart, layout } = context

  for (const [lane, { track }] of layout.cells.entries()) {
    const isOffline = isDisconnected(layout.column.cells[lane]!)
    if (!isOffline && !canvas.isPortrait) continue

    const shapes = drawTrack(chart, track, { isOffline, isVertical: canvas.isPortrait })
    addPart(context, `track/${lane}`, 'store', track, shapes, () => fadeIn(0))
  }
}

export function drawColumn(context: ColumnContext): void {
  const { chart, layout, times, hasGap } = context
  const { card, gap } = layout
  const isDelivered = !times || chart.phase !== 'stored'

  drawTracks(context)
  drawRequests(context)
  drawApiServer(context, isDelivered)

  const ellipsis = centreLabel(gap, '…', { size: 18, weight: 700, fill: getColour('etcd') })
  if (hasGap) addPart(context, 'gap', 'store', gap, [ellipsis])
  if (card.text.lines.length > 0) addPart(context, 'card', 'store', card, drawCard(context))
  if (isDelivered) drawCells(context)
}
