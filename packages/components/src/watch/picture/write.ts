/** A request in the watch chart: from its client to the API server, which alone writes to etcd. */
import type { Box, Shape } from '#scenes/shapes'
import type { WatchContext } from './context.ts'
import type { Client } from './read-chart.ts'
import { createBox, createLabel, fadeIn, fillBox, LEAD, measureLabel, wipe } from '#scenes/charts'
import { createPath, getColour, paper, red, soft } from '#scenes/shapes'
import { drawClient } from './clients.ts'
import { HEADER_HEIGHT, MARGIN } from './columns.ts'
import { insetBox } from './layout.ts'
import { OVERLAP, PAUSE } from './motion.ts'
import { drawFittedText, findFitting, MIN_SIZE } from './text.ts'
import { ARROW_BOX, drawHorizontalArrow } from './tokens.ts'

interface Request extends Client {
  text: string
  box: Box
}

/** The request's label is off centre, to leave room for the arrowhead. */
const PILL = { h: 34, size: 20, padding: 12, narrowPadding: 8, offsetX: 8, margin: 14 }
const DOTTED_LINE = { h: 6, insetLeft: 6, insetRight: 4 }
const STORE_LABEL = { offsetX: 7, baseline: 26 }
/** From the top of the API server. */
const STORE_ARROW_TOP = 17
/** The arrow to etcd stays this far above etcd's streams, which have a label. */
const STORE_CLEARANCE = 100
const NO_REVISION_HEIGHT = 50

/** A text that is too long for one line of code is set in narrower type, and wraps. */
function drawPill({ text, box }: Request, fill: string, textColour: string): Shape[] {
  const maxWidth = box.w - 2 * PILL.margin
  const codeStyle = { mono: true, weight: 700, size: box.h < PILL.h ? MIN_SIZE : PILL.size }
  const isCode = findFitting([text], maxWidth - 2 * PILL.padding, codeStyle) !== undefined
  const style = isCode ? codeStyle : { size: MIN_SIZE, weight: 650 }
  const padding = isCode ? PILL.padding : PILL.narrowPadding

  const neededWidth = Math.ceil(measureLabel(text, style)) + 2 * padding
  const width = Math.min(neededWidth, maxWidth)
  const height = isCode || neededWidth <= maxWidth ? Math.min(PILL.h, box.h) : box.h
  const pill = createBox(box.x + PILL.offsetX + (box.w - width) / 2, box.y + (box.h - height) / 2, width, height)

  const paragraph = { text, style: { ...style, anchor: 'middle', fill: textColour } } as const
  const label = drawFittedText(insetBox(pill, { x: padding, y: 0 }), [paragraph])
  return [fillBox(pill, { r: Math.min(height, PILL.h) / 2, fill }), ...label]
}

function drawRequest(request: Request, isFailure: boolean): Shape[] {
  const { box, program, text } = request
  const colour = isFailure ? red : getColour(program)
  const arrow = drawHorizontalArrow({ from: box.x + box.w, to: box.x + MARGIN, y: box.y + box.h / 2 }, colour)

  return text ? [...arrow, ...drawPill(request, colour, isFailure ? paper : getColour(program, 'on'))] : arrow
}

/** A watcher's request is flatter if a token follows below it. */
function listRequests({ step: { writer, watchers }, layout }: WatchContext): Request[] {
  if (writer) return [{ ...writer, text: writer.request, box: layout.writerRow!.request }]

  return watchers.flatMap((watcher, index) => {
    const { request, selector } = layout.rows[index]!
    const box = watcher.events ? { ...request, y: selector.y, h: Math.min(selector.h, request.h) } : request
    return watcher.request === undefined ? [] : [{ ...watcher, text: watcher.request, box }]
  })
}

/** Joins the two arrows across the API server. */
function drawDottedLine({ canvas, layout: { apiServer }, times }: WatchContext, y: number, stroke: string): void {
  const { h, insetLeft, insetRight } = DOTTED_LINE
  const length = apiServer.w - insetLeft - insetRight
  const line = createPath(`M${apiServer.x + insetLeft} ${y}h${length}`, { stroke, width: 4, dash: '0.1 9' })

  const box = createBox(apiServer.x, y - h / 2, apiServer.w, h)
  canvas.add('write/through', box, [line], wipe('left', times.requested - OVERLAP, OVERLAP + PAUSE, 'linear'))
}

/** The arrow continues the request's line if nothing is in its way. */
function drawStoreArrow(context: WatchContext, { box: request, program }: Request): void {
  const { canvas, layout, times } = context
  const { etcd, apiServer, cache, etcdStreams } = layout
  const message = canvas.messages.find(({ to }) => to === 'etcd')
  if (!message) return

  const requestY = request.y + request.h / 2
  const isInLine = requestY < Math.min(cache.y - DOTTED_LINE.h, etcdStreams[0]!.y - STORE_CLEARANCE)
  const y = isInLine ? requestY : apiServer.y + STORE_ARROW_TOP
  if (y > apiServer.y + HEADER_HEIGHT) drawDottedLine(context, y, getColour(program))

  const colour = getColour('kube-apiserver')
  const left = etcd.x + etcd.w + MARGIN
  const arrow = drawHorizontalArrow({ from: apiServer.x, to: left, y }, colour)
  const style = { anchor: 'middle', weight: 700, fill: colour } as const
  const label = createLabel(
    (left + apiServer.x) / 2 + STORE_LABEL.offsetX,
    y + STORE_LABEL.baseline,
    canvas.t('write'),
    style,
  )

  const box = createBox(left, y - ARROW_BOX.halfWidth, apiServer.x - left, ARROW_BOX.heightWithLabel)
  const start = times.requested + PAUSE
  canvas.addMessage(message, box, { x: apiServer.x }, [arrow, label], wipe('left', start, times.stored! - start))
}

/** It takes the place of the arrow to etcd. */
function drawNoRevision({ canvas, layout: { etcd, apiServer }, times }: WatchContext, isFailure: boolean): void {
  const left = etcd.x + etcd.w
  const box = createBox(left, apiServer.y, apiServer.x - left, NO_REVISION_HEIGHT)
  const style = { anchor: 'middle', weight: 700, fill: isFailure ? red : soft } as const
  const paragraphs = canvas
    .t('no-revision')
    .split(' ')
    .map(text => ({ text, style }))

  canvas.add('write/none', box, drawFittedText(box, paragraphs), fadeIn(times.requested))
}

export function drawWrite(context: WatchContext): void {
  const { canvas, step, layout, times } = context
  const { writer, noRevision } = step
  if (noRevision) drawNoRevision(context, noRevision.isFailure)

  const message = canvas.messages.find(({ from, to }) => to === 'api' && from !== 'etcd')
  const requests = listRequests(context)
  if (!message || requests.length === 0) return

  if (writer) {
    const box = layout.writerRow!.writer
    canvas.add('writer', box, drawClient(canvas, writer, box, { isActive: true }), fadeIn(0))
  }

  const first = requests[0]!.box
  const last = requests.at(-1)!.box
  const shapes = requests.map(request => drawRequest(request, noRevision?.isFailure ?? false))
  const motion = wipe('left', LEAD, times.requested - LEAD)
  canvas.addMessage(message, { ...first, h: last.y + last.h - first.y }, { x: first.x + first.w }, shapes, motion)

  drawStoreArrow(context, requests[0]!)
}
