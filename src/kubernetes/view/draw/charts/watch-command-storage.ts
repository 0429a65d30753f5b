/** A command's write: from kubectl through the API server to etcd, and back into the watch cache. */
import type { CommandWatchChart } from '../../../scenes/chart-types.ts'
import type { Writer } from '../../../scenes/program-by-writer.ts'
import type { TimedMessage } from '../message-order.ts'
import type { Box, Shape } from '../shapes.ts'
import type { ChartCanvas } from './chart-builder.ts'
import type { CommandWatchLayout } from './watch-command-layout.ts'
import { faint, getColour, paper, soft } from '../shapes.ts'
import { createBox, createLabel, drawArrow, drawComponentBox, fillBox, measureLabel } from './chart-builder.ts'
import { CHANGE, LEAD, morph, slideIn, TRIP, wipe } from './motion-presets.ts'
import { COMPACT_HEADER, drawCompactColumns, MARGIN } from './watch-columns.ts'
import { COMMAND_PADDING, insetBox } from './watch-command-layout.ts'
import { drawFittedText } from './watch-text.ts'
import { ARROW_BOX, drawChevrons, drawHorizontalArrow, drawStream } from './watch-tokens.ts'

type CardText = [type: string, revision: string, label: string]

/** In ms from the click: when the API server has the request, etcd stores it, reports it, and the cache has it. */
const REQUESTED = LEAD + CHANGE
const STORED = REQUESTED + TRIP
const REPORTED = STORED + TRIP
const CACHED = REPORTED + TRIP
/** The delay between the revisions of one command. */
const STAGGER = 120

/** A card's two lines are up to `maxLineOffset` above and below its middle. */
const CARD = { fontSize: 18, paddingLeft: 7, paddingRight: 6, maxLineOffset: 11, baselineShift: 6 }
/** `maxWidth` fits the narrowest card, so that an object reads the same on all of them. */
const CARD_LABEL = { top: -12, h: 22, maxWidth: 144 }
const SLIDE_DISTANCE = { stored: 20, cached: 40 }
const WATCH_LABEL = { baseline: 23, lineHeight: 21, h: 50, padding: 4 }
const STORE_LABEL_BASELINE = 29
const CHEVRON_PITCH = 18

/** Drops the kind from a long label, such as `configmap/NAME`. */
function shortenLabel(label: string): string {
  const isLong = measureLabel(label, { size: CARD.fontSize }) > CARD_LABEL.maxWidth
  return isLong ? label.slice(label.indexOf('/') + 1) : label
}

/** Draws a type and a revision above the object's label. */
export function drawCardText({ x, y, w, h }: Box, [type, revision, label]: CardText, fill: string): Shape[] {
  const left = x + CARD.paddingLeft
  const middle = y + h / 2
  const lineOffset = Math.min(h / 4 - 1, CARD.maxLineOffset)
  const baseline = middle - lineOffset + CARD.baselineShift
  const labelBox = createBox(left, middle + lineOffset + CARD_LABEL.top, w - 2 * CARD.paddingRight, CARD_LABEL.h)

  const style = { size: CARD.fontSize, fill }
  return [
    createLabel(left, baseline, type, { ...style, weight: 800 }),
    createLabel(x + w - CARD.paddingRight, baseline, revision, { ...style, weight: 600, anchor: 'end' }),
    ...drawFittedText(labelBox, [{ text: shortenLabel(label), style: { fill } }]),
  ]
}

function drawCard(box: Box, text: CardText, program: Writer, isNew: boolean): Shape[] {
  return [
    fillBox(box, isNew ? { fill: getColour(program) } : { fill: paper, stroke: faint, width: 1.5 }),
    ...drawCardText(box, text, isNew ? getColour(program, 'on') : soft),
  ]
}

function drawCommand(canvas: ChartCanvas, command: string, box: Box, isWriting: boolean): void {
  const { shape, colour } = drawComponentBox('kubectl', box, isWriting)
  const style = { mono: true, weight: 650, fill: colour }
  const text = drawFittedText(insetBox(box, COMMAND_PADDING), [{ text: `$ ${command}`, style }])

  canvas.add('kubectl', box, [shape, text])
}

function drawEtcdStream(canvas: ChartCanvas, stream: Box): void {
  const { baseline, lineHeight, h, padding } = WATCH_LABEL
  const style = { anchor: 'middle', weight: 700, fill: getColour('etcd'), maxWidth: stream.w - 2 * padding } as const
  const labels = [canvas.t('one'), 'watch'].map((text, row) =>
    createLabel(stream.x + stream.w / 2, stream.y + stream.h + baseline + row * lineHeight, text, style),
  )

  canvas.add('etcd/stream', { ...stream, h: stream.h + h }, [drawStream(stream, 'etcd'), labels])
}

function drawRequestArrow(
  canvas: ChartCanvas,
  message: TimedMessage,
  { command, apiServer }: CommandWatchLayout,
): void {
  const x = apiServer.x + apiServer.w / 2
  const top = command.y + command.h
  const tail = [x, top] as const
  const head = [x, apiServer.y - MARGIN] as const
  const arrow = drawArrow([tail, head], getColour('kubectl'))

  const box = createBox(x - ARROW_BOX.halfWidth, top, 2 * ARROW_BOX.halfWidth, apiServer.y - top)
  canvas.addMessage(message, box, { y: top }, arrow, wipe('down', LEAD, CHANGE))
}

function drawStoreArrow(
  canvas: ChartCanvas,
  message: TimedMessage,
  { apiServer, etcdStream }: CommandWatchLayout,
): void {
  const y = apiServer.y + COMPACT_HEADER.name / 2
  const colour = getColour('kube-apiserver')
  const arrow = drawHorizontalArrow({ from: apiServer.x, to: etcdStream.x + MARGIN, y }, colour)

  const style = { size: 18, anchor: 'middle', weight: 700, fill: colour } as const
  const label = createLabel(etcdStream.x + etcdStream.w / 2, y + STORE_LABEL_BASELINE, canvas.t('write'), style)

  const box = createBox(etcdStream.x, y - ARROW_BOX.halfWidth, etcdStream.w, ARROW_BOX.heightWithLabel)
  canvas.addMessage(message, box, { x: apiServer.x }, [arrow, label], wipe('left', REQUESTED))
}

function drawEtcdEvent(canvas: ChartCanvas, message: TimedMessage, { etcdStream }: CommandWatchLayout): void {
  const chevrons = drawChevrons(etcdStream, CHEVRON_PITCH, getColour('etcd'))
  canvas.addMessage(message, etcdStream, { x: etcdStream.x }, [chevrons], wipe('right', REPORTED))
}

/** Each revision has a card in etcd and one in the watch cache. Older cards move up to make room. */
function drawRevisions(canvas: ChartCanvas, { revisions }: CommandWatchChart, { slots }: CommandWatchLayout): void {
  const firstNewIndex = revisions.findIndex(({ isNew }) => isNew)

  for (const [index, { operation, type, revision, label, isNew }] of revisions.entries()) {
    const { stored, cached } = slots[index]!
    const delay = (index - firstNewIndex) * STAGGER

    const storedCard = drawCard(stored, [operation, String(revision), label], 'etcd', isNew)
    const storedMotion = isNew ? slideIn(0, -SLIDE_DISTANCE.stored, STORED + delay) : morph(LEAD)
    canvas.add(`etcd/${revision}`, stored, storedCard, storedMotion)

    const cachedCard = drawCard(cached, [type, `rv ${revision}`, label], 'kube-apiserver', isNew)
    const cachedMotion = isNew ? slideIn(-SLIDE_DISTANCE.cached, 0, CACHED + delay) : morph(LEAD)
    canvas.add(`cache/${revision}`, cached, cachedCard, cachedMotion)
  }
}

export function drawCommandStorage(canvas: ChartCanvas, chart: CommandWatchChart, layout: CommandWatchLayout): void {
  const isWriting = canvas.messages.some(({ kind }) => kind === 'writes')

  drawCommand(canvas, chart.command, layout.command, isWriting)
  drawEtcdStream(canvas, layout.etcdStream)
  drawCompactColumns(canvas, layout.etcd, layout.apiServer)
  drawRevisions(canvas, chart, layout)

  if (isWriting) {
    const [request, store, event] = canvas.messages
    drawRequestArrow(canvas, request!, layout)
    drawStoreArrow(canvas, store!, layout)
    drawEtcdEvent(canvas, event!, layout)
  }
}
