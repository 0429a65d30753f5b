/** A write in the talk's watch chart: from a watcher through the API server to etcd. */
import type { WatchChart } from '../../../../scenes/chart-types.ts'
import type { Writer } from '../../../../scenes/program-by-writer.ts'
import type { Localized } from '../../localize.ts'
import type { TimedMessage } from '../../message-order.ts'
import type { Box } from '../../shapes.ts'
import type { ChartCanvas } from '../chart-builder.ts'
import { createPath, getColour } from '../../shapes.ts'
import { centreLabel, createBox, createLabel, fillBox, measureLabel } from '../chart-builder.ts'
import { LEAD, TRIP, wipe } from '../motion-presets.ts'
import { HEADER_HEIGHT, MARGIN } from './columns.ts'
import { API_SERVER, ETCD, layOutRow } from './layout.ts'
import { OVERLAP, PAUSE } from './motion.ts'
import { ARROW_BOX, drawHorizontalArrow } from './tokens.ts'

/** In ms from the click: when the API server has the write, when it passes it on, and when etcd has it. */
const WRITE_RECEIVED = LEAD + TRIP
const WRITE_FORWARDED = WRITE_RECEIVED + PAUSE
export const WRITE_STORED = WRITE_FORWARDED + 400

/** The request's label is off centre, to leave room for the arrowhead. */
const PILL = { h: 34, padding: 12, offsetX: 8 }
const DOTTED_LINE = { h: 6, insetLeft: 6, insetRight: 4 }
const STORE_LABEL = { centreX: 58, baseline: 26 }
const PORTRAIT_STORE_Y = 18

function drawRequest(canvas: ChartCanvas, request: TimedMessage, box: Box, sender: Writer): void {
  const colour = getColour(sender)
  const right = box.x + box.w
  const arrow = drawHorizontalArrow({ from: right, to: box.x + MARGIN, y: box.y + box.h / 2 }, colour)

  const text = request.word!
  const style = { mono: true, weight: 700, fill: getColour(sender, 'on') }
  const width = measureLabel(text, style) + 2 * PILL.padding
  const pill = createBox(box.x + PILL.offsetX + (box.w - width) / 2, box.y, width, PILL.h)
  const label = [fillBox(pill, { r: PILL.h / 2, fill: colour }), centreLabel(pill, text, style)]

  canvas.addMessage(request, box, { x: right }, [arrow, label], wipe('left', LEAD))
}

/** Joins the two arrows across the API server. */
function drawDottedLine(canvas: ChartCanvas, y: number, stroke: string): void {
  const { h, insetLeft, insetRight } = DOTTED_LINE
  const length = API_SERVER.w - insetLeft - insetRight
  const line = createPath(`M${API_SERVER.x + insetLeft} ${y}h${length}`, { stroke, width: 4, dash: '0.1 9' })

  const box = createBox(API_SERVER.x, y - h / 2, API_SERVER.w, h)
  canvas.add('write/through', box, [line], wipe('left', WRITE_RECEIVED - OVERLAP, OVERLAP + PAUSE, 'linear'))
}

function drawStoreArrow(canvas: ChartCanvas, message: TimedMessage, y: number, colour: string): void {
  const left = ETCD.x + ETCD.w + MARGIN
  const arrow = drawHorizontalArrow({ from: API_SERVER.x, to: left, y }, colour)
  const style = { anchor: 'middle', weight: 700, fill: colour } as const
  const label = createLabel(left + STORE_LABEL.centreX, y + STORE_LABEL.baseline, canvas.t('write'), style)

  const box = createBox(left, y - ARROW_BOX.halfWidth, API_SERVER.x - left, ARROW_BOX.heightWithLabel)
  const motion = wipe('left', WRITE_FORWARDED, WRITE_STORED - WRITE_FORWARDED)
  canvas.addMessage(message, box, { x: API_SERVER.x }, [arrow, label], motion)
}

/** Draws the step's write, if it has one. */
export function drawWrite(canvas: ChartCanvas, { watchers }: Localized<WatchChart>): void {
  const [request, store] = canvas.messages.filter(({ kind }) => kind === 'writes')
  if (!request) return

  const index = watchers.findIndex(({ id }) => id === request.from)
  const { program } = watchers[index]!
  const { watcher, stream } = layOutRow(canvas, index)
  drawRequest(canvas, request, createBox(stream.x, watcher.y, stream.w, PILL.h), program)

  const y = canvas.isPortrait ? PORTRAIT_STORE_Y : watcher.y + PILL.h / 2
  const isBelowHeader = y > API_SERVER.y + HEADER_HEIGHT
  if (isBelowHeader) drawDottedLine(canvas, y, getColour(program))
  drawStoreArrow(canvas, store!, y, getColour(program))
}
