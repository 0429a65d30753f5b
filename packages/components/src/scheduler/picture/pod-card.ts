/** The pod as the API server has it: its name, its phase, the fields that the scheduler reads, and its node. */
import type { ChartCanvas, LabelStyle } from '#scenes/charts'
import type { SchedulingChart } from '#scenes/frames'
import type { Box, Shape } from '#scenes/shapes'
import type { PodField } from './pod-fields.ts'
import {
  CHANGE,
  createBox,
  createLabel,
  createOverlay,
  fadeIn,
  fillBox,
  HIGHLIGHT,
  LEAD,
  measureLabel,
} from '#scenes/charts'
import { createPath, getColour, getHexagonPathData, ink, paper, soft } from '#scenes/shapes'
import { getTargetLabel, getUncutName, isAdmission } from '../script/scheduler-filters.ts'
import { isBoundTo } from '../script/scheduler-plugins.ts'
import { clampLines, pickFittingText, wrapAnywhere } from './text.ts'
import { ACCENT, ON_ACCENT } from './theme.ts'
import { POD_LANDS_AT, WRITTEN_AT } from './timing.ts'

/** A scene's fields, wrapped to its card. */
export interface CardContent {
  /** The pod's name, if it needs lines of its own below the title. */
  nameLines: string[]
  fields: PodField[]
  /** Without the title and `nodeName`. */
  lineCount: number
  size: number
  lineHeight: number
}

const TITLE = { height: 29, baseline: 22, radius: 10, indent: 31, gap: 8, style: { size: 20, weight: 700 } }
/** The baseline is a share of the line's height. */
const FIELD = { margin: 3, padding: 3, baseline: 0.78, indent: 10 }
const LARGE = { size: 20, lineHeight: 25 }
const SMALL = { size: 18, lineHeight: 21 }
const NAME_STYLE = { ...TITLE.style, size: SMALL.size }
const MAX_NAME_LINES = 3
const NODE_NAME = 'nodeName: '
const PADDING_BOTTOM = 3

export function getCardHeight(content: Omit<CardContent, 'fields'>): number {
  return getTitleHeight(content) + (content.lineCount + 1) * content.lineHeight + PADDING_BOTTOM
}

function getTitleHeight({ nameLines }: Pick<CardContent, 'nameLines'>): number {
  return TITLE.height + nameLines.length * SMALL.lineHeight
}

/** The width at which the name fits beside the phase. */
export function measureTitle({ name, phase }: SchedulingChart['pod']): number {
  return Math.ceil(TITLE.indent + measureLabel(name, NAME_STYLE) + measureLabel(phase) + 2 * TITLE.gap)
}

function wrapName(pod: SchedulingChart['pod'], width: number): string[] {
  if (measureTitle(pod) <= width) return []
  return clampLines(wrapAnywhere(pod.name, width - 2 * TITLE.gap, NAME_STYLE), MAX_NAME_LINES)
}

/**
 * Fits the fields into a card of at most this size, in large type if they all fit as they are.
 * Requests that aren't in `readIds` are left out first.
 */
export function fitFields(
  pod: SchedulingChart['pod'],
  fields: readonly PodField[],
  readIds: readonly string[],
  width: number,
  height: number,
): CardContent {
  const maxWidth = width - 2 * (FIELD.margin + FIELD.padding)
  const wrap = (size: number) =>
    fields.map(field => ({
      ...field,
      lines: field.lines.flatMap((line, index) =>
        wrapAnywhere(line, maxWidth - getIndent(field, index), { mono: true, size }),
      ),
    }))

  const nameLines = wrapName(pod, width)
  const large = { ...LARGE, nameLines, fields: wrap(LARGE.size), lineCount: countLines(fields) }
  if (countLines(large.fields) === large.lineCount && getCardHeight(large) <= height) return large

  const maxLines = Math.max(
    0,
    Math.floor((height - getCardHeight({ ...SMALL, nameLines, lineCount: 0 })) / SMALL.lineHeight),
  )
  const isUnread = ({ id, isRequest = false }: PodField) => isRequest && !readIds.includes(id)
  const kept = dropUntilFitting(wrap(SMALL.size), maxLines, isUnread)
  return { ...SMALL, nameLines, fields: kept, lineCount: Math.min(maxLines, countLines(kept)) }
}

/** The width at which no line wraps in small type, or touches the edge. */
export function measureCard(fields: readonly PodField[]): number {
  const widths = fields.flatMap(field =>
    field.lines.map((line, index) => getIndent(field, index) + measureLabel(line, { mono: true, size: SMALL.size })),
  )
  return Math.ceil(Math.max(0, ...widths)) + FIELD.indent + 2 * (FIELD.margin + FIELD.padding)
}

function getIndent({ isFlat }: Pick<PodField, 'isFlat'>, lineIndex: number): number {
  return lineIndex > 0 && !isFlat ? FIELD.indent : 0
}

function countLines(fields: readonly PodField[]): number {
  return fields.flatMap(({ lines }) => lines).length
}

function dropUntilFitting(fields: PodField[], maxLines: number, isOptional: (field: PodField) => boolean): PodField[] {
  const last = fields.findLast(isOptional)
  if (!last || countLines(fields) <= maxLines) return fields

  return dropUntilFitting(
    fields.filter(field => field !== last),
    maxLines,
    isOptional,
  )
}

/** On a crowded card, the requests that this step doesn't read give way, then the rules' last lines, then whole fields. */
function selectFields({ fields, lineCount }: CardContent, isRead: (field: PodField) => boolean): PodField[] {
  const kept = dropUntilFitting(fields, lineCount, field => Boolean(field.isRequest) && !isRead(field))
  const counts = new Map(kept.map(field => [field, field.lines.length]))
  let excess = countLines(kept) - lineCount

  for (const minCount of [2, 1]) {
    for (const field of kept.toReversed().sort((a, b) => Number(isRead(a)) - Number(isRead(b)))) {
      const cut = Math.max(0, Math.min(excess, counts.get(field)! - minCount))
      counts.set(field, counts.get(field)! - cut)
      excess -= cut
    }
  }

  const shortened = kept.map(field => cutLines(field, counts.get(field)!))
  return dropUntilFitting(shortened, lineCount, field => !isRead(field)).slice(0, lineCount)
}

function cutLines(field: PodField, count: number): PodField {
  const lines = field.lines.slice(0, count)
  return count < field.lines.length ? { ...field, lines: lines.with(-1, `${lines.at(-1)}…`) } : field
}

/** Highlights the fields in `readIds`. */
export function drawPodCard(
  canvas: ChartCanvas,
  chart: SchedulingChart,
  content: CardContent,
  readIds: readonly string[],
  box: Box,
): void {
  const isRead = ({ id }: PodField) => readIds.includes(id)
  const getFieldBox = (line: number, count: number) =>
    createBox(
      box.x + FIELD.margin,
      box.y + getTitleHeight(content) + line * content.lineHeight,
      box.w - 2 * FIELD.margin,
      count * content.lineHeight,
    )
  const style = { mono: true, size: content.size }

  drawTitle(canvas, chart, content, box)

  const fields = selectFields(content, isRead)
  for (const [index, field] of fields.entries()) {
    const fieldBox = getFieldBox(countLines(fields.slice(0, index)), field.lines.length)
    const isHighlighted = isRead(field) && chart.stage !== 'bind'
    const shapes = isHighlighted
      ? createField(fieldBox, field, { ...style, fill: HIGHLIGHT.text }, HIGHLIGHT.fill)
      : createField(fieldBox, field, { ...style, fill: ink })
    canvas.add(`pod/field/${index}`, fieldBox, shapes, chart.stage !== 'pending' && fadeIn(LEAD))
  }

  drawNodeName(canvas, chart, getFieldBox(content.lineCount, 1), style)
}

function drawTitle(canvas: ChartCanvas, { pod, stage }: SchedulingChart, { nameLines }: CardContent, box: Box): void {
  const baseline = box.y + TITLE.baseline
  const right = box.x + box.w - TITLE.gap
  const maxWidth = right - measureLabel(pod.phase) - TITLE.gap - box.x - TITLE.indent
  const name = pickFittingText([`Pod ${pod.name}`, pod.name, 'Pod'], maxWidth, TITLE.style)
  const hexagon = getHexagonPathData(box.x + TITLE.indent / 2, box.y + TITLE.height / 2, TITLE.radius)
  const createPhase = (phase: string) => [createLabel(right, baseline, phase, { anchor: 'end', fill: soft })]
  const isRunning = pod.phase === 'Running'

  const shapes = [
    fillBox(box, { r: 6, fill: paper }),
    createPath(hexagon, { fill: getColour('kubelet') }),
    createLabel(box.x + TITLE.indent, baseline, name, { ...TITLE.style, maxWidth }),
    ...nameLines.map((line, row) =>
      createLabel(box.x + TITLE.gap, baseline + (row + 1) * SMALL.lineHeight, line, NAME_STYLE),
    ),
    ...(isRunning ? [] : createPhase(pod.phase)),
  ]
  canvas.add('pod', box, shapes, stage === 'next' && fadeIn(0))
  if (!isRunning) return

  // A pod is Pending until it has landed on its node.
  const titleBox = { ...box, h: TITLE.height }
  const overlays = [createOverlay(titleBox, createPhase('Pending'), [0, POD_LANDS_AT])]
  canvas.add(`pod/phase/${pod.name}`, titleBox, createPhase(pod.phase), { ...fadeIn(POD_LANDS_AT), overlays })
}

function drawNodeName(canvas: ChartCanvas, chart: SchedulingChart, box: Box, style: LabelStyle): void {
  const maxLength =
    Math.floor((box.w - 2 * FIELD.padding) / measureLabel('x', { ...style, size: SMALL.size })) - NODE_NAME.length
  const format = (value: string) => ({
    lines: [NODE_NAME + (value.length > maxLength ? `…${value.slice(1 - maxLength)}` : value)],
  })
  if (isAdmission(chart))
    return canvas.add(
      'pod/node',
      box,
      createField(box, format(getTargetLabel(chart)), { ...style, fill: HIGHLIGHT.text }, HIGHLIGHT.fill),
    )

  const emptyField = createField(box, format(canvas.t('not-set')), { ...style, fill: soft })
  const node = chart.nodes.find(candidate => isBoundTo(chart, candidate))
  if (!node) return canvas.add('pod/node', box, emptyField)

  const field = createField(box, format(getUncutName(node)), { ...style, fill: ON_ACCENT }, ACCENT)
  if (chart.stage === 'bind') return canvas.add('pod/node', box, field, fadeIn(WRITTEN_AT))

  // A further replica's field is empty until its binding arrives, even if the last replica went to the same node.
  const overlays = [createOverlay(box, emptyField, [CHANGE, WRITTEN_AT])]
  canvas.add(`pod/node/${chart.pod.name}`, box, field, { ...fadeIn(WRITTEN_AT), overlays })
}

/** After a full line, the ellipsis replaces the last character. The label would otherwise be cut in the middle too. */
function fitEllipsis(line: string, maxWidth: number): string {
  const isTooWide = line.endsWith('…') && measureLabel(line, { mono: true, size: SMALL.size }) > maxWidth
  return isTooWide ? `${line.slice(0, -2)}…` : line
}

function createField(box: Box, field: Omit<PodField, 'id'>, style: LabelStyle, background?: string): Shape[] {
  const { lines } = field
  const labels = lines.map((line, index) => {
    const indent = FIELD.padding + getIndent(field, index)
    const maxWidth = box.w - indent - FIELD.padding
    const baseline = box.y + (index + FIELD.baseline) * (box.h / lines.length)
    return createLabel(box.x + indent, baseline, fitEllipsis(line, maxWidth), { ...style, maxWidth })
  })

  return background ? [fillBox(box, { r: 4, fill: background }), ...labels] : labels
}
