/** Draws a column: its request, its card and its events. The step's own are solid, and earlier ones outlined. */
import type { Point } from '#base/geometry'
import type { ChartCanvas } from '#scenes/charts'
import type { Box, Hue, Motion, Shape } from '#scenes/shapes'
import type { CellLayout, ColumnLayout, LocalizedColumn, LocalizedTimeline } from './layout-types.ts'
import type { ColumnStage, ColumnTimes } from './timing.ts'
import { centreLabel, fadeIn, fillBox, HIGHLIGHT, LEAD, morph, wipe } from '#scenes/charts'
import { apiServerFill, createPath, getBoundingBox, getColour, ink, paper, raised, red, soft } from '#scenes/shapes'
import { drawCache, drawCachePanel, PANEL_FILL } from './draw-cache.ts'
import { isCompacted } from './labels.ts'
import {
  drawDot,
  drawListRoute,
  drawRoute,
  drawTrack,
  getRouteBox,
  getRouteDirection,
  getServerProgram,
  isDisconnected,
} from './line-shapes.ts'
import { drawText, getLineHeight, TEXT_PADDING } from './text-block.ts'

interface ColumnContext {
  canvas: ChartCanvas
  chart: LocalizedTimeline
  layout: ColumnLayout
  /** Missing for a column of an earlier step. */
  times: ColumnTimes | undefined
  /** Revisions before it have no column, or have scrolled away. */
  hasGap: boolean
  /** By lane: whether it lies on the panel of its cache. */
  hasPanels: readonly boolean[]
}

/** Earlier columns make room before anything else moves. */
const SCROLL = morph(0, LEAD)
/** In px. */
const SHEET_OFFSETS = [5, 2.5]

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
    const route = requestRoutes[index]
    if (route) addArrow(context, `request/${index}`, 'request', route, hue, typeof request.from === 'number')
  }

  const outsider = column.requests.find(({ from }) => typeof from !== 'number')
  if (!outsider || !writer) return

  const hue = getClientHue(chart, outsider)
  addPart(context, 'writer', 'request', writer, [
    fillBox(writer, { fill: getColour(hue, times ? undefined : 'soft') }),
    ...drawText(writer, { fill: getColour(hue, times && 'on'), isCentred: true }),
  ])
}

function getRequestHue({ chart, layout: { column } }: ColumnContext): Hue {
  const [request, ...others] = column.requests
  if (column.kind === 'failure') return 'failure'
  if (!request) return 'kube-apiserver'

  return others.length > 0 && column.kind !== 'revision' ? 'kubectl' : getClientHue(chart, request)
}

/** Only a revision passes between the API server and etcd. */
function drawApiServer(context: ColumnContext, isDelivered: boolean): void {
  const { api, column, requestRoutes } = context.layout
  if (!api || (column.kind !== 'revision' && column.requests.length === 0 && !column.serverChange)) return

  const [request] = column.requests
  const isWritten = column.kind === 'revision' && request !== undefined
  const band = context.canvas.isPortrait
    ? [fillBox(api.verb, { fill: apiServerFill, stroke: getColour('kube-apiserver'), width: 1.5 })]
    : []
  const text = drawText(api.verb, { fill: getColour(getRequestHue(context)), isCentred: !context.canvas.isPortrait })
  const arrival = isWritten ? 'write' : 'store'
  addPart(context, 'verb', request && !requestRoutes[0] ? 'request' : arrival, api.verb, [...band, ...text])

  if (isWritten) addArrow(context, 'write', 'write', api.toEtcd, 'kube-apiserver')
  if (column.kind === 'revision' && isDelivered) addArrow(context, 'report', 'report', api.fromEtcd, 'etcd')
}

/** Grey, with a line through its revision. */
function drawCompactedCard(card: ColumnLayout['card'], isCentred: boolean): Shape[] {
  const y = card.y + (card.h - card.text.h + getLineHeight(card.text.size)) / 2

  return [
    fillBox(card, { fill: raised, stroke: soft, width: 1.5 }),
    ...drawText(card, { fill: soft, isCentred }),
    createPath(`M${card.x + TEXT_PADDING} ${y}h${card.w - 2 * TEXT_PADDING}`, { stroke: soft, width: 1.5 }),
  ]
}

/** A card without a revision is dashed. */
function drawCard({ canvas, chart, layout: { card, column }, times }: ColumnContext): Shape[] {
  const green = getColour('etcd')
  const isRevision = column.kind === 'revision'
  const isCentred = !canvas.isPortrait
  if (isCompacted(chart, column)) return drawCompactedCard(card, isCentred)

  if (isRevision && times) {
    return [
      fillBox(card, { fill: green, stroke: green, width: 2 }),
      ...drawText(card, { fill: getColour('etcd', 'on'), isCentred }),
    ]
  }

  const stroke = { revision: green, list: green, failure: red, command: soft, resume: soft }[column.kind]
  return [
    fillBox(card, { fill: paper, stroke, width: times ? 2.5 : 1.5, dash: isRevision ? undefined : '6 4' }),
    ...drawText(card, { fill: ink, headingFill: stroke, isCentred }),
  ]
}

/** The sheets behind a list's label. */
function drawSheets(label: Box): Shape[] {
  return SHEET_OFFSETS.map(offset =>
    fillBox({ ...label, x: label.x + offset, y: label.y - offset }, { r: 3, fill: paper, stroke: soft, width: 1.2 }),
  )
}

function drawCellLabel(
  { chart, times, hasPanels }: ColumnContext,
  label: CellLayout['labels'][number],
  lane: number,
): Shape[] {
  const hue = label.kind === 'error' ? 'failure' : getServerProgram(chart)
  const colour = getColour(hue)
  const message = { fill: times ? colour : paper, stroke: colour, text: getColour(hue, times && 'on') }

  const { fill, stroke, text } = {
    event: message,
    error: message,
    converted: { ...HIGHLIGHT, stroke: HIGHLIGHT.text },
    list: { fill: soft, stroke: soft, text: paper },
    note: { fill: hasPanels[lane] ? PANEL_FILL : paper, stroke: undefined, text: soft },
  }[label.kind]
  const isList = label.kind === 'list'
  return [
    ...(isList ? drawSheets(label) : []),
    fillBox(label, { r: isList ? 3 : 7, fill, stroke, width: 1.5 }),
    ...drawText(label, { fill: text, isCentred: true }),
  ]
}

function drawDelivery(context: ColumnContext, { labels, route }: CellLayout, lane: number): void {
  const { kind } = labels[0]!
  const name = `send/${lane}`

  if (kind === 'list')
    addPart(context, name, 'send', getRouteBox(route), drawListRoute(route, soft), (...time) => wipe('down', ...time))
  else if (kind !== 'note')
    addArrow(context, name, 'send', route, kind === 'error' ? 'failure' : getServerProgram(context.chart))
}

function drawCells(context: ColumnContext): void {
  for (const [lane, cell] of context.layout.cells.entries()) {
    const { labels, cache } = cell
    if (cache) {
      const panel = context.canvas.isPortrait ? [drawCachePanel(cache)] : []
      addPart(context, `cache/${lane}`, 'receive', cache, [...panel, ...drawCache(cache)])
    }

    if (labels.length === 0) continue

    const shapes = labels.flatMap(label => drawCellLabel(context, label, lane))
    addPart(context, `cell/${lane}`, 'receive', getBoundingBox(labels), shapes)
    drawDelivery(context, cell, lane)
  }
}

/** On a slide, the open lanes are already there. */
function drawTracks(context: ColumnContext): void {
  const { canvas, chart, layout } = context

  for (const [lane, { track }] of layout.cells.entries()) {
    const isOffline = isDisconnected(layout.column.cells[lane]!)
    if (!isOffline && !canvas.isPortrait) continue

    const shapes = drawTrack(chart, track, {
      isOffline,
      isVertical: canvas.isPortrait,
      isOnPanel: context.hasPanels[lane],
    })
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
