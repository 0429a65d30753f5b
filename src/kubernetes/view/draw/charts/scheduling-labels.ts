/** The scheduling chart's label stages: the pod's rules, and each node's values for the labels that they name. */
import type { ComparedNode, LabelRule, SchedulingChart } from '../../../scenes/chart-types.ts'
import type { Box, Shape } from '../shapes.ts'
import type { ChartCanvas, LabelStyle } from './chart-builder.ts'
import { createCross, createTick, edge, getColour, ink, paper, raised, red, soft } from '../shapes.ts'
import { createBox, createLabel, fillBox, measureLabel, wrapText } from './chart-builder.ts'
import { CHANGE, fadeIn, LEAD, TRIP } from './motion-presets.ts'
import { getNodeArea } from './scheduling-filter.ts'
import { AFFINITY, getPoints } from './scheduling-scores.ts'

interface Span {
  text: string
  style: LabelStyle
}

const SCHEDULER = 'kube-scheduler'
const LINE_HEIGHT = 24
const MAX_RULE_LINES = 10
const RULES_WIDTH = 330
const ROW_HEIGHT = 48
const NAME_STYLE = { size: 22, weight: 700 }
const LABEL_GAP = 16

function listRuleLines(canvas: ChartCanvas, { source, weight = 0, terms }: LabelRule, width: number): Span[] {
  const style = { mono: true, size: 18 }
  return terms.flatMap((requirements, index) => [
    {
      text: canvas.t('label-rule', { source: index > 0 ? 'alternative' : source, weight }),
      style: { weight: 700, fill: getColour(SCHEDULER) },
    },
    ...requirements.flatMap(requirement => wrapText(requirement, width, style)).map(text => ({ text, style })),
  ])
}

/** Returns the box that the rules take. */
function drawRules(canvas: ChartCanvas, rules: readonly LabelRule[]): Box {
  const width = canvas.isPortrait ? canvas.width - 2 : RULES_WIDTH
  const maxWidth = width - 24
  const lines = rules.flatMap(rule => listRuleLines(canvas, rule, maxWidth))
  if (lines.length > MAX_RULE_LINES) lines.splice(MAX_RULE_LINES - 1, Infinity, { text: '…', style: {} })

  const box = createBox(1, getNodeArea(canvas).top, width, lines.length * LINE_HEIGHT + 16)
  const shapes = [
    fillBox(box, { fill: paper, stroke: edge, width: 1.5 }),
    lines.map(({ text, style }, row) =>
      createLabel(box.x + 12, box.y + 26 + row * LINE_HEIGHT, text, { ...style, maxWidth }),
    ),
  ]
  canvas.add('rules', box, shapes, fadeIn(LEAD))
  return box
}

/** The deciding labels come first. The rules show a key's prefix, so it is repeated only to tell two keys apart. */
function listLabelSpans(canvas: ChartCanvas, { labels }: ComparedNode, colour: string): Span[] {
  const stripPrefix = (key: string) => key.slice(key.indexOf('/') + 1)
  const needsPrefix = new Set(labels.map(({ name }) => stripPrefix(name))).size < labels.length
  return labels
    .toSorted((a, b) => Number(b.isDeciding) - Number(a.isDeciding))
    .map(({ name, value, isDeciding }) => {
      const key = needsPrefix ? name : stripPrefix(name)
      return {
        text: value === undefined ? canvas.t('no-label', { name: key }) : `${key}=${value}`,
        style: { size: 18, weight: isDeciding ? 700 : 500, fill: isDeciding ? colour : soft },
      }
    })
}

/** Flows spans into two lines, with an ellipsis for the rest. */
function drawSpans(spans: readonly Span[], box: Box): Shape[] {
  const maxWidth = box.w - 20
  let x = 0
  let row = 0
  const placed = spans.map(span => {
    const width = measureLabel(span.text, span.style)
    if (x > 0 && x + width > maxWidth) {
      x = 0
      row++
    }
    const left = box.x + x
    x += width + LABEL_GAP
    return { ...span, left, line: row }
  })

  const baseline = box.y + box.h / 2 + (row > 0 ? -5 : 6)
  const shapes = placed
    .filter(({ line }) => line < 2)
    .map(({ text, style, left, line }) => createLabel(left, baseline + line * 22, text, { ...style, maxWidth }))
  return row < 2 ? shapes : [...shapes, createLabel(box.x + maxWidth + 2, baseline + 22, '…', { size: 18, fill: soft })]
}

/** A tick or a cross for required labels, and the weighted score for preferred ones. */
function drawVerdict({ stage, nodes }: SchedulingChart, { name, isMatch }: ComparedNode, row: Box): Shape[] {
  const right = row.x + row.w - 10
  const middle = row.y + row.h / 2
  const fill = isMatch ? getColour(SCHEDULER) : soft
  if (stage === 'required')
    return isMatch ? [createTick(right - 13, middle, fill, 20)] : createCross(right - 13, middle, 13)

  const scored = nodes.find(node => node.name === name)!
  return [createLabel(right, middle + 8, `+${getPoints(scored, AFFINITY)}`, { ...NAME_STYLE, anchor: 'end', fill })]
}

function drawNodeRow(
  canvas: ChartCanvas,
  chart: SchedulingChart,
  node: ComparedNode,
  row: Box,
  nameWidth: number,
): Shape[] {
  const isRequired = chart.stage === 'required'
  const isRejected = isRequired && !node.isMatch
  const fill = node.isMatch || isRejected ? getColour(isRejected ? 'failure' : SCHEDULER, 'soft') : raised
  const indent = nameWidth + 10 + LABEL_GAP
  const labelBox = createBox(row.x + indent, row.y, row.w - indent - (isRequired ? 38 : 68), row.h)

  return [
    fillBox(row, { fill }),
    createLabel(row.x + 10, row.y + row.h / 2 + 7, node.name, { ...NAME_STYLE, maxWidth: nameWidth }),
    ...drawSpans(listLabelSpans(canvas, node, isRejected ? red : ink), labelBox),
    ...drawVerdict(chart, node, row),
  ]
}

export function drawLabelStage(canvas: ChartCanvas, chart: SchedulingChart): void {
  const { rules, nodes } = chart.labels!
  const rulesBox = drawRules(canvas, rules)
  const left = canvas.isPortrait ? 1 : RULES_WIDTH + 14
  const top = canvas.isPortrait ? rulesBox.y + rulesBox.h + 10 : rulesBox.y
  const width = canvas.width - left - 1
  const nameWidth = Math.min(width * 0.3, Math.max(...nodes.map(({ name }) => measureLabel(name, NAME_STYLE))))

  nodes.forEach((node, index) => {
    const row = createBox(left, top + index * (ROW_HEIGHT + 4), width, ROW_HEIGHT)
    canvas.add(
      `${node.name}/labels`,
      row,
      drawNodeRow(canvas, chart, node, row, nameWidth),
      fadeIn(LEAD + TRIP + index * CHANGE),
    )
  })
}
