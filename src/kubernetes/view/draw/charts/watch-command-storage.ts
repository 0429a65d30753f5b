/** A command's way in: from kubectl through the API server to etcd, and back into the watch cache. */
import type { CommandWatchChart } from '../../../scenes/chart-types.ts'
import type { Writer } from '../../../scenes/program-by-writer.ts'
import type { Box, Shape } from '../shapes.ts'
import type { ChartCanvas } from './chart-builder.ts'
import type { CommandWatchLayout } from './watch-command-layout.ts'
import { createPath, createSymbol, faint, getActorId, getColour, paper, round, soft } from '../shapes.ts'
import { createBox, createLabel, drawArrow, drawComponentBox, fillBox, measureLabel } from './chart-builder.ts'
import { CHANGE, LEAD, morph, slideIn, TRIP, wipe } from './motion-presets.ts'
import { COMMAND_PADDING, HEADER } from './watch-command-layout.ts'
import { drawFittedText } from './watch-text.ts'
import { drawStream } from './watch-tokens.ts'

/** When the API server has the request, when etcd has stored it, and when etcd's watch reports it. */
const REQUESTED = LEAD + CHANGE
const STORED = REQUESTED + TRIP
const REPORTED = STORED + TRIP
/** The delay between the revisions of one command. */
const STAGGER = 120
/** What fits the narrowest card, so that an object reads the same on all of them. */
const MAX_LABEL_WIDTH = 144

type CardText = [type: string, revision: string, label: string]

/** Draws a type and a revision above the object's label, which loses its kind if it is long. */
export function drawCardText({ x, y, w, h }: Box, [type, revision, label]: CardText, fill: string): Shape[] {
  const name = measureLabel(label, { size: 18 }) > MAX_LABEL_WIDTH ? label.slice(label.indexOf('/') + 1) : label
  const middle = y + h / 2
  const offset = Math.min(h / 4 - 1, 11)
  const baseline = middle - offset + 6
  return [
    createLabel(x + 7, baseline, type, { size: 18, weight: 800, fill }),
    createLabel(x + w - 6, baseline, revision, { size: 18, weight: 600, anchor: 'end', fill }),
    ...drawFittedText(createBox(x + 7, middle + offset - 12, w - 12, 22), [{ text: name, style: { fill } }]),
  ]
}

function drawCard(box: Box, text: CardText, program: Writer, isNew: boolean): Shape[] {
  return [
    fillBox(box, isNew ? { fill: getColour(program) } : { fill: paper, stroke: faint, width: 1.5 }),
    ...drawCardText(box, text, isNew ? getColour(program, 'on') : soft),
  ]
}

/** A column with its name on one line, above a heading. */
export function drawCompactColumn(program: Writer, box: Box, heading: string): Shape[] {
  const { x, y, w } = box
  const hue = getColour(program)
  const style = { size: 19, weight: 700, fill: getColour(program, 'on') }
  const left = round(x + (w - 28 - measureLabel(program, style)) / 2)
  return [
    drawComponentBox(program, box, false).shape,
    createPath(`M${x} ${y + HEADER.name}V${y + 10}q0-10 10-10h${w - 20}q10 0 10 10V${y + HEADER.name}z`, { fill: hue }),
    createSymbol(getActorId(program), left, y + 7, 22, style.fill),
    createLabel(left + 28, y + 25, program, style),
    createLabel(x + w / 2, y + HEADER.total - 8, heading, { anchor: 'middle', weight: 700, fill: hue }),
  ]
}

function drawCommand(canvas: ChartCanvas, command: string, box: Box, isWriting: boolean): void {
  const { shape, colour } = drawComponentBox('kubectl', box, isWriting)
  const textBox = createBox(box.x + COMMAND_PADDING, box.y + 3, box.w - 2 * COMMAND_PADDING, box.h - 6)
  const text = drawFittedText(textBox, [{ text: `$ ${command}`, style: { mono: true, weight: 650, fill: colour } }])
  canvas.add('kubectl', box, [shape, text])
}

function drawChevrons({ x, y, w, h }: Box, stroke: string): Shape {
  const outline = [-22, -4, 14].map(offset => `M${x + w / 2 + offset} ${y + h / 2 - 7}l8 7l-8 7`).join('')
  return createPath(outline, { stroke, width: 3 })
}

function drawEtcdWatch(canvas: ChartCanvas, stream: Box): void {
  const labels = [canvas.t('one'), 'watch'].map((text, row) =>
    createLabel(stream.x + stream.w / 2, stream.y + stream.h + 23 + row * 21, text, {
      anchor: 'middle',
      weight: 700,
      fill: getColour('etcd'),
      maxWidth: stream.w - 8,
    }),
  )
  canvas.add('etcd/stream', { ...stream, h: stream.h + 50 }, [drawStream(stream, 'etcd'), labels])
}

function drawWriteMessages(canvas: ChartCanvas, { command, apiServer }: CommandWatchLayout, stream: Box): void {
  const [request, store, report] = canvas.messages

  const x = apiServer.x + apiServer.w / 2
  const top = command.y + command.h
  const down = drawArrow(
    [
      [x, top],
      [x, apiServer.y - 1],
    ],
    getColour('kubectl'),
  )
  canvas.addMessage(
    request!,
    createBox(x - 12, top, 24, apiServer.y - top),
    { y: top },
    down,
    wipe('down', LEAD, CHANGE),
  )

  const y = apiServer.y + HEADER.name / 2
  const hue = getColour('kube-apiserver')
  const left = [
    drawArrow(
      [
        [apiServer.x, y],
        [stream.x + 1, y],
      ],
      hue,
    ),
    createLabel(stream.x + stream.w / 2, y + 29, canvas.t('write'), {
      size: 18,
      anchor: 'middle',
      weight: 700,
      fill: hue,
    }),
  ]
  canvas.addMessage(
    store!,
    createBox(stream.x, y - 12, stream.w, 46),
    { x: apiServer.x },
    left,
    wipe('left', REQUESTED),
  )

  canvas.addMessage(
    report!,
    stream,
    { x: stream.x },
    [drawChevrons(stream, getColour('etcd'))],
    wipe('right', REPORTED),
  )
}

export function drawCommandStorage(canvas: ChartCanvas, chart: CommandWatchChart, layout: CommandWatchLayout): void {
  const { etcd, apiServer, slots } = layout
  const isWriting = canvas.messages.some(({ kind }) => kind === 'writes')
  const stream = createBox(etcd.x + etcd.w, etcd.y + HEADER.total + 12, apiServer.x - etcd.x - etcd.w, 32)

  drawCommand(canvas, chart.command, layout.command, isWriting)
  drawEtcdWatch(canvas, stream)
  canvas.add('etcd', etcd, drawCompactColumn('etcd', etcd, canvas.t('revisions')))
  canvas.add('api', apiServer, drawCompactColumn('kube-apiserver', apiServer, canvas.t('watch-cache')))
  if (isWriting) drawWriteMessages(canvas, layout, stream)

  const firstNew = chart.revisions.findIndex(({ isNew }) => isNew)
  for (const [index, { operation, type, revision, label, isNew }] of chart.revisions.entries()) {
    const { stored, cached } = slots[index]!
    const delay = (index - firstNew) * STAGGER
    const storedCard = drawCard(stored, [operation, String(revision), label], 'etcd', isNew)
    const cachedCard = drawCard(cached, [type, `rv ${revision}`, label], 'kube-apiserver', isNew)
    canvas.add(`etcd/${revision}`, stored, storedCard, isNew ? slideIn(0, -20, STORED + delay) : morph(LEAD))
    canvas.add(`cache/${revision}`, cached, cachedCard, isNew ? slideIn(-40, 0, REPORTED + TRIP + delay) : morph(LEAD))
  }
}
