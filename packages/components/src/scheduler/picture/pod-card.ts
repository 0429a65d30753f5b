/** The pod as the API server has it: its name, what it asks for, and its node. */
import type { ChartCanvas, LabelStyle } from '#scenes/charts'
import type { SchedulingChart } from '#scenes/frames'
import type { Box, Shape } from '#scenes/shapes'
import type { Translate } from './text.ts'
import {
  centreLabel,
  CHANGE,
  clampLines,
  createBox,
  createLabel,
  createOverlay,
  drawComponentBox,
  fadeIn,
  fillBox,
  LEAD,
  measureLabel,
  pickFittingText,
  wrapAnywhere,
  wrapFittingText,
} from '#scenes/charts'
import { drawHexagonPod, drawInlineVerdict } from '#scenes/jars'
import { getColour, ink, paper, red, soft } from '#scenes/shapes'
import { getTargetLabel, getUncutName, isAdmission } from '../script/scheduler-filters.ts'
import { isBoundTo } from '../script/scheduler-plugins.ts'
import { describeRequests, listBlockingRules, listPodRules } from './pod-rules.ts'
import { ACCENT, ON_ACCENT } from './theme.ts'
import { getWrittenTime } from './timing.ts'

interface CardItem {
  /** From the fullest wording to the shortest. */
  texts: readonly string[]
  style: LabelStyle
}

/** Positions are from the card's top left corner. */
export interface CardContent {
  runs: { text: string; x: number; row: number; style: LabelStyle }[]
  /** Where `nodeName` is. */
  field: Box
  height: number
}

/** The height of the card's first row, and of the stages beside it. */
export const STRIP_HEIGHT = 44

const ROW = { height: 23, baseline: 29, padding: 10, gap: 20, firstGap: 6 }
const HEXAGON = { w: 30, h: 34, gap: 8 }
const FIELD = { height: 32, margin: 6, padding: 8, prefix: 'nodeName: ' }
const FIELD_STYLE = { mono: true, size: 20, weight: 600 }
const POD_STYLE = { weight: 700, fill: getColour('kubelet') }
const RULE_STYLE = { size: 19, weight: 600, fill: ink }
const MAX_NAME_LINES = 3

function hasFailed({ failure }: SchedulingChart): boolean {
  return failure !== undefined
}

/** The pods that have a node by the end of the step. */
export function listPlacements(chart: SchedulingChart): { pod: string; node: string }[] {
  const node = chart.nodes.find(candidate => isBoundTo(chart, candidate))
  const later = (chart.laterPods ?? []).map(({ name, node }) => ({ pod: name, node }))
  const placements = node ? [{ pod: chart.pod.name, node: getUncutName(node) }, ...later] : []

  return placements.sort((a, b) => Number(a.pod > b.pod) - Number(a.pod < b.pod))
}

/** Once the pod has failed, the rules that hold it back come first, in red. */
export function listCardItems(t: Translate, chart: SchedulingChart): CardItem[] {
  const blocking = hasFailed(chart) ? listBlockingRules(t, chart) : []
  const others = listPodRules(t, chart).filter(({ id }) => !blocking.some(rule => rule.id === id))
  const requests = describeRequests(t, chart)

  return [
    ...(requests.length > 0 ? [{ texts: requests, style: POD_STYLE }] : []),
    ...(hasFailed(chart) && isAdmission(chart)
      ? [{ texts: [FIELD.prefix + getTargetLabel(chart), 'nodeName'], style: RULE_STYLE }]
      : []),
    ...blocking.map(({ texts }) => ({ texts, style: { ...RULE_STYLE, weight: 700, fill: red } })),
    ...others.map(({ texts }) => ({ texts, style: RULE_STYLE })),
  ]
}

function getFailureText({ failureReason }: SchedulingChart): string {
  return failureReason ? `Failed: ${failureReason}` : 'Pending'
}

function getRowOffset(row: number): number {
  return row > 0 ? ROW.firstGap + row * ROW.height : 0
}

/** The field has the same width in every step. */
function measureField(charts: readonly SchedulingChart[]): number {
  const texts = charts.flatMap(chart => [
    `${FIELD.prefix}${isAdmission(chart) ? getTargetLabel(chart) : '?'}`,
    ...listPlacements(chart).map(({ node }) => FIELD.prefix + node),
    ...(hasFailed(chart) ? [getFailureText(chart)] : []),
  ])

  return Math.max(...texts.map(text => measureLabel(text, FIELD_STYLE))) + 2 * FIELD.padding
}

/** Fills the first row beside the field, and then up to `maxRows` more. What doesn't fit is counted. */
export function layOutCard(
  t: Translate,
  chart: SchedulingChart,
  charts: readonly SchedulingChart[],
  { width, maxRows }: { width: number; maxRows: number },
): CardContent {
  const { name } = chart.pod
  const left = ROW.padding + HEXAGON.w + HEXAGON.gap
  const fieldWidth = Math.min(measureField(charts), width - 2 * FIELD.margin)
  const nameWidth = Math.max(...charts.map(({ pod }) => measureLabel(pod.name, POD_STYLE)))
  const isFieldBeside = left + nameWidth + ROW.padding + fieldWidth + FIELD.margin <= width
  const getRight = (row: number) => width - ROW.padding - (row === 0 && isFieldBeside ? fieldWidth + FIELD.margin : 0)

  const nameLines = clampLines(wrapAnywhere(name, width - ROW.padding - left, POD_STYLE), MAX_NAME_LINES)
  const runs: CardContent['runs'] =
    name.length > 1 ? nameLines.map((text, row) => ({ text, x: left, row, style: POD_STYLE })) : []
  const lastRow = nameLines.length - 1 + maxRows
  const getEnd = () => {
    const last = runs.at(-1)
    return last ? { row: last.row, x: last.x + measureLabel(last.text, last.style) + ROW.gap } : { row: 0, x: left }
  }

  const items = listCardItems(t, chart)
  for (const [index, { texts, style }] of items.entries()) {
    const { row, x } = getEnd()
    const count = `+${items.length - index}`
    const reserved = index < items.length - 1 ? measureLabel(count) + ROW.gap : 0
    const getRoom = (at: number, from: number) => getRight(at) - from - (at === lastRow ? reserved : 0)
    const candidates = row < lastRow ? texts.slice(0, 1) : texts
    const text = candidates.find(candidate => measureLabel(candidate, style) <= getRoom(row, x))

    if (text) {
      runs.push({ text, x, row, style })
    } else if (row < lastRow) {
      const maxWidth = getRoom(lastRow, ROW.padding)
      const lines = wrapFittingText(texts, maxWidth, lastRow - row, style)
      const size = lines.some(line => measureLabel(line, style) > maxWidth) ? { size: 18 } : {}
      runs.push(
        ...lines.map((line, at) => ({ text: line, x: ROW.padding, row: row + 1 + at, style: { ...style, ...size } })),
      )
    } else {
      runs.push({ text: count, x, row, style: { ...RULE_STYLE, fill: soft } })
      break
    }
  }

  const textHeight = STRIP_HEIGHT + getRowOffset(getEnd().row)
  const fieldTop = isFieldBeside ? FIELD.margin : textHeight - 2
  const field = createBox(width - FIELD.margin - fieldWidth, fieldTop, fieldWidth, FIELD.height)
  return { runs, field, height: Math.max(textHeight, fieldTop + FIELD.height + FIELD.margin) }
}

/** A longer name than one letter is beside the hexagon, which is then only an icon. */
function drawHexagon(x: number, y: number, name: string): Shape[] {
  const { w, h } = HEXAGON
  const box = createBox(x, y + (STRIP_HEIGHT - h) / 2, w, h)

  return drawHexagonPod(box, { id: name, texts: [name.length > 1 ? '' : name], state: 'trial' })
}

/** A name that is too long loses its start, because names differ at their end. */
function drawNodeName(box: Box, node: string, prefix = FIELD.prefix): Shape[] {
  const style = { ...FIELD_STYLE, fill: ON_ACCENT, maxWidth: box.w - FIELD.padding }
  const maxLength = Math.floor(style.maxWidth / measureLabel('x', { ...style, size: 18 })) - prefix.length
  const text = pickFittingText([prefix + node, `${prefix}…${node.slice(1 - maxLength)}`], style.maxWidth, style)

  return [fillBox(box, { r: 6, fill: ACCENT }), centreLabel(box, text, style)]
}

function drawFailure(box: Box, text: string): Shape[] {
  const border = fillBox(box, { r: 6, fill: paper, stroke: red, width: 2 })
  return [border, ...drawInlineVerdict('failed', [text, 'Failed'], box)]
}

function drawField(canvas: ChartCanvas, chart: SchedulingChart, box: Box): void {
  const id = chart.stage === 'next' ? `pod/node/${chart.pod.name}` : 'pod/node'
  const written = fadeIn(getWrittenTime(chart))
  if (hasFailed(chart)) return canvas.add(id, box, drawFailure(box, getFailureText(chart)), written)
  if (isAdmission(chart)) return canvas.add(id, box, drawNodeName(box, getTargetLabel(chart)))

  const unset = [centreLabel(box, `${FIELD.prefix}?`, { ...FIELD_STYLE, weight: 500, fill: soft })]
  const [placement] = listPlacements(chart)
  if (!placement) return canvas.add(id, box, unset)

  // A further replica's field is empty until its binding arrives.
  const overlays = chart.stage === 'next' ? [createOverlay(box, unset, [CHANGE, getWrittenTime(chart)])] : []
  canvas.add(id, box, drawNodeName(box, placement.node), { ...written, overlays })
}

/** Several pods share the card, each with its node. */
function drawPlacements(canvas: ChartCanvas, chart: SchedulingChart, box: Box): void {
  const placements = listPlacements(chart)
  const width = (box.w - FIELD.margin) / placements.length
  const indent = ROW.padding + HEXAGON.w + HEXAGON.gap

  for (const [index, { pod, node }] of placements.entries()) {
    const x = box.x + index * width
    const field = createBox(x + indent, box.y + FIELD.margin, width - indent, FIELD.height)
    canvas.add(`pod/${pod}`, createBox(x, box.y, indent, STRIP_HEIGHT), drawHexagon(x + ROW.padding, box.y, pod))
    canvas.add(`pod/node/${pod}`, field, drawNodeName(field, node, ''), fadeIn(getWrittenTime(chart)))
  }
}

export function drawPodCard(canvas: ChartCanvas, chart: SchedulingChart, { runs, field }: CardContent, box: Box): void {
  canvas.add('api', box, [drawComponentBox('kube-apiserver', box, false).shape])
  if (chart.laterPods) return drawPlacements(canvas, chart, box)

  const labels = runs.map(({ text, x, row, style }) =>
    createLabel(box.x + x, box.y + ROW.baseline + getRowOffset(row), text, style),
  )
  const motion = chart.stage === 'unschedulable' && fadeIn(LEAD)
  canvas.add('pod', box, [drawHexagon(box.x + ROW.padding, box.y, chart.pod.name), labels], motion)
  drawField(canvas, chart, { ...field, x: box.x + field.x, y: box.y + field.y })
}
