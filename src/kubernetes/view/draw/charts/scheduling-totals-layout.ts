/** Places the rows of the scheduling chart's totals: a node's name, its pod, its stacked bar and its total. */
import type { CandidateNode, SchedulingChart } from '../../../scenes/chart-types.ts'
import type { Box } from '../shapes.ts'
import type { ChartCanvas } from './chart-builder.ts'
import { getPoints, listFeasibleNodes, NODE_AFFINITY } from '../../../scenes/scheduler-plugins.ts'
import { createBox } from './chart-builder.ts'
import { measureNodeName, NODE_NAME_HEIGHT } from './scheduling-nodes.ts'
import { CANVAS_MARGIN } from './scheduling-theme.ts'

interface BarScale {
  pointWidth: number
  /** The width that every segment gets besides its points. */
  padding: number
}

export interface TotalsRow {
  node: CandidateNode
  nameBox: Box
  /** The space for the highest possible score. */
  bar: Box
  /** One per plugin. */
  segments: Box[]
  scale: BarScale
}

export const TOTAL_WIDTH = 68

/** On a phone, a node's name is above its bar instead of beside it. */
const PORTRAIT = { top: 184, bottom: 554, maxRowHeight: 84, barOffset: 38, nameOffset: 6, maxNameWidth: 360 }
const LANDSCAPE = { top: 138, bottom: 324, maxRowHeight: 62, barOffset: 0, barLeft: 146, maxNameWidth: 96 }
const BAR = { maxHeight: 52, marginRight: 6, marginBottom: 8, segmentGap: 2 }
/** Room for a pod's name in a stretched hexagon. */
const POD_NAME_WIDTH = 104
/** Room for two digits. */
const NUMBER_WIDTH = 32
/** The highest score that a plugin gives, before its weight. */
const MAX_NODE_SCORE = 100

export function layOutRows(canvas: ChartCanvas, chart: SchedulingChart): TotalsRow[] {
  const nodes = listFeasibleNodes(chart.nodes)
  const { top, bottom, maxRowHeight, barOffset } = canvas.isPortrait ? PORTRAIT : LANDSCAPE
  const rowHeight = Math.min(maxRowHeight, (bottom - top) / nodes.length)

  const barLeft = canvas.isPortrait ? CANVAS_MARGIN : LANDSCAPE.barLeft + getPodStretch(chart)
  const barWidth = canvas.width - barLeft - TOTAL_WIDTH - BAR.marginRight
  const barHeight = Math.min(BAR.maxHeight, rowHeight - barOffset - BAR.marginBottom)
  const scale = getBarScale(canvas, chart, barWidth)

  return nodes.map((node, index) => {
    const rowTop = top + index * rowHeight
    const bar = createBox(barLeft, rowTop + barOffset, barWidth, barHeight)
    const nameBox = canvas.isPortrait ? placeNameAboveBar(chart, node, rowTop) : placeNameBesideBar(node, bar)
    return { node, nameBox, bar, segments: layOutSegments(chart, node, bar, scale), scale }
  })
}

/** How much wider the pods are than the regular hexagon that holds one letter. */
export function getPodStretch({ pod }: SchedulingChart): number {
  return pod.name.length > 1 ? POD_NAME_WIDTH : 0
}

function getBarScale({ isPortrait }: ChartCanvas, chart: SchedulingChart, barWidth: number): BarScale {
  const { nodes, plugins } = chart
  const maxTotal = plugins.reduce((sum, { weight }) => sum + MAX_NODE_SCORE * weight, 0)
  const scores = nodes.flatMap(node => plugins.map(({ name }) => getPoints(node, name)))

  // Small scores need room for their numbers. Equal padding keeps the bars' order.
  const hasNarrowSegment = scores.some(points => points > 0 && (points * barWidth) / maxTotal < NUMBER_WIDTH)
  const isCrowded = isPortrait || getPodStretch(chart) > 0 || plugins.some(({ name }) => name === NODE_AFFINITY)
  const padding = isCrowded || hasNarrowSegment ? NUMBER_WIDTH : 0

  return { padding, pointWidth: (barWidth - padding * plugins.length) / maxTotal }
}

function layOutSegments({ plugins }: SchedulingChart, node: CandidateNode, bar: Box, scale: BarScale): Box[] {
  const segments: Box[] = []
  let left = bar.x

  for (const plugin of plugins) {
    const width = scale.padding + getPoints(node, plugin.name) * scale.pointWidth
    segments.push(createBox(left, bar.y, width - BAR.segmentGap, bar.h))
    left += width
  }

  return segments
}

function placeNameAboveBar(chart: SchedulingChart, node: CandidateNode, rowTop: number): Box {
  const width = Math.min(PORTRAIT.maxNameWidth - getPodStretch(chart), measureNodeName(node.name))
  return createBox(0, rowTop + PORTRAIT.nameOffset, width, NODE_NAME_HEIGHT)
}

function placeNameBesideBar(node: CandidateNode, bar: Box): Box {
  const width = Math.min(LANDSCAPE.maxNameWidth, measureNodeName(node.name))
  return createBox(0, bar.y + bar.h / 2 - Math.floor(NODE_NAME_HEIGHT / 2), width, NODE_NAME_HEIGHT)
}
