/** Places the nodes of the stages `pending` and `filter`, in one column each. */
import type { CandidateNode, SchedulingChart } from '../../../scenes/chart-types.ts'
import type { Box } from '../shapes.ts'
import type { ChartCanvas } from './chart-builder.ts'
import { TAINT_TOLERATION } from '../../../scenes/scheduler-plugins.ts'
import { createBox } from './chart-builder.ts'
import { getCpuBlock, getCpuHeight, MAX_NODE_WIDTH, MIN_NODE_HEIGHT, TAINT_HEIGHT } from './scheduling-nodes.ts'
import { getNodeArea } from './scheduling-theme.ts'

export interface FilterNodeLayout {
  node: CandidateNode
  column: Box
  outline: Box
  /** The CPU that other pods request. */
  requested: Box
  /** The CPU that the pod would take. */
  trial: Box
  /** Closes the top of a tainted node, like a lid. */
  taint?: Box
}

/** How far a pod or a callout may extend above the nodes' area. */
export const MAX_OVERFLOW = 4

const COLUMN = { maxWidth: 260, gap: 24, portraitGap: 12 }
const TAINT_OVERHANG = 4
const FREE_LABEL = { height: 26, minSpace: 28, offsetAbove: 30 }

export function layOutNodes(canvas: ChartCanvas, { nodes, pod }: SchedulingChart): FilterNodeLayout[] {
  const area = getNodeArea(canvas)
  const cpuHeight = getCpuHeight(nodes, area)
  const columnWidth = Math.min(COLUMN.maxWidth, canvas.width / nodes.length)
  const nodeWidth = Math.min(MAX_NODE_WIDTH, columnWidth - (canvas.isPortrait ? COLUMN.portraitGap : COLUMN.gap))
  const left = (canvas.width - columnWidth * nodes.length) / 2

  return nodes.map((node, index) => {
    const column = createBox(left + index * columnWidth, area.top, columnWidth, area.bottom - area.top)
    const height = Math.max(MIN_NODE_HEIGHT, node.cpu * cpuHeight)
    const outline = createBox(column.x + (columnWidth - nodeWidth) / 2, area.bottom - height, nodeWidth, height)
    const requested = getCpuBlock(outline, cpuHeight, 0, node.requested)
    const trial = getCpuBlock(outline, cpuHeight, node.requested, node.requested + pod.cpu, area.top - MAX_OVERFLOW)

    return { node, column, outline, requested, trial, taint: node.taint ? getTaintBox(outline) : undefined }
  })
}

function getTaintBox({ x, y, w }: Box): Box {
  return createBox(x - TAINT_OVERHANG, y - TAINT_HEIGHT, w + 2 * TAINT_OVERHANG, TAINT_HEIGHT)
}

/** Where a node's free CPU is written: inside it if there is room, otherwise above it. */
export function getFreeLabelBox({ node, outline, requested, taint }: FilterNodeLayout): Box {
  const freeBottom = node.requested ? requested.y : outline.y + outline.h
  const fitsInside = freeBottom - outline.y >= FREE_LABEL.minSpace
  const y = fitsInside
    ? (outline.y + freeBottom) / 2 - FREE_LABEL.height / 2
    : (taint ?? outline).y - FREE_LABEL.offsetAbove

  return createBox(outline.x, y, outline.w, FREE_LABEL.height)
}

/** The taint's box, if the taint keeps the pod out of the node. */
export function getBlockingTaint({ node, taint }: FilterNodeLayout): Box | undefined {
  return node.rejection?.plugin === TAINT_TOLERATION ? taint : undefined
}

/** The box that a node's tick, cross or callout is attached to. */
export function getVerdictAnchor(layout: FilterNodeLayout): Box {
  return getBlockingTaint(layout) ?? layout.trial
}

export function overlapsAny(box: Box, others: readonly Box[]): boolean {
  return others.some(({ x, y, w, h }) => x < box.x + box.w && box.x < x + w && y < box.y + box.h && box.y < y + h)
}
