/** A step's write: from its writer through the API server to etcd, and back into the watch cache. */
import type { CommandWatchChart } from '../../../../scenes/command-watch-types.ts'
import type { Writer } from '../../../../scenes/program-by-writer.ts'
import type { Localized } from '../../localize.ts'
import type { TimedMessage } from '../../message-order.ts'
import type { Box, Shape } from '../../shapes.ts'
import type { ChartCanvas } from '../chart-builder.ts'
import type { CardText } from './command-events.ts'
import type { CommandWatchLayout } from './command-layout.ts'
import { faint, getColour, paper, soft } from '../../shapes.ts'
import { createBox, createLabel, drawArrow, drawComponentBox, fillBox } from '../chart-builder.ts'
import { CHANGE, fadeIn, LEAD, morph, slideIn, wipe } from '../motion-presets.ts'
import { COMPACT_HEADER, drawCompactColumns, MARGIN } from './columns.ts'
import { describeEvents, describeOperations, drawCardText } from './command-events.ts'
import { COMMAND_PADDING, insetBox } from './command-layout.ts'
import { drawRequest, getRequestHue } from './command-request.ts'
import { drawFittedText } from './text.ts'
import { ARROW_BOX, drawChevrons, drawHorizontalArrow, drawStream } from './tokens.ts'

/** In ms from the click: when the API server has the request, etcd stores it, reports it, and the cache has it. */
export const REQUESTED = LEAD + CHANGE
const STORED = REQUESTED + CHANGE
const REPORTED = STORED + CHANGE
export const CACHED = REPORTED + CHANGE

const SLIDE_DISTANCE = { stored: 20, cached: 40 }
const WATCH_LABEL = { baseline: 23, lineHeight: 21, h: 50, padding: 4 }
const STORE_LABEL_BASELINE = 29
const CHEVRON_PITCH = 18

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
  { request, apiServer }: CommandWatchLayout,
  colour: string,
): void {
  const x = apiServer.x + apiServer.w / 2
  const top = request.y + request.h
  const tail = [x, top] as const
  const head = [x, apiServer.y - MARGIN] as const
  const arrow = drawArrow([tail, head], colour)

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
  canvas.addMessage(message, box, { x: apiServer.x }, [arrow, label], wipe('left', REQUESTED, CHANGE))
}

function drawEtcdEvent(canvas: ChartCanvas, message: TimedMessage, { etcdStream }: CommandWatchLayout): void {
  const chevrons = drawChevrons(etcdStream, CHEVRON_PITCH, getColour('etcd'))
  canvas.addMessage(message, etcdStream, { x: etcdStream.x }, [chevrons], wipe('right', REPORTED, CHANGE))
}

/** Each step has a card in etcd and one in the watch cache. Older cards move up to make room. */
function drawHistory(canvas: ChartCanvas, { slots }: CommandWatchLayout, isWriting: boolean): void {
  for (const { group, stored, cached } of slots) {
    const { isNew, lastRevision } = group
    const isArriving = isNew && isWriting

    const storedCard = drawCard(stored, describeOperations(group), 'etcd', isNew)
    const storedMotion = isArriving ? slideIn(0, -SLIDE_DISTANCE.stored, STORED) : morph(LEAD)
    canvas.add(`etcd/${lastRevision}`, stored, storedCard, storedMotion)

    const cachedCard = drawCard(cached, describeEvents(group), 'kube-apiserver', isNew)
    const cachedMotion = isArriving ? slideIn(-SLIDE_DISTANCE.cached, 0, CACHED) : morph(LEAD)
    canvas.add(`cache/${lastRevision}`, cached, cachedCard, cachedMotion)
  }
}

export function drawCommandStorage(
  canvas: ChartCanvas,
  chart: Localized<CommandWatchChart>,
  layout: CommandWatchLayout,
): void {
  const request = canvas.messages.find(({ to, from }) => to === 'api' && from !== 'etcd')
  const store = canvas.messages.find(({ to }) => to === 'etcd')
  const event = canvas.messages.find(({ from }) => from === 'etcd')
  const isKubectlWriting = store !== undefined && chart.request.senders.some(({ program }) => program === 'kubectl')

  drawCommand(canvas, chart.command, layout.command, isKubectlWriting)
  canvas.add('request', layout.request, drawRequest(chart.request, layout.request), fadeIn(0))
  drawEtcdStream(canvas, layout.etcdStream)
  drawCompactColumns(canvas, layout.etcd, layout.apiServer)
  drawHistory(canvas, layout, store !== undefined)

  if (request) drawRequestArrow(canvas, request, layout, getColour(getRequestHue(chart.request)))
  if (store) drawStoreArrow(canvas, store, layout)
  if (event) drawEtcdEvent(canvas, event, layout)
}
