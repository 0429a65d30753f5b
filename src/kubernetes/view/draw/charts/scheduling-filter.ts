/** The scheduling chart's first stages: each node's free CPU, then the filters' verdicts. */
import type { SchedulingChart } from '../../../scenes/chart-types.ts'
import type { Motion, RenderedPart, Tween } from '../drawing-pieces.ts'
import type { Box, Shape } from '../shapes.ts'
import type { ChartCanvas } from './chart-builder.ts'
import type { FilterNodeLayout } from './scheduling-filter-layout.ts'
import { createCross, createTick, edge, getColour, ink, paper, red, round, soft } from '../shapes.ts'
import { centreLabel, createBox, fillBox, measureLabel } from './chart-builder.ts'
import { CHANGE, createOverlay, fadeIn, LEAD, popIn, wipe } from './motion-presets.ts'
import {
  getBlockingTaint,
  getFreeLabelBox,
  getVerdictAnchor,
  layOutNodes,
  overlapsAny,
} from './scheduling-filter-layout.ts'
import {
  createBlockLabel,
  createNodeOutline,
  createTrialPod,
  drawNodeName,
  fitPodLabel,
  REQUESTED_STYLE,
} from './scheduling-nodes.ts'
import { drawCallout, drawRejectionList, layOutCallouts } from './scheduling-rejections.ts'
import { ACCENT, CROSS_RADIUS, getNodeArea, ON_ACCENT } from './scheduling-theme.ts'
import { ACCEPTED_AT, FREE_CPU_AT, LANDED_AT, REJECTED_AT, REQUESTED_CPU_AT } from './scheduling-timing.ts'

interface PartOptions {
  /** A label that one of these boxes would overlap is left out. */
  obstacles?: readonly Box[]
  motion?: Motion | false
}

const FONT_SIZE = 22
const FREE_LABEL_PADDING = 2
const TAINT_PADDING = 12
/** The pod starts its fall this far above the nodes' area. */
const DROP_HEIGHT = 30
/** `clearance` is how far above the badge's centre a callout must end. */
const BADGE = { radius: 14, inset: 4, clearance: 4 }
const PORTRAIT_BADGE = { offset: 10, maxOverflow: 2 }

export function drawPendingStage(canvas: ChartCanvas, chart: SchedulingChart): void {
  for (const layout of layOutNodes(canvas, chart)) drawUnfilteredNode(canvas, layout)
}

export function drawFilterStage(canvas: ChartCanvas, chart: SchedulingChart): void {
  const layouts = layOutNodes(canvas, chart)
  const callouts = canvas.isPortrait ? [] : layOutCallouts(canvas, layouts)
  const obstacles = callouts.map(callout => callout.box)

  for (const layout of layouts) drawFilteredNode(canvas, layout, obstacles)

  for (const layout of layouts) {
    const podLabel = getPodLabel(canvas, chart, layout.trial)
    if (!getBlockingTaint(layout)) drawTrialPod(canvas, layout, podLabel, obstacles)
    drawVerdict(canvas, layout, podLabel, obstacles)
  }

  for (const callout of callouts) drawCallout(canvas, callout)
  if (canvas.isPortrait) drawRejectionList(canvas, chart.nodes)
}

function drawUnfilteredNode(canvas: ChartCanvas, layout: FilterNodeLayout): void {
  const { node, outline, column } = layout
  const freeLabelBox = getFreeLabelBox(layout)

  canvas.add(node.name, outline, createNodeOutline(outline, node.cpu, ink, freeLabelBox))
  drawRequestedCpu(canvas, layout, { obstacles: [freeLabelBox], motion: wipe('up', REQUESTED_CPU_AT) })
  drawTaint(canvas, layout, 'ink')
  drawFreeCpu(canvas, layout, freeLabelBox)
  drawNodeName(canvas, node.name, column, ink)
}

function drawFilteredNode(canvas: ChartCanvas, layout: FilterNodeLayout, obstacles: readonly Box[]): void {
  const { node, outline, column } = layout
  const isRejected = node.rejection !== undefined
  const motion = isRejected && fadeIn(REJECTED_AT)

  canvas.add(node.name, outline, createNodeOutline(outline, node.cpu, isRejected ? edge : ink), motion)
  drawRequestedCpu(canvas, layout, { obstacles })
  drawTaint(canvas, layout, getBlockingTaint(layout) ? 'failure' : 'ink', { obstacles, motion })
  drawNodeName(canvas, node.name, column, isRejected ? red : ink, motion)
}

function drawRequestedCpu(
  canvas: ChartCanvas,
  { node, requested }: FilterNodeLayout,
  { obstacles = [], motion }: PartOptions,
): void {
  if (!node.requested) return

  const text = canvas.t('requested')
  const hasRoom = measureLabel(text) < requested.w && !overlapsAny(requested, obstacles)
  const label = hasRoom ? createBlockLabel(requested, text, { fill: soft }) : []

  canvas.add(`${node.name}/requested`, requested, [fillBox(requested, REQUESTED_STYLE), label], motion)
}

function drawTaint(
  canvas: ChartCanvas,
  { node, taint }: FilterNodeLayout,
  hue: 'ink' | 'failure',
  { obstacles = [], motion }: PartOptions = {},
): void {
  if (!taint) return

  const text = canvas.isPortrait ? 'taint' : `taint: ${node.taint}`
  const style = { weight: 700, fill: getColour(hue, 'on'), maxWidth: taint.w - 2 * TAINT_PADDING }
  const label = overlapsAny(taint, obstacles) ? [] : centreLabel(taint, text, style)

  canvas.add(`${node.name}/taint`, taint, [fillBox(taint, { r: 6, fill: getColour(hue) }), label], motion)
}

function drawFreeCpu(canvas: ChartCanvas, { node }: FilterNodeLayout, box: Box): void {
  const text = canvas.t(canvas.isPortrait ? 'free' : 'free-cpu', { count: node.cpu - node.requested })
  const label = centreLabel(box, text, { size: FONT_SIZE, weight: 650, maxWidth: box.w - 2 * FREE_LABEL_PADDING })

  canvas.add(`${node.name}/free`, box, [label], fadeIn(FREE_CPU_AT))
}

function getPodLabel(canvas: ChartCanvas, { pod }: SchedulingChart, block: Box): string {
  if (canvas.isPortrait) return fitPodLabel(block, [pod.name])

  const appendCpu = (name: string) => canvas.t('pod-cpu', { pod: name, count: pod.cpu })
  return fitPodLabel(block, [appendCpu(pod.name), pod.name, appendCpu('pod')])
}

function drawTrialPod(
  canvas: ChartCanvas,
  { node, trial }: FilterNodeLayout,
  podLabel: string,
  obstacles: readonly Box[],
): void {
  const label = overlapsAny(trial, obstacles) ? '' : podLabel
  const hue = node.rejection ? 'failure' : 'kube-scheduler'

  canvas.add(`${node.name}/trial`, trial, createTrialPod(trial, label, FONT_SIZE, hue), fadeIn(LANDED_AT, 0))
}

/** The pod drops onto the node, then a tick or a cross appears. */
function drawVerdict(canvas: ChartCanvas, layout: FilterNodeLayout, podLabel: string, obstacles: readonly Box[]): void {
  const { name, rejection } = layout.node
  const { x, y } = getBadgeCentre(canvas, getVerdictAnchor(layout))
  const box = getBadgeBox(x, y)
  const badge = rejection ? createCross(x, y, CROSS_RADIUS) : createTickBadge(x, y)
  const isCovered = overlapsAny({ ...box, y: y - BADGE.clearance }, obstacles)

  canvas.add(`${name}/verdict`, box, isCovered ? [] : badge, {
    ...popIn(rejection ? REJECTED_AT : ACCEPTED_AT),
    overlays: [createFallingPod(canvas, layout, podLabel)],
  })
}

function createFallingPod(canvas: ChartCanvas, layout: FilterNodeLayout, label: string): RenderedPart {
  const { trial } = layout
  const taint = getBlockingTaint(layout)
  const target = taint ? { ...trial, y: taint.y - trial.h } : trial

  const startOffset = Math.min(-DROP_HEIGHT, getNodeArea(canvas).top - DROP_HEIGHT - target.y)
  const fall: Tween = ['transform', `translate(0px, ${startOffset}px)`, 'none', LEAD, LANDED_AT]

  return createOverlay(target, createTrialPod(target, label, FONT_SIZE), [LEAD, REJECTED_AT], [fall], CHANGE)
}

/** Near the anchor's top right corner. */
function getBadgeCentre(canvas: ChartCanvas, anchor: Box): { x: number; y: number } {
  const right = anchor.x + anchor.w
  if (!canvas.isPortrait) return { x: round(right - BADGE.inset), y: anchor.y }

  const { offset, maxOverflow } = PORTRAIT_BADGE
  return { x: round(right - offset), y: Math.max(anchor.y - offset, getNodeArea(canvas).top - maxOverflow) }
}

function getBadgeBox(x: number, y: number): Box {
  const { radius } = BADGE
  return createBox(x - radius, y - radius, 2 * radius, 2 * radius)
}

function createTickBadge(x: number, y: number): Shape[] {
  const circle = fillBox(getBadgeBox(x, y), { r: BADGE.radius, fill: ACCENT, stroke: paper, width: 2 })
  return [circle, createTick(x, y, ON_ACCENT)]
}
