/** The scheduling chart's first score: a bar of NodeResourcesFit's points beside each feasible node. */
import type { CandidateNode, SchedulingChart } from '../../../scenes/chart-types.ts'
import type { Box, Shape } from '../shapes.ts'
import type { ChartCanvas } from './chart-builder.ts'
import { getMaxPoints, getPoints, listFeasibleNodes, RESOURCES_FIT } from '../../../scenes/scheduler-plugins.ts'
import { edge, faint, getColour, ink, soft } from '../shapes.ts'
import { centreLabel, createBox, fillBox } from './chart-builder.ts'
import { LEAD, morph, popIn, slideIn, TRIP, wipe } from './motion-presets.ts'
import {
  createBlockLabel,
  createNodeOutline,
  createTrialPod,
  drawNodeName,
  fitPodLabel,
  getCpuBlock,
  getCpuHeight,
  isDimmed,
  MAX_NODE_WIDTH,
  MIN_NODE_HEIGHT,
  REQUESTED_STYLE,
} from './scheduling-nodes.ts'
import { ACCENT, getNodeArea } from './scheduling-theme.ts'
import { getScoreTime, POD_PLACED_AT } from './scheduling-timing.ts'

interface ScoreColumn {
  node: CandidateNode
  box: Box
  /** The line from which the bar grows. */
  barBase: Box
  /** Omitted when there are too many nodes. */
  outline?: Box
}

/** Leaves room for the panel. */
const LANDSCAPE_WIDTH = 500
/** The bars may rise higher than the nodes, since the header's phases are to their right. */
const LANDSCAPE_HEADROOM = 30
/** `reservedWidth` is the part of a column that the bar leaves for the outline and the gaps. */
const OUTLINE = { minColumnWidth: 120, reservedWidth: 60, maxWidth: 56, totalMargin: 24, gap: 8 }
const BAR = { maxWidth: 72, minHeight: 2, margin: 7, baseOffset: 2 }
const POINTS = { height: 34, margin: 3 }
const POD_FONT_SIZE = 26

/** Draws the feasible nodes with their NodeResourcesFit scores, if they were scored. */
export function drawFitScores(canvas: ChartCanvas, chart: SchedulingChart): void {
  const hasBars = chart.plugins.length > 0
  const columns = layOutColumns(canvas, listFeasibleNodes(chart.nodes), hasBars)

  for (const [index, column] of columns.entries()) {
    drawNode(canvas, chart, column)
    if (hasBars) drawBar(canvas, chart, column, getScoreTime(index))
  }
}

function layOutColumns(canvas: ChartCanvas, nodes: readonly CandidateNode[], hasBars: boolean): ScoreColumn[] {
  const area = getNodeArea(canvas)
  const cpuHeight = getCpuHeight(nodes, area)
  const columnWidth = (canvas.isPortrait ? canvas.width : LANDSCAPE_WIDTH) / nodes.length
  const { barWidth, outlineWidth } = divideColumn(columnWidth, hasBars)
  const contentWidth = barWidth + (outlineWidth ? outlineWidth + OUTLINE.gap : 0)

  return nodes.map((node, index) => {
    const left = index * columnWidth + (columnWidth - contentWidth) / 2
    const height = Math.max(MIN_NODE_HEIGHT, node.cpu * cpuHeight)

    return {
      node,
      box: createBox(index * columnWidth, area.top, columnWidth, area.bottom - area.top),
      barBase: createBox(left + contentWidth - barWidth, area.bottom + BAR.baseOffset, barWidth, 0),
      outline: outlineWidth ? createBox(left, area.bottom - height, outlineWidth, height) : undefined,
    }
  })
}

function divideColumn(width: number, hasBar: boolean): { barWidth: number; outlineWidth: number } {
  if (width < OUTLINE.minColumnWidth)
    return { barWidth: Math.min(BAR.maxWidth, width - 2 * BAR.margin), outlineWidth: 0 }

  // Without scores, the only feasible node keeps its width.
  if (!hasBar) return { barWidth: 0, outlineWidth: Math.min(MAX_NODE_WIDTH, width - OUTLINE.totalMargin) }

  const barWidth = Math.min(BAR.maxWidth, width - OUTLINE.reservedWidth)
  return { barWidth, outlineWidth: Math.min(OUTLINE.maxWidth, width - barWidth - OUTLINE.totalMargin) }
}

/** The parts have the same ids as in the `filter` stage, so that they morph from there. */
function drawNode(canvas: ChartCanvas, chart: SchedulingChart, { node, outline, box }: ScoreColumn): void {
  const isGrey = isDimmed(chart, node)
  const motion = chart.stage === 'score' && morph(LEAD)

  drawNodeName(canvas, node.name, box, isGrey ? soft : ink, motion)
  if (!outline) return

  canvas.add(node.name, outline, createNodeOutline(outline, node.cpu, isGrey ? edge : ink), motion)
  if (node.requested > 0) {
    const block = getCpuBlock(outline, outline.h / node.cpu, 0, node.requested)
    canvas.add(`${node.name}/requested`, block, [fillBox(block, REQUESTED_STYLE)], motion)
  }
  if (!isGrey) drawPod(canvas, chart, node, outline)
}

function drawPod(canvas: ChartCanvas, { pod, stage }: SchedulingChart, node: CandidateNode, outline: Box): void {
  const block = getCpuBlock(outline, outline.h / node.cpu, node.requested, node.requested + pod.cpu)
  const label = fitPodLabel(block, [pod.name])

  if (stage === 'bind') canvas.add(`${node.name}/bound`, block, createBoundPod(block, label), popIn(POD_PLACED_AT))
  else canvas.add(`${node.name}/trial`, block, createTrialPod(block, label, POD_FONT_SIZE), morph(LEAD))
}

function createBoundPod(block: Box, label: string): Shape[] {
  return [
    fillBox(block, { r: 6, fill: getColour('kubelet') }),
    ...createBlockLabel(block, label, { size: POD_FONT_SIZE, weight: 700, fill: getColour('kubelet', 'on') }),
  ]
}

/** The bar grows, and its number rises with it. */
function drawBar(canvas: ChartCanvas, chart: SchedulingChart, { node, barBase }: ScoreColumn, startTime: number): void {
  const points = getPoints(node, RESOURCES_FIT)
  const height = getBarHeight(canvas, points, getMaxPoints(chart.nodes, RESOURCES_FIT))
  const isGrey = isDimmed(chart, node)
  const isGrowing = chart.stage === 'score'

  const barBox = createBox(barBase.x, barBase.y - height, barBase.w, height)
  const bar = fillBox(barBox, { r: 4, fill: isGrey ? faint : ACCENT })
  canvas.add(`${node.name}/${RESOURCES_FIT}`, barBox, [bar], isGrowing && wipe('up', startTime))

  const labelBox = getPointsBox(barBox)
  const labelStyle = { size: 36, weight: 700, fill: isGrey ? soft : ACCENT, maxWidth: labelBox.w }
  const label = centreLabel(labelBox, String(points), labelStyle)
  canvas.add(`${node.name}/points`, labelBox, [label], isGrowing && slideIn(0, height, startTime, TRIP))
}

function getBarHeight(canvas: ChartCanvas, points: number, maxPoints: number): number {
  const { top, bottom } = getNodeArea(canvas)
  const headroom = canvas.isPortrait ? 0 : LANDSCAPE_HEADROOM
  const maxHeight = bottom - top + headroom - POINTS.height - 2 * POINTS.margin

  return Math.max(BAR.minHeight, (points / Math.max(maxPoints, 1)) * maxHeight)
}

function getPointsBox(bar: Box): Box {
  const { height, margin } = POINTS
  return createBox(bar.x - margin, bar.y - height - margin, bar.w + 2 * margin, height)
}
