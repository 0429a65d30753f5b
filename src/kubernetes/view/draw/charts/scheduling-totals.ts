/** The scheduling chart's totals: one row per feasible node, with every plugin's points to one scale. */
import type { CandidateNode, SchedulingChart } from '../../../scenes/chart-types.ts'
import type { Motion } from '../drawing-pieces.ts'
import type { Box } from '../shapes.ts'
import type { ChartCanvas, LabelStyle } from './chart-builder.ts'
import type { TotalsRow } from './scheduling-totals-layout.ts'
import {
  getMaxPoints,
  getPoints,
  listFeasibleNodes,
  NODE_AFFINITY,
  RESOURCES_FIT,
  TOPOLOGY_SPREAD,
} from '../../../scenes/scheduler-plugins.ts'
import { createPath, faint, getColour, getHexagonPathData, ink, paper, raised, soft } from '../shapes.ts'
import { centreLabel, createBox, fillBox, measureLabel } from './chart-builder.ts'
import { CHANGE, fadeIn, LEAD, morph, popIn, wipe } from './motion-presets.ts'
import { isDimmed } from './scheduling-nodes.ts'
import { ACCENT, CANVAS_MARGIN, NODE_NAME_STYLE, ON_ACCENT } from './scheduling-theme.ts'
import {
  getSegmentEndTime,
  getSegmentMotion,
  getSegmentStartTime,
  getUpdateTime,
  NEXT_POD_PLACED_AT,
  NEXT_TOTAL_AT,
  POD_PLACED_AT,
  RESCORED_AT,
  SEGMENT_DURATION,
} from './scheduling-timing.ts'
import { getPodStretch, layOutRows, TOTAL_WIDTH } from './scheduling-totals-layout.ts'
import { drawBindingNote, drawDecidingPluginNote, drawHeadings } from './scheduling-totals-text.ts'

interface SegmentStyle {
  fill: string
  labelStyle: LabelStyle
}

const HIGHLIGHTED_SEGMENT: SegmentStyle = { fill: ACCENT, labelStyle: { weight: 700, fill: ON_ACCENT } }
const PLAIN_SEGMENT: SegmentStyle = { fill: faint, labelStyle: { weight: 500, fill: ink } }
const DIMMED_SEGMENT: SegmentStyle = { fill: raised, labelStyle: { weight: 500, fill: soft } }

const PENALTY = { inset: 1, totalMargin: 4, padding: 3 }
/** The offsets lead to the pod's centre. */
const POD = { maxRadius: 23, portraitRadius: 17, offsetFromBar: 27, offsetFromName: 26, padding: 3 }
const STRETCHED_POD = { tip: 9, padding: 8 }
const TOTAL = { maxHeight: 38, overhang: 2 }

export function drawTotals(canvas: ChartCanvas, chart: SchedulingChart): void {
  const rows = layOutRows(canvas, chart)
  const decidingPlugin = findDecidingPlugin(chart)

  drawHeadings(canvas, chart, rows[0]!, decidingPlugin)

  for (const row of rows) {
    drawRowName(canvas, chart, row)
    drawSegments(canvas, chart, row, decidingPlugin)
    if (chart.stage === 'next') drawSpreadPenalty(canvas, chart, row)
    drawBoundPod(canvas, chart, row)
    drawRowTotal(canvas, chart, row)
  }

  if (chart.stage === 'bind') drawBindingNote(canvas, chart, rows.at(-1)!)
  else drawDecidingPluginNote(canvas, chart, rows.at(-1)!, decidingPlugin)
}

/** The plugin whose points differ the most between the nodes. */
function findDecidingPlugin({ plugins, nodes, chosen }: SchedulingChart): string {
  // Replicas have the same affinity, so it never explains why the next one goes elsewhere.
  const goesElsewhere = nodes.some(({ name, replica }) => replica && name !== chosen)
  const candidates = plugins.map(({ name }) => name).filter(name => !goesElsewhere || name !== NODE_AFFINITY)

  const ranges = candidates.map(plugin => getPointsRange(nodes, plugin))
  return candidates[ranges.indexOf(Math.max(...ranges))]!
}

function getPointsRange(nodes: readonly CandidateNode[], plugin: string): number {
  const points = listFeasibleNodes(nodes).map(node => getPoints(node, plugin))
  return Math.max(...points) - Math.min(...points)
}

function drawRowName(canvas: ChartCanvas, chart: SchedulingChart, { node, nameBox }: TotalsRow): void {
  const label = centreLabel(nameBox, node.name, { ...NODE_NAME_STYLE, fill: isDimmed(chart, node) ? soft : ink })
  const motion = chart.stage === 'total' ? morph(LEAD) : fadeIn(getUpdateTime(chart))

  canvas.add(`${node.name}/name`, nameBox, [label], motion)
}

function drawSegments(canvas: ChartCanvas, chart: SchedulingChart, row: TotalsRow, decidingPlugin: string): void {
  const { node, segments, scale } = row

  for (const [index, { name: plugin }] of chart.plugins.entries()) {
    const points = getPoints(node, plugin)
    if (points === 0 && scale.padding === 0) continue

    const box = segments[index]!
    const { fill, labelStyle } = getSegmentStyle(chart, node, plugin === decidingPlugin)
    const motion = chart.stage === 'total' ? growSegment(plugin, index) : getSegmentMotion(chart)
    canvas.add(`${node.name}/${plugin}`, box, [fillBox(box, { r: 3, fill })], motion)

    const label = centreLabel(box, String(points), labelStyle)
    canvas.add(`${node.name}/${plugin}/points`, box, [label], getSegmentMotion(chart, getSegmentEndTime(index)))
  }
}

/** Highlights the deciding plugin, or the chosen node's whole bar once the pod is bound. */
function getSegmentStyle(chart: SchedulingChart, node: CandidateNode, isDeciding: boolean): SegmentStyle {
  if (isDimmed(chart, node)) return DIMMED_SEGMENT
  return isDeciding || chart.stage === 'bind' ? HIGHLIGHTED_SEGMENT : PLAIN_SEGMENT
}

function growSegment(plugin: string, pluginIndex: number): Motion {
  // This segment was the vertical bar of the `score` stage.
  if (plugin === RESOURCES_FIT) return morph(LEAD)
  return wipe('right', getSegmentStartTime(pluginIndex), SEGMENT_DURATION, 'linear')
}

/** Outlines the spreading points that a node gets less than the best one. */
function drawSpreadPenalty(canvas: ChartCanvas, chart: SchedulingChart, { node, bar, scale }: TotalsRow): void {
  const penalty = getMaxPoints(chart.nodes, TOPOLOGY_SPREAD) - getPoints(node, TOPOLOGY_SPREAD)
  if (penalty === 0) return

  const { inset, totalMargin, padding } = PENALTY
  const barEnd = bar.x + scale.padding * chart.plugins.length + node.score!.total * scale.pointWidth
  const box = createBox(barEnd + inset, bar.y + inset, penalty * scale.pointWidth - totalMargin, bar.h - 2 * inset)
  const outline = fillBox(box, { r: 3, stroke: ACCENT, width: 2, dash: '6 5' })

  const text = `−${penalty}`
  const style = { weight: 700, fill: ACCENT }
  const label = measureLabel(text, style) + 2 * padding <= box.w ? centreLabel(box, text, style) : []

  canvas.add(`${node.name}/penalty`, box, [outline, label], fadeIn(RESCORED_AT + CHANGE))
}

/** The pod that is bound to the row's node, but doesn't run yet. */
function drawBoundPod(canvas: ChartCanvas, chart: SchedulingChart, row: TotalsRow): void {
  const isNewPod = chart.stage !== 'total' && row.node.name === chart.chosen
  const podName = isNewPod ? chart.pod.name : row.node.replica
  if (!podName) return

  const { box, pathData, padding } = layOutPod(canvas, row, getPodStretch(chart))
  const colour = getColour('kubelet')
  const shapes = [
    createPath(pathData, { stroke: colour, width: 2, dash: '5 4' }),
    centreLabel(box, podName, { weight: 700, fill: colour, maxWidth: box.w - 2 * padding }),
  ]

  const placedAt = chart.stage === 'bind' ? POD_PLACED_AT : NEXT_POD_PLACED_AT
  canvas.add(`${row.node.name}/bound`, box, shapes, isNewPod && popIn(placedAt))
}

function layOutPod(
  { isPortrait }: ChartCanvas,
  { nameBox, bar }: TotalsRow,
  stretch: number,
): { box: Box; pathData: string; padding: number } {
  const radius = isPortrait ? POD.portraitRadius : Math.min(POD.maxRadius, bar.h / 2)
  const x = isPortrait ? nameBox.w + POD.offsetFromName : bar.x - POD.offsetFromBar - stretch
  const y = nameBox.y + nameBox.h / 2
  const box = createBox(x - radius, y - radius, 2 * radius + stretch, 2 * radius)

  return stretch > 0
    ? { box, pathData: getStretchedHexagonPathData(box), padding: STRETCHED_POD.padding }
    : { box, pathData: getHexagonPathData(x, y, radius), padding: POD.padding }
}

function getStretchedHexagonPathData({ x, y, w, h }: Box): string {
  const { tip } = STRETCHED_POD
  const side = w - 2 * tip
  return `M${x} ${y + h / 2}l${tip} ${-h / 2}h${side}l${tip} ${h / 2}l${-tip} ${h / 2}h${-side}z`
}

function drawRowTotal(canvas: ChartCanvas, chart: SchedulingChart, { node, bar }: TotalsRow): void {
  const height = Math.min(TOTAL.maxHeight, bar.h + 2 * TOTAL.overhang)
  const box = createBox(canvas.width - TOTAL_WIDTH - CANVAS_MARGIN, bar.y + (bar.h - height) / 2, TOTAL_WIDTH, height)

  const isChosen = node.name === chart.chosen
  const highlight = isChosen ? fillBox(box, { r: 9, fill: ink }) : []
  const label = centreLabel(box, String(node.score!.total), { size: 26, weight: 700, fill: isChosen ? paper : soft })

  const shownAt = chart.stage === 'total' ? getSegmentEndTime(chart.plugins.length) : NEXT_TOTAL_AT
  canvas.add(`${node.name}/total`, box, [highlight, label], fadeIn(shownAt, 0))
}
