/** The scheduling chart's first score: a bar of NodeResourcesFit's points beside each feasible node. */
import type { CandidateNode, SchedulingChart } from '../../../scenes/chart-types.ts'
import type { Box } from '../shapes.ts'
import type { ChartCanvas } from './chart-builder.ts'
import { edge, faint, getColour, ink, soft } from '../shapes.ts'
import { centreLabel, createBox, fillBox } from './chart-builder.ts'
import { CHANGE, LEAD, morph, popIn, slideIn, TRIP, wipe } from './motion-presets.ts'
import {
  drawNodeName,
  drawNodeOutline,
  drawTrialPod,
  fitPodLabel,
  getCpuBlock,
  getCpuHeight,
  getNodeArea,
} from './scheduling-filter.ts'

export const FIT = 'NodeResourcesFit'
export const AFFINITY = 'NodeAffinity'

/** When the bar of the nth node grows in the `score` stage. */
export const getScoreTime = (index: number) => LEAD + TRIP + index * 450
/** When the binding reaches the API server. */
export const BOUND_AT = LEAD + 2 * CHANGE + TRIP

const LANDSCAPE_WIDTH = 500
const TOTAL_HEIGHT = 34

interface Column {
  node: CandidateNode
  index: number
  box: Box
  /** Zero-height, on the floor. */
  bar: Box
  /** Omitted when there are too many nodes. */
  outline?: Box
}

export const getPoints = ({ score }: CandidateNode, plugin: string) => score?.plugins[plugin] ?? 0

function layOutColumns(canvas: ChartCanvas, { nodes, plugins }: SchedulingChart): Column[] {
  const area = getNodeArea(canvas)
  const feasible = nodes.filter(({ score }) => score)
  const pitch = (canvas.isPortrait ? canvas.width : LANDSCAPE_WIDTH) / feasible.length
  const hasOutline = pitch >= 120
  // Without scores, the only feasible node keeps its width.
  const barWidth = plugins.length && Math.min(72, hasOutline ? pitch - 60 : pitch - 14)
  const outlineWidth = hasOutline ? Math.min(barWidth ? 56 : 180, pitch - barWidth - 24) : 0
  const width = barWidth + (hasOutline ? outlineWidth + 8 : 0)
  return feasible.map((node, index) => {
    const x = index * pitch + (pitch - width) / 2
    const height = Math.max(8, node.cpu * getCpuHeight(feasible, area))
    return {
      node,
      index,
      box: createBox(index * pitch, area.top, pitch, area.floor - area.top),
      bar: createBox(x + width - barWidth, area.floor + 2, barWidth, 0),
      ...(hasOutline && { outline: createBox(x, area.floor - height, outlineWidth, height) }),
    }
  })
}

function drawNarrowNode(
  canvas: ChartCanvas,
  { pod, stage, chosen }: SchedulingChart,
  { node, outline, box }: Column,
): void {
  const isFaded = stage === 'bind' && node.name !== chosen
  const motion = stage === 'score' && morph(LEAD)
  drawNodeName(canvas, node.name, box, isFaded ? soft : ink, motion)
  if (!outline) return
  const unit = outline.h / node.cpu
  const drawBoundPod = (block: Box, name: string) => [
    fillBox(block, { r: 6, fill: getColour('kubelet') }),
    block.h >= 24 ? centreLabel(block, name, { size: 26, weight: 700, fill: getColour('kubelet', 'on') }) : [],
  ]
  canvas.add(node.name, outline, drawNodeOutline(outline, node.cpu, isFaded ? edge : ink), motion)
  if (node.requested > 0) {
    const used = getCpuBlock(outline, unit, 0, node.requested)
    canvas.add(`${node.name}/requested`, used, [fillBox(used, { r: 4, fill: faint })], motion)
  }
  const block = getCpuBlock(outline, unit, node.requested, node.requested + pod.cpu)
  const label = fitPodLabel(block, [pod.name], 'pod')
  if (stage === 'score') canvas.add(`${node.name}/trial`, block, drawTrialPod(block, label, 26), motion)
  else if (!isFaded) canvas.add(`${node.name}/bound`, block, drawBoundPod(block, label), popIn(BOUND_AT + CHANGE))
}

const getTotalBox = (bar: Box, top: number) => createBox(bar.x - 3, top - TOTAL_HEIGHT - 3, bar.w + 6, TOTAL_HEIGHT)

/** The bars may rise higher than the nodes, since the stages' labels are to their right. */
function getBarRoom(canvas: ChartCanvas): number {
  const { top, floor } = getNodeArea(canvas)
  return floor - top - TOTAL_HEIGHT + (canvas.isPortrait ? 0 : 30)
}

/** NodeResourcesFit alone, at a large scale. */
function drawFitBar(
  canvas: ChartCanvas,
  { stage, chosen }: SchedulingChart,
  { node, bar, index }: Column,
  best: number,
): void {
  const points = getPoints(node, FIT)
  const height = Math.max(2, (points / Math.max(best, 1)) * (getBarRoom(canvas) - 6))
  const box = createBox(bar.x, bar.y - height, bar.w, height)
  const isFaded = stage === 'bind' && node.name !== chosen
  const fill = getColour('kube-scheduler')
  const start = getScoreTime(index)
  canvas.add(
    `${node.name}/${FIT}`,
    box,
    [fillBox(box, { r: 4, fill: isFaded ? faint : fill })],
    stage === 'score' && wipe('up', start),
  )
  const total = getTotalBox(bar, box.y)
  const motion = stage === 'score' && slideIn(0, height, start, TRIP)
  canvas.add(
    `${node.name}/points`,
    total,
    [centreLabel(total, String(points), { size: 36, weight: 700, fill: isFaded ? soft : fill, maxWidth: total.w })],
    motion,
  )
}

/** Draws the feasible nodes with their NodeResourcesFit scores, if they were scored. */
export function drawScoreStage(canvas: ChartCanvas, chart: SchedulingChart): void {
  const columns = layOutColumns(canvas, chart)
  const bestFit = Math.max(...columns.map(({ node }) => getPoints(node, FIT)))
  for (const column of columns) {
    drawNarrowNode(canvas, chart, column)
    if (chart.plugins.length) drawFitBar(canvas, chart, column, bestFit)
  }
}
