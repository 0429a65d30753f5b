/** A node in the scheduling chart: an open box as tall as its CPUs, which pods fill from the bottom. */
import type { CandidateNode, SchedulingChart } from '../../../scenes/chart-types.ts'
import type { Motion } from '../drawing-pieces.ts'
import type { Box, Hue, Shape } from '../shapes.ts'
import type { ChartCanvas, LabelStyle } from './chart-builder.ts'
import type { NodeArea } from './scheduling-theme.ts'
import { createPath, faint, getColour, round } from '../shapes.ts'
import { centreLabel, createBox, fillBox, measureLabel } from './chart-builder.ts'
import { DIVIDER_STYLE, getNodeArea, NODE_NAME_STYLE } from './scheduling-theme.ts'

export const TAINT_HEIGHT = 26
export const MIN_NODE_HEIGHT = 8
export const MAX_NODE_WIDTH = 180
export const NODE_NAME_HEIGHT = 25
export const REQUESTED_STYLE = { r: 4, fill: faint }

const MAX_GRID_LINES = 16
const NODE_PADDING = { side: 5, bottom: 3 }
const NAME = { marginTop: 5, padding: 4 }
const BLOCK = { gap: 2, padding: 3, minHeight: 4, minLabelledHeight: 24 }
const SMALLEST_POD_LABEL = { size: 18, weight: 700 }

/** The height of one CPU, such that every node fits with its taint. */
export function getCpuHeight(nodes: readonly CandidateNode[], { top, bottom }: NodeArea): number {
  const height = bottom - top
  const limits = nodes.map(({ cpu, taint }) => (taint ? height - TAINT_HEIGHT : height) / cpu)
  return Math.min(height, ...limits)
}

/** The block of a node between two amounts of CPU. One that overflows is cut at `minY`. */
export function getCpuBlock(outline: Box, cpuHeight: number, fromCpu: number, toCpu: number, minY = 0): Box {
  const bottom = outline.y + outline.h - fromCpu * cpuHeight - NODE_PADDING.bottom
  const fullHeight = (toCpu - fromCpu) * cpuHeight - BLOCK.gap
  const height = Math.max(BLOCK.minHeight, Math.min(fullHeight, bottom - minY))

  return createBox(outline.x + NODE_PADDING.side, bottom - height, outline.w - 2 * NODE_PADDING.side, height)
}

/** Has one grid line per CPU, except where it would cross `labelBox`. */
export function createNodeOutline({ x, y, w, h }: Box, cpus: number, stroke: string, labelBox?: Box): Shape[] {
  const lineCount = cpus <= MAX_GRID_LINES ? Math.floor(cpus) : 0
  const gridLines = Array.from({ length: lineCount }, (_, index) => round(y + h - ((index + 1) * h) / cpus))
    .filter(lineY => !labelBox || lineY < labelBox.y || lineY > labelBox.y + labelBox.h)
    .map(lineY => `M${x + NODE_PADDING.side} ${lineY}h${w - 2 * NODE_PADDING.side}`)

  return [
    createPath(gridLines.join(''), DIVIDER_STYLE),
    createPath(`M${x} ${y}v${h}h${w}v${-h}`, { stroke, width: 3.5 }),
  ]
}

/** The first label that fits a pod's block. The header has the name, so a truncated one would add nothing. */
export function fitPodLabel(block: Box, labels: readonly string[]): string {
  return labels.find(label => measureLabel(label, SMALLEST_POD_LABEL) <= block.w - 2 * BLOCK.padding) ?? 'pod'
}

/** Empty if the block is too low for text. */
export function createBlockLabel(block: Box, text: string, style: LabelStyle): Shape[] {
  return block.h >= BLOCK.minLabelledHeight ? [centreLabel(block, text, style)] : []
}

/** A dashed block for the CPU that the pod would take on a node. */
export function createTrialPod(block: Box, label: string, fontSize: number, hue: Hue = 'kube-scheduler'): Shape[] {
  return [
    fillBox(block, { r: 6, fill: getColour(hue, 'soft'), stroke: getColour(hue), width: 2.5, dash: '7 6' }),
    ...createBlockLabel(block, label, { size: fontSize, weight: 700, fill: getColour(hue) }),
  ]
}

/** Includes the padding. */
export function measureNodeName(name: string): number {
  return measureLabel(name, NODE_NAME_STYLE) + 2 * NAME.padding
}

export function drawNodeName(
  canvas: ChartCanvas,
  name: string,
  column: Box,
  fill: string,
  motion?: Motion | false,
): void {
  const width = Math.min(column.w, measureNodeName(name))
  const top = getNodeArea(canvas).bottom + NAME.marginTop
  const box = createBox(column.x + (column.w - width) / 2, top, width, NODE_NAME_HEIGHT)

  canvas.add(`${name}/name`, box, [centreLabel(box, name, { ...NODE_NAME_STYLE, fill })], motion)
}

/** When the pod is bound, the other nodes turn grey. */
export function isDimmed({ stage, chosen }: SchedulingChart, node: CandidateNode): boolean {
  return stage === 'bind' && node.name !== chosen
}
