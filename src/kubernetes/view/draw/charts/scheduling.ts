/** The scheduling chart: the pod in the API server, the scheduler's three stages, and a panel that explains each. */
import type { SchedulingChart } from '../../../scenes/chart-types.ts'
import type { Box, Shape } from '../shapes.ts'
import type { ChartCanvas } from './chart-builder.ts'
import { createPath, edge, faint, getColour, ink, paper, soft } from '../shapes.ts'
import {
  centreLabel,
  createBox,
  createLabel,
  drawArrow,
  drawComponentBox,
  drawStackedName,
  fillBox,
  HIGHLIGHT,
  measureLabel,
  wrapText,
} from './chart-builder.ts'
import { CHANGE, createOverlay, fadeIn, LEAD, slideIn, TRIP, wipe } from './motion-presets.ts'
import { drawFilterStage, getNodeArea } from './scheduling-filter.ts'
import { drawLabelStage } from './scheduling-labels.ts'
import { BOUND_AT, drawScoreStage, FIT, getScoreTime } from './scheduling-scores.ts'
import { drawTotals } from './scheduling-totals.ts'

const SCHEDULER = 'kube-scheduler'
const MAX_FAILURE_LINES = 5
const STAGES = {
  filter: ['required', 'filter', 'unschedulable'],
  score: ['score', 'preferred', 'total', 'next'],
  bind: ['bind'],
}

function layOutHeader({ isPortrait }: ChartCanvas): Record<'api' | 'card' | 'scheduler' | 'stages' | 'panel', Box> {
  return isPortrait
    ? {
        api: createBox(1, 1, 428, 88),
        card: createBox(6, 26, 418, 58),
        scheduler: createBox(1, 118, 166, 32),
        stages: createBox(172, 119, 257, 30),
        panel: createBox(8, 326, 414, 228),
      }
    : {
        api: createBox(1, 1, 638, 66),
        card: createBox(170, 5, 464, 58),
        scheduler: createBox(695, 1, 172, 66),
        stages: createBox(567, 72, 300, 27),
        panel: createBox(514, 112, 353, 228),
      }
}

function drawPodCard(canvas: ChartCanvas, { pod, stage, chosen }: SchedulingChart, card: Box): void {
  const titleStyle = { size: 24, weight: 700 }
  const letterWidth = canvas.isPortrait ? 88 : 104
  // A long name gets a line of its own, and takes room from the fields.
  const isLong = measureLabel(`Pod ${pod.name}`, titleStyle) > letterWidth - 14
  const nameWidth = Math.min(Math.max(140, measureLabel(pod.name, titleStyle) + 20), card.w - 256)
  const left = card.x + (isLong ? nameWidth : letterWidth)
  const maxWidth = left - card.x - (isLong ? 18 : 14)
  const requestsText = canvas.isPortrait || isLong ? pod.requests : `requests: ${pod.requests}`
  const nodeField = isLong ? 'nodeName' : 'spec.nodeName'

  const isNew = stage === 'pending' || stage === 'next'
  const shapes = [
    fillBox(card, { fill: paper, stroke: edge, width: 1.5 }),
    createLabel(card.x + 9, card.y + 25, isLong ? pod.name : `Pod ${pod.name}`, { ...titleStyle, maxWidth }),
    createLabel(card.x + 9, card.y + 50, isLong ? `Pod, ${pod.phase}` : pod.phase, { fill: soft, maxWidth }),
    createPath(`M${left - 4} ${card.y + 8}v${card.h - 16}`, { stroke: faint, width: 1.5 }),
  ]
  canvas.add('pod', card, shapes, isNew && fadeIn(stage === 'next' ? LEAD : 0))
  const drawField = (row: number, text: string, colours: { fill?: string; text: string }): [Box, Shape[]] => {
    const box = createBox(left, card.y + 3 + row * 26, card.x + card.w - left - 4, 26)
    const label = createLabel(box.x + 6, box.y + 20, text, { mono: true, fill: colours.text, maxWidth: box.w - 8 })
    return [box, colours.fill ? [fillBox(box, { r: 5, fill: colours.fill }), label] : [label]]
  }
  const requests = drawField(0, requestsText, { text: ink })
  const highlighted = drawField(0, requestsText, HIGHLIGHT)
  if (stage === 'pending') {
    const litAt = LEAD + TRIP + CHANGE
    canvas.add('pod/requests', ...highlighted, {
      ...fadeIn(litAt),
      overlays: [createOverlay(...requests, [0, litAt + CHANGE / 2])],
    })
  } else canvas.add('pod/requests', ...requests)
  const nodeName =
    stage === 'bind'
      ? drawField(1, `${nodeField}: ${chosen}`, { fill: getColour(SCHEDULER), text: getColour(SCHEDULER, 'on') })
      : drawField(1, `${nodeField}: ${canvas.t('not-set')}`, { text: soft })
  canvas.add('pod/node', ...nodeName, (stage === 'bind' && fadeIn(BOUND_AT)) || (stage === 'next' && fadeIn(LEAD)))
}

function drawStages(canvas: ChartCanvas, { stage }: SchedulingChart, { x, y, w, h }: Box): void {
  const pitch = (w - 10) / 3
  Object.entries(STAGES).forEach(([name, stages], index) => {
    const box = createBox(x + index * pitch, y, pitch + 7, h)
    const isCurrent = stages.includes(stage)
    const outline = `M${box.x} ${y}h${box.w - 10}l10 ${h / 2}l-10 ${h / 2}h${10 - box.w}${index ? `l10 ${-h / 2}` : ''}z`
    canvas.add(`stage/${name}`, box, [
      createPath(outline, { fill: getColour(SCHEDULER, isCurrent ? undefined : 'soft') }),
      centreLabel(box, canvas.t(`stage.${name}`), {
        weight: 700,
        fill: getColour(SCHEDULER, isCurrent ? 'on' : undefined),
        maxWidth: box.w - 18,
      }),
    ])
  })
}

/** The watch event that starts the scheduler's work, or its write. */
function drawMessage(canvas: ChartCanvas, api: Box, scheduler: Box): void {
  const [message] = canvas.messages
  if (!message) return
  const isWrite = message.kind === 'writes'
  const ends: [number, number][] = canvas.isPortrait
    ? [
        [84, api.y + api.h + 2],
        [84, scheduler.y - 2],
      ]
    : [
        [api.x + api.w + 3, 34],
        [scheduler.x - 2, 34],
      ]
  const [[x, y], [endX, endY]] = ends as [[number, number], [number, number]]
  const box = canvas.isPortrait ? createBox(x - 12, y, 24, endY - y) : createBox(x, y - 12, endX - x, 24)
  const origin = canvas.isPortrait ? { y: isWrite ? endY : y } : { x: isWrite ? endX : x }
  if (isWrite)
    canvas.addMessage(
      message,
      box,
      origin,
      drawArrow(ends.toReversed(), getColour(SCHEDULER)),
      wipe(canvas.isPortrait ? 'up' : 'left', BOUND_AT - TRIP),
    )
  else
    canvas.addMessage(
      message,
      box,
      origin,
      drawArrow(ends, getColour('kube-apiserver'), '0.1 11'),
      wipe(canvas.isPortrait ? 'down' : 'right', LEAD),
    )
}

function drawLegendEntry(canvas: ChartCanvas, { name, weight }: SchedulingChart['plugins'][number], box: Box): Shape[] {
  const maxWidth = box.w - 26
  return [
    fillBox(createBox(box.x, box.y + 2, 18, 44), { r: 3, fill: getColour(SCHEDULER) }),
    createLabel(box.x + 26, box.y + 20, canvas.t('plugin', { name }), { size: 21, weight: 700, maxWidth }),
    createLabel(box.x + 26, box.y + 43, weight > 1 ? `${name} × ${weight}` : name, { fill: soft, maxWidth }),
  ]
}

/** How NodeResourcesFit arrives at its score: the mean of the two percentages. */
function drawFitTable(canvas: ChartCanvas, { plugins, nodes }: SchedulingChart, panel: Box): void {
  const heading = { ...panel, h: 48 }
  canvas.add(`legend/${FIT}`, heading, drawLegendEntry(canvas, plugins[0]!, heading), fadeIn(LEAD + CHANGE))
  const right = panel.x + panel.w - 8
  const columns = [right - 170, right - 72, right]
  const head = createBox(panel.x, panel.y + (canvas.isPortrait ? 44 : 60), panel.w, 32)
  const titles = ['CPU', canvas.t('memory'), 'score'].map((title, at) =>
    createLabel(columns[at]!, head.y + 22, title, { anchor: 'end', fill: soft }),
  )
  canvas.add(
    'table',
    head,
    [titles, createPath(`M${head.x} ${head.y + 31}h${head.w}`, { stroke: faint, width: 1.5 })],
    fadeIn(LEAD + CHANGE),
  )
  const rows = nodes.flatMap(({ name, score }) => (score ? [{ name, ...score, points: score.plugins[FIT] ?? 0 }] : []))
  const pitch = Math.min(canvas.isPortrait ? 30 : 42, 150 / rows.length)
  rows.forEach(({ name, freeCpu, freeMemory, points }, index) => {
    const box = createBox(panel.x - 6, head.y + 37 + index * pitch, panel.w + 6, pitch - 2)
    const baseline = box.y + box.h / 2 + 8
    const shapes = [
      rows.every(row => row.points <= points) ? fillBox(box, { fill: getColour(SCHEDULER, 'soft') }) : [],
      createLabel(panel.x, baseline, name, { size: 22, weight: 700, maxWidth: columns[0]! - panel.x - 68 }),
      [freeCpu, freeMemory].map((value, at) =>
        createLabel(columns[at]!, baseline, canvas.t('percent', { value }), { anchor: 'end', size: 22 }),
      ),
      createLabel(right, baseline, String(points), {
        anchor: 'end',
        size: 24,
        weight: 700,
        fill: getColour(SCHEDULER),
      }),
    ]
    canvas.add(`table/${name}`, box, shapes, fadeIn(getScoreTime(index)))
  })
}

/** A titled box of verbatim text. */
function drawDocument(
  box: Box,
  hue: typeof SCHEDULER | 'failure',
  title: string,
  lines: readonly string[],
  size = 23,
): Shape[] {
  const style = { mono: true, size, maxWidth: box.w - 28 }
  return [
    fillBox(box, { r: 10, fill: paper, stroke: getColour(hue), width: 3 }),
    createPath(`M${box.x} ${box.y + 46}v-36q0-10 10-10h${box.w - 20}q10 0 10 10v36z`, { fill: getColour(hue) }),
    createLabel(box.x + 16, box.y + 31, title, { ...style, weight: 700, fill: getColour(hue, 'on') }),
    ...lines.map((line, row) => {
      const indent = (line.length - line.trimStart().length) * 13
      return createLabel(box.x + 16 + indent, box.y + 80 + row * (size + 9), line.trimStart(), {
        ...style,
        maxWidth: style.maxWidth - indent,
      })
    }),
  ]
}

function drawBinding(canvas: ChartCanvas, { pod, chosen }: SchedulingChart, panel: Box): void {
  const box = createBox(panel.x + 10, panel.y + 8, panel.w - 12, 166)
  const lines = ['kind: Binding', 'target:', `  name: ${chosen}`]
  canvas.add(
    'binding',
    box,
    drawDocument(box, SCHEDULER, `POST pods/${pod.name}/binding`, lines),
    slideIn(0, 20, LEAD + CHANGE),
  )
  const note = createBox(box.x, box.y + box.h + 12, box.w, 28)
  canvas.add(
    'binding/note',
    note,
    [centreLabel(note, canvas.t('nothing-runs'), { size: 22, fill: soft })],
    fadeIn(BOUND_AT + TRIP),
  )
}

function drawFailure(canvas: ChartCanvas, failure: string): void {
  const wrap = (size: number) => wrapText(failure, canvas.width - 34, { mono: true, size })
  const size = canvas.isPortrait || wrap(23).length > MAX_FAILURE_LINES ? 18 : 23
  const lines = wrap(size)
  const box = createBox(2, getNodeArea(canvas).top + 8, canvas.width - 4, 68 + lines.length * (size + 9))
  canvas.add(
    'failure',
    box,
    drawDocument(box, 'failure', 'FailedScheduling', lines, size),
    slideIn(0, 20, BOUND_AT - CHANGE),
  )
}

export function drawScheduling(canvas: ChartCanvas, chart: SchedulingChart): void {
  const { api, card, scheduler, stages, panel } = layOutHeader(canvas)
  const server = drawComponentBox('kube-apiserver', api, false)
  canvas.add('api', api, [
    server.shape,
    canvas.isPortrait
      ? createLabel(12, 20, 'kube-apiserver', { size: 18, weight: 700, fill: server.colour })
      : drawStackedName('kube-apiserver', { ...api, w: card.x - api.x }, server.colour),
  ])
  drawPodCard(canvas, chart, card)
  const { shape, colour } = drawComponentBox(SCHEDULER, scheduler, true)
  const name = canvas.isPortrait
    ? centreLabel(scheduler, SCHEDULER, { weight: 700, fill: colour })
    : drawStackedName(SCHEDULER, scheduler, colour)
  canvas.add(SCHEDULER, scheduler, [shape, name])
  drawStages(canvas, chart, stages)
  drawMessage(canvas, api, scheduler)

  const { stage } = chart
  if (stage === 'pending' || stage === 'filter') return drawFilterStage(canvas, chart)
  if (stage === 'required' || stage === 'preferred') return drawLabelStage(canvas, chart)
  if (stage === 'unschedulable') return drawFailure(canvas, chart.failure!)
  if (stage !== 'score' && (stage !== 'bind' || chart.plugins.length > 1)) return drawTotals(canvas, chart)
  drawScoreStage(canvas, chart)
  if (stage === 'score') drawFitTable(canvas, chart, panel)
  else drawBinding(canvas, chart, panel)
}
