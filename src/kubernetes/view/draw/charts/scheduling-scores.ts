/** The scheduling chart's later stages: a bar of points beside each feasible node. */
import type { CandidateNode, SchedulingChart } from '../../../scenes/chart-types.ts'
import type { Motion } from '../drawing-pieces.ts'
import type { Box, Shape } from '../shapes.ts'
import type { ChartCanvas } from './chart-builder.ts'
import { createPath, edge, faint, getColour, ink, paper, raised, red, soft } from '../shapes.ts'
import { centreLabel, createBox, fillBox } from './chart-builder.ts'
import { CHANGE, count, createOverlay, fadeIn, LEAD, morph, popIn, slideIn, TRIP, wipe } from './motion-presets.ts'
import {
  drawNodeName,
  drawNodeOutline,
  drawTrialPod,
  getCpuBlock,
  getCpuHeight,
  getNodeArea,
} from './scheduling-filter.ts'

export const FIT = 'NodeResourcesFit'
export const SPREAD = 'PodTopologySpread'
const TAINTS = 'TaintToleration'

const PLUGIN_COLOURS: Readonly<Record<string, { fill: string; text: string }>> = {
  [TAINTS]: { fill: faint, text: ink },
  [FIT]: { fill: getColour('kube-scheduler'), text: getColour('kube-scheduler', 'on') },
  NodeResourcesBalancedAllocation: { fill: 'var(--score-mid)', text: 'var(--score-ink)' },
  [SPREAD]: { fill: 'var(--score-light)', text: 'var(--score-ink)' },
}

export const getPluginColours = (plugin: string) => PLUGIN_COLOURS[plugin] ?? { fill: soft, text: paper }

/** When the bar of the nth node grows in the `score` stage. */
export const getScoreTime = (index: number) => LEAD + TRIP + index * 450
/** When the nth plugin's points are stacked. */
export const getStackTime = (index: number) => LEAD + Math.max(0, index - 1) * 500 + (index > 1 ? 200 : 0)
/** When the binding reaches the API server. */
export const BOUND_AT = LEAD + 2 * CHANGE + TRIP
/** When the next replica's spreading penalty applies. */
export const PENALTY_AT = LEAD + CHANGE + TRIP + 500

const LANDSCAPE_WIDTH = 500
const TOTAL_HEIGHT = 34
/** The height of points that all nodes get alike, which are not drawn to scale. */
const SHORTENED_HEIGHT = 26
const MIN_LABELLED_HEIGHT = 18

interface Column {
  node: CandidateNode
  index: number
  box: Box
  /** Zero-height, on the floor. */
  bar: Box
  /** Omitted when there are too many nodes. */
  outline?: Box
}

const getPoints = ({ score }: CandidateNode, plugin: string) => score?.plugins[plugin] ?? 0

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
  const isLoser = stage !== 'score' && node.name !== chosen
  const isFaded = stage === 'bind' && isLoser
  const motion = stage === 'score' && morph(LEAD)
  drawNodeName(
    canvas,
    node.name,
    box,
    isLoser ? soft : ink,
    motion || (isLoser && stage !== 'bind' && fadeIn(PENALTY_AT + TRIP)),
  )
  if (!outline) return
  const unit = outline.h / node.cpu
  const others = node.requested - (node.replica ? pod.cpu : 0)
  const drawBoundPod = (block: Box, name: string) => [
    fillBox(block, { r: 6, fill: getColour('kubelet') }),
    block.h >= 24 ? centreLabel(block, name, { size: 26, weight: 700, fill: getColour('kubelet', 'on') }) : [],
  ]
  canvas.add(node.name, outline, drawNodeOutline(outline, node.cpu, isFaded ? edge : ink), motion)
  if (others > 0) {
    const used = getCpuBlock(outline, unit, 0, others)
    canvas.add(`${node.name}/requested`, used, [fillBox(used, { r: 4, fill: faint })], motion)
  }
  const block = getCpuBlock(outline, unit, others, others + pod.cpu)
  const bound = stage === 'bind' && !isLoser ? pod.name : node.replica
  if (bound)
    canvas.add(`${node.name}/bound`, block, drawBoundPod(block, bound), stage === 'bind' && popIn(BOUND_AT + CHANGE))
  if (stage === 'bind') return
  const trial = getCpuBlock(outline, unit, node.requested, node.requested + pod.cpu)
  canvas.add(
    `${node.name}/trial`,
    trial,
    drawTrialPod(trial, pod.name, 26),
    motion || (stage === 'next' && slideIn(0, -50, LEAD + CHANGE)),
  )
}

function drawTotal(box: Box, value: number, isWinner: boolean, size: number, fill: string): Shape[] {
  return [
    ...(isWinner ? [fillBox(box, { r: 9, fill: ink })] : []),
    centreLabel(box, String(value), { size, weight: 700, fill: isWinner ? paper : fill, maxWidth: box.w }),
  ]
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
  const { fill } = getPluginColours(FIT)
  const start = getScoreTime(index)
  canvas.add(
    `${node.name}/${FIT}`,
    box,
    [fillBox(box, { r: 4, fill: isFaded ? faint : fill })],
    stage === 'score' && wipe('up', start),
  )
  const total = getTotalBox(bar, box.y)
  const motion = stage === 'score' && slideIn(0, height, start, TRIP)
  canvas.add(`${node.name}/points`, total, drawTotal(total, points, false, 36, isFaded ? soft : fill), motion)
}

interface StackScale {
  /** In px. */
  pointHeight: number
  isShortened: (plugin: string) => boolean
  /** How many spreading points a node gets less than the best. */
  getPenalty: (node: CandidateNode) => number
}

function getStackScale(
  canvas: ChartCanvas,
  { plugins, stage }: SchedulingChart,
  nodes: readonly CandidateNode[],
): StackScale {
  const isShortened = (plugin: string) =>
    plugin === TAINTS && new Set(nodes.map(node => getPoints(node, plugin))).size === 1
  const bestSpread = Math.max(...nodes.map(node => getPoints(node, SPREAD)))
  const getPenalty = (node: CandidateNode) => (stage === 'next' ? bestSpread - getPoints(node, SPREAD) : 0)
  const scaled = plugins.filter(({ name }) => !isShortened(name))
  const tallest = Math.max(
    1,
    ...nodes.map(node => scaled.reduce((sum, { name }) => sum + getPoints(node, name), getPenalty(node))),
  )
  const room = getBarRoom(canvas) - (plugins.length - scaled.length) * SHORTENED_HEIGHT
  return { pointHeight: room / tallest, isShortened, getPenalty }
}

function getSegmentMotion({ stage }: SchedulingChart, plugin: string, index: number): Motion | false {
  if (stage === 'next') return wipe('up', LEAD + CHANGE + index * 150, 150, 'linear')
  if (stage !== 'total') return false
  if (plugin === FIT) return morph(LEAD)
  return index ? wipe('up', getStackTime(index), 450) : slideIn(-30, 0, LEAD + CHANGE)
}

/** A tall outline has the total inside and the penalty above it. A low one has them the other way round. */
const holdsTotal = (height: number) => height >= TOTAL_HEIGHT + 6

/** Outlines the spreading points that a node loses. They are stacked first, and then drain away. */
function drawPenalty(canvas: ChartCanvas, name: string, box: Box, penalty: number): void {
  const label = holdsTotal(box.h) ? getTotalBox(box, box.y + 4) : box
  const lost = fillBox(box, { r: 2, fill: getPluginColours(SPREAD).fill })
  const shapes = [
    fillBox(box, { r: 3, stroke: red, width: 2, dash: '5 5' }),
    label.h >= MIN_LABELLED_HEIGHT ? centreLabel(label, `−${penalty}`, { size: 24, weight: 700, fill: red }) : [],
  ]
  const drain = ['clipPath', 'inset(0% 0 0 0)', 'inset(100% 0 0 0)', PENALTY_AT, PENALTY_AT + TRIP] as const
  const overlays = [createOverlay(box, [lost], [LEAD + CHANGE + TRIP, PENALTY_AT + TRIP], [[...drain]])]
  canvas.add(`${name}/penalty`, box, shapes, { ...fadeIn(PENALTY_AT), overlays })
}

function drawStack(canvas: ChartCanvas, chart: SchedulingChart, { node, bar }: Column, scale: StackScale): void {
  const { plugins, stage, chosen } = chart
  const isWinner = node.name === chosen
  const isFaded = stage === 'bind' && !isWinner
  let top = bar.y
  for (const [index, { name }] of plugins.entries()) {
    const points = getPoints(node, name)
    const height = scale.isShortened(name) ? SHORTENED_HEIGHT : points * scale.pointHeight
    top -= height
    if (!points) continue
    const box = createBox(bar.x, top + 1.5, bar.w, height - 1.5)
    const { fill, text } = isFaded ? { fill: raised, text: soft } : getPluginColours(name)
    const notches = `M${box.x} ${box.y + 8}l7 4l-7 4zM${box.x + box.w} ${box.y + 8}l-7 4l7 4z`
    const shapes = [
      fillBox(box, { r: 2, fill }),
      scale.isShortened(name) ? createPath(notches, { fill: paper }) : [],
      height >= MIN_LABELLED_HEIGHT
        ? centreLabel(box, String(points), { size: height > 48 ? 24 : 20, weight: 700, fill: text })
        : [],
    ]
    canvas.add(`${node.name}/${name}`, box, shapes, getSegmentMotion(chart, name, index))
  }
  const penalty = scale.getPenalty(node)
  const lostHeight = penalty * scale.pointHeight
  if (penalty) drawPenalty(canvas, node.name, createBox(bar.x, top - lostHeight, bar.w, lostHeight), penalty)

  const box = getTotalBox(bar, holdsTotal(lostHeight) ? top : top - lostHeight)
  const { total } = node.score!
  const drawCount = (value: number) => drawTotal(box, value, false, 28, soft)
  const counting =
    stage === 'total'
      ? count(box, drawCount, [0, total], getStackTime(plugins.length), TRIP)
      : fadeIn(PENALTY_AT + TRIP)
  canvas.add(
    `${node.name}/total`,
    box,
    isWinner ? [] : drawCount(total),
    stage !== 'bind' && { ...counting, replaces: [0, CHANGE] },
  )
  if (!isWinner) return
  const wonAt = stage === 'total' ? getStackTime(plugins.length) + TRIP : PENALTY_AT + TRIP + CHANGE
  canvas.add(`${node.name}/winner`, box, drawTotal(box, total, true, 28, ink), stage !== 'bind' && popIn(wonAt))
}

export function drawScoreStage(canvas: ChartCanvas, chart: SchedulingChart): void {
  const columns = layOutColumns(canvas, chart)
  const nodes = columns.map(({ node }) => node)
  const scale = getStackScale(canvas, chart, nodes)
  const bestFit = Math.max(...nodes.map(node => getPoints(node, FIT)))
  for (const column of columns) {
    drawNarrowNode(canvas, chart, column)
    if (chart.plugins.length > 1) drawStack(canvas, chart, column, scale)
    else if (chart.plugins.length) drawFitBar(canvas, chart, column, bestFit)
  }
}
