/** The scheduling chart's table: each node's verdict or scores, its total, and the pods that are bound to it. */
import type { SchedulingChart } from '../../../../scenes/chart-types.ts'
import type { Motion } from '../../drawing-pieces.ts'
import type { Box, Shape } from '../../shapes.ts'
import type { ChartCanvas, LabelStyle } from '../chart-builder.ts'
import type { PlacedColumn, TableRow } from './table-layout.ts'
import {
  findDecidingAdvantage,
  getMaxPoints,
  getPoints,
  isBoundTo,
  RESOURCES_FIT,
} from '../../../../scenes/scheduler-plugins.ts'
import { createCross, createPath, createTick, faint, getColour, ink, paper, raised, round, soft } from '../../shapes.ts'
import { centreLabel, createBox, createLabel, fillBox, measureLabel } from '../chart-builder.ts'
import { CHANGE, fadeIn, LEAD, morph, popIn, wipe } from '../motion-presets.ts'
import { layOutTable, POD_STYLE, showsFreeShares, VERDICT } from './table-layout.ts'
import { drawHeadings, drawLegend, drawNote } from './table-text.ts'
import { ACCENT, DETAIL_STYLE, NODE_NAME_STYLE, ON_ACCENT } from './theme.ts'
import { COLUMN_DURATION, getColumnTime, POD_PLACED_AT, RESCORED_AT, WRITE_SENT_AT } from './timing.ts'

const TEXT = { lineHeight: 19, baselineOffset: 7, padding: 12, pointsSize: 22 }
const HEXAGON_TIP = 9
const TOTAL = { maxHeight: 38, size: 26, portraitMargin: 6 }

export function drawTable(canvas: ChartCanvas, chart: SchedulingChart, allCharts: readonly SchedulingChart[]): void {
  const table = layOutTable(canvas, chart, allCharts)
  const decidingPlugin = showsFreeShares(chart) ? RESOURCES_FIT : findDecidingAdvantage(chart)?.plugin

  drawLegend(canvas, chart, decidingPlugin)
  drawHeadings(canvas, chart, table, decidingPlugin)

  for (const row of table.rows) {
    drawName(canvas, chart, row)
    drawPods(canvas, chart, row)

    if (row.verdict.length > 0) drawVerdict(canvas, chart, row)
    else drawScores(canvas, chart, row, table.columns, decidingPlugin)
  }

  drawNote(canvas, chart, table)
}

/** The scores appear in `score` and `total`, and later only change. */
function isRevealing({ stage }: SchedulingChart): boolean {
  return stage === 'score' || stage === 'total'
}

function getChangeMotion({ stage }: SchedulingChart): Motion {
  return fadeIn(stage === 'next' ? RESCORED_AT : LEAD)
}

function drawName(canvas: ChartCanvas, chart: SchedulingChart, { node, name: box }: TableRow): void {
  const isDimmed = node.rejection || (chart.stage === 'bind' && node.name !== chart.chosen)
  const style = { ...NODE_NAME_STYLE, fill: isDimmed ? soft : ink }
  const lines: [string, LabelStyle][] = node.topology
    ? [
        [node.label, { ...style, size: DETAIL_STYLE.size }],
        [node.topology, DETAIL_STYLE],
      ]
    : [[node.label, style]]

  canvas.add(`${node.name}/name`, box, createLines(box, lines), getChangeMotion(chart))
}

/** Left-aligned lines around the middle of a box. */
function createLines({ x, y, w, h }: Box, lines: readonly [text: string, style: LabelStyle][]): Shape[] {
  const firstBaseline = y + (h - (lines.length - 1) * TEXT.lineHeight) / 2 + TEXT.baselineOffset
  return lines.map(([text, style], row) =>
    createLabel(x, firstBaseline + row * TEXT.lineHeight, text, { ...style, maxWidth: w }),
  )
}

/** Dashed, since a bound pod doesn't run yet. */
function drawPods(canvas: ChartCanvas, chart: SchedulingChart, { node, pods }: TableRow): void {
  const colour = getColour('kubelet')

  for (const [index, { text, box }] of pods.entries()) {
    const isNew = isBoundTo(chart, node) && index === pods.length - 1
    const shapes = [
      createPath(getHexagonPathData(box), {
        fill: isNew ? getColour('kubelet', 'soft') : undefined,
        stroke: colour,
        width: 2,
        dash: '5 4',
      }),
      centreLabel(box, text, { ...POD_STYLE, fill: colour }),
    ]
    canvas.add(
      isNew ? `${node.name}/bound` : `${node.name}/replica/${index}`,
      box,
      shapes,
      isNew && popIn(POD_PLACED_AT),
    )
  }
}

/** A hexagon with a corner at the top, which stretches to hold a name. */
function getHexagonPathData({ x, y, w, h }: Box): string {
  const half = round(w / 2 - 2)
  const side = h - 2 * HEXAGON_TIP
  const isRegular = w === h
  if (isRegular)
    return `M${x + w / 2} ${y}l${half} ${HEXAGON_TIP}v${side}l${-half} ${HEXAGON_TIP}l${-half} ${-HEXAGON_TIP}v${-side}z`

  const edge = round(w - 2 * HEXAGON_TIP)
  return `M${x} ${y + h / 2}l${HEXAGON_TIP} ${-h / 2}h${edge}l${HEXAGON_TIP} ${h / 2}l${-HEXAGON_TIP} ${h / 2}h${-edge}z`
}

/** A node without scores: why it was rejected, or why it needed none. */
function drawVerdict(canvas: ChartCanvas, chart: SchedulingChart, { node, cells, total, verdict }: TableRow): void {
  const box = { ...cells, w: total.x + total.w - cells.x }
  const textBox = { ...box, x: box.x + VERDICT.indent, w: box.w - VERDICT.indent - VERDICT.padding }

  // Beside scores, a rejection is only a reminder. Without them, the verdicts are what decided.
  const isReminder = chart.plugins.length > 0
  const hue = node.rejection ? 'failure' : 'kube-scheduler'
  const style = {
    fill: isReminder ? soft : getColour(hue),
    weight: node.rejection ? undefined : VERDICT.weight,
    ...(verdict.length > 1 && { size: DETAIL_STYLE.size }),
  }

  const x = box.x + VERDICT.indent / 2
  const y = box.y + box.h / 2
  const shapes = [
    isReminder ? [] : fillBox(box, { fill: getColour(hue, 'soft') }),
    node.rejection ? createCross(x, y) : createTick(x, y, ACCENT),
    createLines(
      textBox,
      verdict.map(line => [line, style]),
    ),
  ]
  canvas.add(`${node.name}/outcome`, box, shapes, getChangeMotion(chart))
}

function drawScores(
  canvas: ChartCanvas,
  chart: SchedulingChart,
  row: TableRow,
  columns: readonly PlacedColumn[],
  decidingPlugin?: string,
): void {
  const { node, cells } = row
  const isBest = showsFreeShares(chart)
    ? getPoints(node, RESOURCES_FIT) === getMaxPoints(chart.nodes, RESOURCES_FIT)
    : node.name === chart.chosen
  const highlightsRow = chart.stage === 'bind' || showsFreeShares(chart)

  for (const [index, column] of columns.entries()) {
    drawBar(canvas, chart, row, column, index, highlightsRow ? isBest : column.id === decidingPlugin)
  }

  if (columns.length === 0) {
    const shapes = [
      fillBox(cells, { r: 4, fill: raised }),
      centreLabel(cells, canvas.t('no-difference'), { fill: soft }),
    ]
    canvas.add(`${node.name}/equal`, cells, shapes, getChangeMotion(chart))
  }

  drawTotal(canvas, chart, row, isBest, isRevealing(chart) ? getColumnTime(columns.length) : WRITE_SENT_AT - CHANGE / 2)
}

/** The track is as long as the highest possible score, so that it shows the points that a node misses. */
function drawBar(
  canvas: ChartCanvas,
  chart: SchedulingChart,
  { node, cells }: TableRow,
  column: PlacedColumn,
  index: number,
  isHighlighted: boolean,
): void {
  const id = `${node.name}/${column.id}`
  const value = column.getValue(node)
  const track = createBox(column.x, cells.y, column.max * column.scale, cells.h)
  const bar = createBox(column.x, cells.y, value * column.scale, cells.h)

  const startTime = getColumnTime(index)
  const changeMotion = chart.stage === 'next' ? morph(RESCORED_AT, CHANGE) : fadeIn(LEAD)
  const barShapes = value > 0 ? [fillBox(bar, { r: 4, fill: isHighlighted ? ACCENT : faint })] : []
  canvas.add(
    `${id}/track`,
    track,
    [fillBox(track, { r: 4, fill: raised })],
    isRevealing(chart) ? fadeIn(LEAD) : changeMotion,
  )
  canvas.add(id, bar, barShapes, isRevealing(chart) ? wipe('right', startTime, COLUMN_DURATION) : changeMotion)

  const text = showsFreeShares(chart) ? canvas.t('percent', { value }) : String(value)
  const style = { size: TEXT.pointsSize, weight: isHighlighted ? 700 : 500 }
  const width = measureLabel(text, style) + TEXT.padding

  // The number is at the end of its bar, or after a bar that is too short for it.
  const isInside = width <= bar.w
  const box = createBox(bar.x + bar.w - (isInside ? width : 0), bar.y, width, bar.h)
  const label = centreLabel(box, text, { ...style, fill: isInside && isHighlighted ? ON_ACCENT : ink })
  canvas.add(
    `${id}/points`,
    box,
    [label],
    isRevealing(chart) ? fadeIn(startTime + COLUMN_DURATION) : getChangeMotion(chart),
  )
}

function drawTotal(
  canvas: ChartCanvas,
  chart: SchedulingChart,
  { node, total }: TableRow,
  isBest: boolean,
  shownAt: number,
): void {
  const height = Math.min(TOTAL.maxHeight, total.h - (canvas.isPortrait ? TOTAL.portraitMargin : 0))
  const box = createBox(total.x, total.y + (total.h - height) / 2, total.w, height)
  const points = showsFreeShares(chart) ? getPoints(node, RESOURCES_FIT) : node.score!.total

  const highlight = isBest ? fillBox(box, { r: 9, fill: ink }) : []
  const label = centreLabel(box, String(points), { size: TOTAL.size, weight: 700, fill: isBest ? paper : soft })
  // A later total replaces the last one directly, so that an unchanged number doesn't blink.
  const motion = isRevealing(chart)
    ? { ...fadeIn(shownAt), replaces: getChangeMotion(chart).replaces }
    : fadeIn(shownAt)
  canvas.add(`${node.name}/total`, box, [highlight, label], motion)
}
