/** A request in the watch chart: from its client to the API server, which alone writes to etcd. */
import type { Box, Shape } from '#scenes/shapes'
import type { WatchContext } from './context.ts'
import type { Watcher } from './read-chart.ts'
import { createBox, createLabel, drawArrow, fillBox, LEAD, measureLabel, wipe } from '#scenes/charts'
import { getColour } from '#scenes/shapes'
import { HEADER_HEIGHT, MARGIN } from './columns.ts'
import { getMiddleY, insetBox } from './layout.ts'
import { PAUSE } from './motion.ts'
import { layOutCards } from './storage.ts'
import { drawFittedText, fitsLine, MIN_SIZE } from './text.ts'
import { ARROW_BOX, drawHorizontalArrow } from './tokens.ts'

interface Request extends Watcher {
  text: string
  box: Box
}

/** The request's label is off centre, to leave room for the arrowhead. */
const PILL = { h: 34, size: 20, padding: 12, narrowPadding: 8, offsetX: 8, margin: 14 }
const STORE_LABEL = { offsetX: 7, baseline: 26 }
/** From the top of the API server. */
const STORE_ARROW_TOP = 17
/** From etcd's edge. */
const STORE_BEND = 50

/** A text that is too long for one line of code is set in narrower type, and wraps. */
function drawPill({ text, box }: Request, fill: string, textColour: string): Shape[] {
  const maxWidth = box.w - 2 * PILL.margin
  const codeStyle = { mono: true, weight: 700, size: box.h < PILL.h ? MIN_SIZE : PILL.size }
  const isCode = fitsLine(text, maxWidth - 2 * PILL.padding, codeStyle)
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

function drawRequest(request: Request): Shape[] {
  const { box, program, text } = request
  const colour = getColour(program)
  const arrow = drawHorizontalArrow({ from: box.x + box.w, to: box.x + MARGIN, y: box.y + box.h / 2 }, colour)

  return text ? [...arrow, ...drawPill(request, colour, getColour(program, 'on'))] : arrow
}

/** On a slide, the arrow leads to the revision's card. */
function routeStoreArrow(context: WatchContext, request: Box): [x: number, y: number][] {
  const { canvas, layout } = context
  const { etcd, apiServer } = layout
  const left = etcd.x + etcd.w + MARGIN
  const card = layOutCards(context).at(-1)?.box

  if (!card || canvas.isPortrait) return [apiServer.x, left].map(x => [x, apiServer.y + STORE_ARROW_TOP])

  const y = getMiddleY(request)
  const start = y > apiServer.y + HEADER_HEIGHT ? apiServer.x + apiServer.w : apiServer.x
  return [
    [start, y],
    [left + STORE_BEND, y],
    [left + STORE_BEND, getMiddleY(card)],
    [left, getMiddleY(card)],
  ]
}

function drawStoreArrow(context: WatchContext, request: Request): void {
  const { canvas, layout, times } = context
  const { apiServer } = layout
  const message = canvas.messages.find(({ to }) => to === 'etcd')
  if (!message) return

  const points = routeStoreArrow(context, request.box)
  const [right, startY] = points[0]!
  const [left, endY] = points.at(-1)!

  const colour = getColour('kube-apiserver')
  const isBent = points.length > 2
  const labelX = isBent ? apiServer.x + apiServer.w / 2 : (left + right) / 2 + STORE_LABEL.offsetX
  const labelY = (isBent ? Math.max(startY, apiServer.y + HEADER_HEIGHT) : startY) + STORE_LABEL.baseline
  const label = createLabel(labelX, labelY, canvas.t('write'), { anchor: 'middle', weight: 700, fill: colour })

  const top = Math.min(startY, endY) - ARROW_BOX.halfWidth
  const width = apiServer.x + (isBent ? apiServer.w : 0) - left
  const box = createBox(left, top, width, Math.abs(endY - startY) + ARROW_BOX.heightWithLabel)
  const start = times.requested + PAUSE
  const shapes = [drawArrow(points, colour), label]
  canvas.addMessage(message, box, { x: right }, shapes, wipe('left', start, times.stored! - start))
}

export function drawWrite(context: WatchContext): void {
  const { canvas, step, layout, times } = context
  const message = canvas.messages.find(({ from, to }) => to === 'api' && from !== 'etcd')
  const index = step.watchers.findIndex(({ request }) => request !== undefined)
  const watcher = step.watchers[index]
  if (!message || !watcher) return

  const box = layout.rows[index]!.request
  const request = { ...watcher, text: watcher.request!, box }
  canvas.addMessage(
    message,
    box,
    { x: box.x + box.w },
    drawRequest(request),
    wipe('left', LEAD, times.requested - LEAD),
  )
  drawStoreArrow(context, request)
}
