/** The scheduling chart's label stages: the pod's rules, and each node's values for the labels that they name. */
import type { CandidateNode, ComparedNode, LabelRule, SchedulingChart } from '../../../../scenes/chart-types.ts'
import type { Box, Shape } from '../../shapes.ts'
import type { ChartCanvas, LabelStyle } from '../chart-builder.ts'
import { getPoints, NODE_AFFINITY } from '../../../../scenes/scheduler-plugins.ts'
import { createCross, createTick, getColour, ink, raised, red, soft } from '../../shapes.ts'
import { createBox, createLabel, fillBox, measureLabel, wrapText } from '../chart-builder.ts'
import { CHANGE, fadeIn, LEAD, TRIP } from '../motion-presets.ts'
import {
  ACCENT,
  ACCENT_TINT,
  CANVAS_MARGIN,
  CARD_STYLE,
  CROSS_RADIUS,
  getContentTop,
  NODE_NAME_STYLE,
} from './theme.ts'

interface Span {
  text: string
  style: LabelStyle
}

interface PlacedSpan extends Span {
  x: number
  line: number
}

interface NodeRow {
  node: ComparedNode
  candidate: CandidateNode
  box: Box
  nameWidth: number
}

const RULES = { width: 330, paddingX: 12, paddingY: 8, baseline: 26, lineHeight: 24, maxLines: 10 }
const RULES_MARGIN = { right: 13, bottom: 10 }
const ROW = { height: 48, gap: 4, padding: 10, maxNameShare: 0.45, iconWidth: 38, pointsWidth: 68 }
const LABELS = { gap: 16, lineHeight: 22, maxLines: 2 }
const ELLIPSIS = { width: 20, indent: 2 }
/** From the middle of a row. */
const BASELINES = { name: 7, points: 8, singleLine: 6, firstOfTwoLines: -5 }
const TICK_SIZE = 20

export function drawLabelStage(canvas: ChartCanvas, chart: SchedulingChart): void {
  const rulesBox = drawRules(canvas, chart.labels!.rules)

  for (const [index, row] of layOutRows(canvas, chart, rulesBox).entries()) {
    const motion = fadeIn(LEAD + TRIP + index * CHANGE)
    canvas.add(`${row.node.name}/labels`, row.box, createNodeRow(canvas, chart, row), motion)
  }
}

/** Returns the box that the rules take. */
function drawRules(canvas: ChartCanvas, rules: readonly LabelRule[]): Box {
  const width = canvas.isPortrait ? canvas.width - 2 * CANVAS_MARGIN : RULES.width
  const maxWidth = width - 2 * RULES.paddingX
  const lines = rules.flatMap(rule => listRuleLines(canvas, rule, maxWidth))
  if (lines.length > RULES.maxLines) lines.splice(RULES.maxLines - 1, Infinity, { text: '…', style: {} })

  const height = lines.length * RULES.lineHeight + 2 * RULES.paddingY
  const box = createBox(CANVAS_MARGIN, getContentTop(canvas), width, height)
  const labels = lines.map(({ text, style }, row) =>
    createLabel(box.x + RULES.paddingX, box.y + RULES.baseline + row * RULES.lineHeight, text, { ...style, maxWidth }),
  )

  canvas.add('rules', box, [fillBox(box, CARD_STYLE), labels], fadeIn(LEAD))
  return box
}

function listRuleLines(canvas: ChartCanvas, { source, weight = 0, terms }: LabelRule, maxWidth: number): Span[] {
  const style = { mono: true, size: 18 }

  return terms.flatMap((requirements, index) => {
    const heading = canvas.t('label-rule', { source: index > 0 ? 'alternative' : source, weight })
    const lines = requirements.flatMap(requirement => wrapText(requirement, maxWidth, style))
    return [{ text: heading, style: { weight: 700, fill: ACCENT } }, ...lines.map(text => ({ text, style }))]
  })
}

/** The rows are to the right of the rules, or below them on a phone. */
function layOutRows(canvas: ChartCanvas, { nodes, labels }: SchedulingChart, rulesBox: Box): NodeRow[] {
  const left = canvas.isPortrait ? rulesBox.x : rulesBox.x + rulesBox.w + RULES_MARGIN.right
  const top = canvas.isPortrait ? rulesBox.y + rulesBox.h + RULES_MARGIN.bottom : rulesBox.y
  const width = canvas.width - left - CANVAS_MARGIN

  const widestName = Math.max(...nodes.map(({ label }) => measureLabel(label, NODE_NAME_STYLE)))
  const nameWidth = Math.min(width * ROW.maxNameShare, widestName)

  return labels!.nodes.map((node, index) => ({
    node,
    candidate: nodes.find(({ name }) => name === node.name)!,
    box: createBox(left, top + index * (ROW.height + ROW.gap), width, ROW.height),
    nameWidth,
  }))
}

function createNodeRow(canvas: ChartCanvas, chart: SchedulingChart, row: NodeRow): Shape[] {
  const { node, candidate, box, nameWidth } = row
  const colours = getRowColours(chart, node)
  const nameBaseline = box.y + box.h / 2 + BASELINES.name

  const isRequired = chart.stage === 'required'
  const verdictWidth = isRequired ? ROW.iconWidth : ROW.pointsWidth
  const indent = nameWidth + ROW.padding + LABELS.gap
  const labelsBox = createBox(box.x + indent, box.y, box.w - indent - verdictWidth, box.h)

  return [
    fillBox(box, { fill: colours.background }),
    createLabel(box.x + ROW.padding, nameBaseline, candidate.label, { ...NODE_NAME_STYLE, maxWidth: nameWidth }),
    ...createSpanLabels(listLabelSpans(canvas, node, colours.text), labelsBox),
    ...(isRequired ? createMatchIcon(row) : [createAffinityPoints(row)]),
  ]
}

function getRowColours({ stage }: SchedulingChart, { isMatch }: ComparedNode): { background: string; text: string } {
  if (isMatch) return { background: ACCENT_TINT, text: ink }
  if (stage === 'required') return { background: getColour('failure', 'soft'), text: red }
  return { background: raised, text: ink }
}

/** The deciding labels come first. The rules show a key's prefix, so it is repeated only to tell two keys apart. */
function listLabelSpans(canvas: ChartCanvas, { labels }: ComparedNode, decidingColour: string): Span[] {
  const stripPrefix = (key: string) => key.slice(key.indexOf('/') + 1)
  const needsPrefix = new Set(labels.map(({ name }) => stripPrefix(name))).size < labels.length
  const sorted = labels.toSorted((a, b) => Number(b.isDeciding) - Number(a.isDeciding))

  return sorted.map(({ name, value, isDeciding }) => {
    const key = needsPrefix ? name : stripPrefix(name)
    const text = value === undefined ? canvas.t('no-label', { name: key }) : `${key}=${value}`
    return { text, style: { size: 18, weight: isDeciding ? 700 : 500, fill: isDeciding ? decidingColour : soft } }
  })
}

/** Shows two lines of spans, and an ellipsis for the rest. */
function createSpanLabels(spans: readonly Span[], box: Box): Shape[] {
  const maxWidth = box.w - ELLIPSIS.width
  const visible = wrapSpans(spans, maxWidth).filter(({ line }) => line < LABELS.maxLines)
  const isWrapped = visible.some(({ line }) => line > 0)
  const baseline = box.y + box.h / 2 + (isWrapped ? BASELINES.firstOfTwoLines : BASELINES.singleLine)

  const labels = visible.map(({ text, style, x, line }) =>
    createLabel(box.x + x, baseline + line * LABELS.lineHeight, text, { ...style, maxWidth }),
  )
  if (visible.length === spans.length) return labels

  const ellipsisX = box.x + maxWidth + ELLIPSIS.indent
  return [...labels, createLabel(ellipsisX, baseline + LABELS.lineHeight, '…', { size: 18, fill: soft })]
}

function wrapSpans(spans: readonly Span[], maxWidth: number): PlacedSpan[] {
  const placed: PlacedSpan[] = []
  let x = 0
  let line = 0

  for (const span of spans) {
    const width = measureLabel(span.text, span.style)
    if (x > 0 && x + width > maxWidth) {
      x = 0
      line++
    }
    placed.push({ ...span, x, line })
    x += width + LABELS.gap
  }

  return placed
}

function createMatchIcon({ node, box }: NodeRow): Shape[] {
  const x = box.x + box.w - ROW.padding - CROSS_RADIUS
  const y = box.y + box.h / 2
  return node.isMatch ? [createTick(x, y, ACCENT, TICK_SIZE)] : createCross(x, y, CROSS_RADIUS)
}

function createAffinityPoints({ node, candidate, box }: NodeRow): Shape {
  const text = `+${getPoints(candidate, NODE_AFFINITY)}`
  const style: LabelStyle = { ...NODE_NAME_STYLE, anchor: 'end', fill: node.isMatch ? ACCENT : soft }

  return createLabel(box.x + box.w - ROW.padding, box.y + box.h / 2 + BASELINES.points, text, style)
}
