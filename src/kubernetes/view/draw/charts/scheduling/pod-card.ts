/** The pod in the scheduling chart's header: its name and phase on the left, its requests and node on the right. */
import type { SchedulingChart } from '../../../../scenes/chart-types.ts'
import type { Box, Shape } from '../../shapes.ts'
import type { ChartCanvas } from '../chart-builder.ts'
import { isBoundTo } from '../../../../scenes/scheduler-plugins.ts'
import { createPath, ink, soft } from '../../shapes.ts'
import { createBox, createLabel, fillBox, HIGHLIGHT, measureLabel } from '../chart-builder.ts'
import { CHANGE, createOverlay, fadeIn, LEAD } from '../motion-presets.ts'
import { pickFittingText } from './text.ts'
import { ACCENT, CARD_STYLE, DIVIDER_STYLE, ON_ACCENT } from './theme.ts'
import { POD_REQUESTS_AT, WRITTEN_AT } from './timing.ts'

interface PodCardLayout {
  box: Box
  /** A long name gets a line of its own, and takes room from the fields. */
  hasLongName: boolean
  maxTitleWidth: number
  fieldsLeft: number
}

const TITLE_STYLE = { size: 24, weight: 700 }
const TITLE = { indent: 9, lineHeight: 25 }
const SHORT_TITLE = { width: 104, portraitWidth: 88, totalPadding: 14 }
const LONG_TITLE = { minWidth: 140, extraWidth: 20, totalPadding: 18 }
const FIELD = { top: 3, height: 26, minWidth: 256, margin: 4, indent: 6, totalPadding: 8, baseline: 20 }
const DIVIDER_INSET = 8

export function drawPodCard(canvas: ChartCanvas, chart: SchedulingChart, box: Box): void {
  const layout = layOutCard(canvas, chart.pod.name, box)

  drawTitledCard(canvas, chart, layout)
  drawRequestsField(canvas, chart, layout)
  drawNodeNameField(canvas, chart, layout)
}

function layOutCard({ isPortrait }: ChartCanvas, podName: string, box: Box): PodCardLayout {
  const shortWidth = isPortrait ? SHORT_TITLE.portraitWidth : SHORT_TITLE.width
  const maxTitleWidth = shortWidth - SHORT_TITLE.totalPadding
  const hasLongName = measureLabel(`Pod ${podName}`, TITLE_STYLE) > maxTitleWidth
  if (!hasLongName) return { box, hasLongName, maxTitleWidth, fieldsLeft: box.x + shortWidth }

  const preferredWidth = Math.max(LONG_TITLE.minWidth, measureLabel(podName, TITLE_STYLE) + LONG_TITLE.extraWidth)
  const width = Math.min(preferredWidth, box.w - FIELD.minWidth)
  return { box, hasLongName, maxTitleWidth: width - LONG_TITLE.totalPadding, fieldsLeft: box.x + width }
}

function drawTitledCard(canvas: ChartCanvas, { pod, stage }: SchedulingChart, layout: PodCardLayout): void {
  const { box, hasLongName, maxTitleWidth: maxWidth, fieldsLeft } = layout
  const title = hasLongName ? pod.name : `Pod ${pod.name}`
  const subtitle = hasLongName ? `Pod, ${pod.phase}` : pod.phase

  const shapes = [
    fillBox(box, CARD_STYLE),
    createLabel(box.x + TITLE.indent, box.y + TITLE.lineHeight, title, { ...TITLE_STYLE, maxWidth }),
    createLabel(box.x + TITLE.indent, box.y + 2 * TITLE.lineHeight, subtitle, { fill: soft, maxWidth }),
    createPath(`M${fieldsLeft - FIELD.margin} ${box.y + DIVIDER_INSET}v${box.h - 2 * DIVIDER_INSET}`, DIVIDER_STYLE),
  ]

  const isNewPod = stage === 'pending' || stage === 'next'
  canvas.add('pod', box, shapes, isNewPod && fadeIn(stage === 'next' ? LEAD : 0))
}

function drawRequestsField(canvas: ChartCanvas, { pod, stage }: SchedulingChart, layout: PodCardLayout): void {
  const box = getFieldBox(layout, 0)
  const text = pickField(box, listRequestTexts(pod.requests))
  const plainField = createField(box, text, ink)
  if (stage !== 'pending') return canvas.add('pod/requests', box, plainField)

  // The plain field stays until the highlighted one has faded in.
  const overlays = [createOverlay(box, plainField, [0, POD_REQUESTS_AT + CHANGE / 2])]
  const highlightedField = createField(box, text, HIGHLIGHT.text, HIGHLIGHT.fill)
  canvas.add('pod/requests', box, highlightedField, { ...fadeIn(POD_REQUESTS_AT), overlays })
}

/** From the fullest to the shortest, which has only the first request. */
function listRequestTexts(requests: string): string[] {
  const items = requests.split(', ')
  const shortened = items.slice(1).map((_, index) => `${items.slice(0, -1 - index).join(', ')}, …`)
  return [`requests: ${requests || '{}'}`, requests, ...shortened]
}

function drawNodeNameField(canvas: ChartCanvas, chart: SchedulingChart, layout: PodCardLayout): void {
  const box = getFieldBox(layout, 1)
  const format = (value: string) => pickField(box, [`spec.nodeName: ${value}`, `nodeName: ${value}`, value])
  const emptyField = createField(box, format(canvas.t('not-set')), soft)
  const node = chart.nodes.find(candidate => isBoundTo(chart, candidate))
  if (!node) return canvas.add('pod/node', box, emptyField, chart.stage === 'next' && fadeIn(LEAD))

  const field = createField(box, format(node.label), ON_ACCENT, ACCENT)
  if (chart.stage === 'bind') return canvas.add('pod/node', box, field, fadeIn(WRITTEN_AT))

  // A further replica's field is empty until its binding arrives, even if the last replica went to the same node.
  const overlays = [createOverlay(box, emptyField, [CHANGE, WRITTEN_AT])]
  canvas.add(`pod/node/${chart.pod.name}`, box, field, { ...fadeIn(WRITTEN_AT), overlays })
}

function pickField(box: Box, texts: readonly string[]): string {
  return pickFittingText(texts, box.w - FIELD.totalPadding, { mono: true })
}

function getFieldBox({ box, fieldsLeft }: PodCardLayout, row: number): Box {
  const width = box.x + box.w - fieldsLeft - FIELD.margin
  return createBox(fieldsLeft, box.y + FIELD.top + row * FIELD.height, width, FIELD.height)
}

function createField(box: Box, text: string, colour: string, background?: string): Shape[] {
  const style = { mono: true, fill: colour, maxWidth: box.w - FIELD.totalPadding }
  const label = createLabel(box.x + FIELD.indent, box.y + FIELD.baseline, text, style)
  return background ? [fillBox(box, { r: 5, fill: background }), label] : [label]
}
