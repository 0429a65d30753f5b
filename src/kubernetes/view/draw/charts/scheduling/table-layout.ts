/** Places the scheduling chart's table: a row per node, and a column for each score that tells the nodes apart. */
import type { CandidateNode, SchedulingChart } from '../../../../scenes/chart-types.ts'
import type { Box } from '../../shapes.ts'
import type { ChartCanvas } from '../chart-builder.ts'
import { getPoints, isBoundTo, isEqualOnAllNodes, RESOURCES_FIT } from '../../../../scenes/scheduler-plugins.ts'
import { createBox, measureLabel } from '../chart-builder.ts'
import { clampLines, wrapAnywhere } from './text.ts'
import { CANVAS_MARGIN, DETAIL_STYLE, NODE_NAME_STYLE } from './theme.ts'
import { formatVerdict } from './verdict.ts'

interface ScoreColumn {
  /** A plugin, or a resource whose free share makes up NodeResourcesFit. */
  id: string
  /** The fuller one first. */
  headings: string[]
  max: number
  getValue: (node: CandidateNode) => number
}

export interface PlacedColumn extends ScoreColumn {
  x: number
  width: number
  /** In px per point, and the same for all columns. */
  scale: number
}

export interface TableRow {
  node: CandidateNode
  name: Box
  /** The replicas that are bound to the node, oldest first. */
  pods: { text: string; box: Box }[]
  /** Its bars, or its verdict. */
  cells: Box
  total: Box
  /** The lines that replace the bars of a node without scores. */
  verdict: string[]
}

export interface Table {
  /** Spans the cells. */
  headings: Box
  columns: PlacedColumn[]
  rows: TableRow[]
}

export const POD_STYLE = { weight: 700 }
export const VERDICT = { indent: 40, padding: 6, weight: 700 }
export const HEADING_STYLE = { weight: 700 }

/** On a phone, a node's name, pods and total are on a line above its cells. */
const LANDSCAPE = { top: 130, bottom: 338, maxRowHeight: 60, nameLine: 0 }
const PORTRAIT = { top: 210, bottom: Infinity, maxRowHeight: 70, nameLine: 36 }
const VERDICT_HEIGHTS = { oneLine: 29, twoLines: 46 }
const PORTRAIT_WITH_TOPOLOGY = { ...PORTRAIT, maxRowHeight: 80, nameLine: 46 }
const HEADING_HEIGHT = 26
const MAX_NAME_WIDTH = 224
const TOTAL_WIDTH = 68
const GAP = { row: 5, column: 8, pod: 3 }
const POD = { size: 34, padding: 12, maxWidth: 170 }
/** The highest score that a plugin gives, before its weight. */
const MAX_NODE_SCORE = 100
const MAX_SCALE = 7
const SCALE_STEP = 0.02
const RE_ORDINAL = /(?<=-)\d{1,5}$/

/** Whether the table explains NodeResourcesFit instead of adding up all plugins. */
export function showsFreeShares({ plugins }: SchedulingChart): boolean {
  return plugins.length === 1 && plugins[0]!.name === RESOURCES_FIT
}

/** The cells start at the same place in all of the scene's charts. */
export function layOutTable(canvas: ChartCanvas, chart: SchedulingChart, allCharts: readonly SchedulingChart[]): Table {
  const { top, nameLine } = getMetrics(canvas, chart.nodes)
  const totalLeft = canvas.width - CANVAS_MARGIN - TOTAL_WIDTH

  const podsWidth = Math.max(...allCharts.flatMap(each => each.nodes.map(node => measurePods(listPods(each, node)))))
  const nameWidth = Math.min(
    MAX_NAME_WIDTH,
    totalLeft - podsWidth - 2 * GAP.column,
    Math.max(...chart.nodes.map(measureName)),
  )
  const podsLeft = nameWidth + GAP.column
  const left = canvas.isPortrait ? CANVAS_MARGIN : podsLeft + podsWidth + GAP.column
  const right = canvas.isPortrait ? canvas.width - CANVAS_MARGIN : totalLeft - GAP.column

  const verdicts = chart.nodes.map(node => wrapVerdict(canvas, chart, node, canvas.width - CANVAS_MARGIN - left))
  const heights = listRowHeights(canvas, chart, verdicts)

  const rows = chart.nodes.map((node, index): TableRow => {
    const rowTop = top + sum(heights.slice(0, index))
    const cells = createBox(left, rowTop + nameLine, right - left, heights[index]! - nameLine - GAP.row)
    const line = createBox(0, cells.y - nameLine, nameWidth, nameLine || cells.h)
    const pods = placePods(listPods(chart, node), { ...line, x: podsLeft })
    return {
      node,
      name: line,
      pods,
      cells,
      total: { ...line, x: totalLeft, w: TOTAL_WIDTH },
      verdict: verdicts[index]!,
    }
  })

  const headings = createBox(left, top - HEADING_HEIGHT, right - left, HEADING_HEIGHT)
  return { headings, columns: placeColumns(listColumns(canvas, chart), headings), rows }
}

function getMetrics({ isPortrait }: ChartCanvas, nodes: readonly CandidateNode[]): typeof LANDSCAPE {
  if (!isPortrait) return LANDSCAPE
  return nodes.some(node => node.topology) ? PORTRAIT_WITH_TOPOLOGY : PORTRAIT
}

function wrapVerdict(canvas: ChartCanvas, { plugins }: SchedulingChart, node: CandidateNode, width: number): string[] {
  if (node.score && plugins.length > 0) return []

  const style = { ...DETAIL_STYLE, weight: node.rejection ? undefined : VERDICT.weight }
  return clampLines(wrapAnywhere(formatVerdict(canvas, node), width - VERDICT.indent - VERDICT.padding, style), 2)
}

/** A rejected node's row is as low as its text allows, and the other rows share the rest. */
function listRowHeights(
  canvas: ChartCanvas,
  { nodes, plugins }: SchedulingChart,
  verdicts: readonly string[][],
): number[] {
  const { top, bottom, maxRowHeight, nameLine } = getMetrics(canvas, nodes)
  const lowHeights = nodes.map(({ rejection, topology, replicas = [] }, index) => {
    const isOneLine = verdicts[index]!.length === 1 && !topology && replicas.length === 0
    return rejection && isOneLine && plugins.length > 0 ? nameLine + VERDICT_HEIGHTS.oneLine : 0
  })

  const sharedHeight = (bottom - top - sum(lowHeights)) / lowHeights.filter(height => height === 0).length
  const getMaxHeight = (index: number) =>
    Math.max(maxRowHeight, verdicts[index]!.length > 1 ? nameLine + VERDICT_HEIGHTS.twoLines : 0)
  return lowHeights.map((height, index) => height || Math.min(getMaxHeight(index), sharedHeight))
}

function measureName({ label, topology = '' }: CandidateNode): number {
  return Math.ceil(Math.max(measureLabel(label, NODE_NAME_STYLE), measureLabel(topology, DETAIL_STYLE)))
}

/** Several replicas may share a node, so each is reduced to its letter or number. */
function listPods(chart: SchedulingChart, node: CandidateNode): string[] {
  const names = [...(node.replicas ?? []), ...(isBoundTo(chart, node) ? [chart.pod.name] : [])]
  const keepsName = (name: string) => name.length === 1 || (chart.stage === 'bind' && measurePod(name) <= POD.maxWidth)

  return names.map(name => (keepsName(name) ? name : (RE_ORDINAL.exec(name)?.[0] ?? '1')))
}

function measurePod(text: string): number {
  return text.length <= 2 ? POD.size : measureLabel(text, POD_STYLE) + 2 * POD.padding
}

function measurePods(texts: readonly string[]): number {
  return sum(texts.map(text => measurePod(text) + GAP.pod))
}

function placePods(texts: readonly string[], { x, y, h }: Box): TableRow['pods'] {
  return texts.map((text, index) => ({
    text,
    box: createBox(x + measurePods(texts.slice(0, index)), y + (h - POD.size) / 2, measurePod(text), POD.size),
  }))
}

function listColumns(canvas: ChartCanvas, chart: SchedulingChart): ScoreColumn[] {
  if (showsFreeShares(chart)) {
    return [
      { id: 'cpu', headings: ['CPU'], max: 100, getValue: node => node.score!.freeCpu },
      { id: 'memory', headings: [canvas.t('memory')], max: 100, getValue: node => node.score!.freeMemory },
    ]
  }

  return chart.plugins
    .filter(({ name }) => !isEqualOnAllNodes(chart.nodes, name))
    .map(({ name, weight }) => {
      const heading = canvas.t('plugin-heading', { name })
      const headings = weight > 1 ? [`${heading} (×${weight})`, heading] : [heading]
      return { id: name, headings, max: MAX_NODE_SCORE * weight, getValue: node => getPoints(node, name) }
    })
}

/** Finds the largest scale at which each column has room for its highest possible score and for its heading. */
function placeColumns(columns: readonly ScoreColumn[], area: Box): PlacedColumn[] {
  const evenWidth = area.w / columns.length
  const measureHeading = ({ headings }: ScoreColumn) =>
    Math.min(evenWidth, measureLabel(headings.at(-1)!, HEADING_STYLE) + GAP.column)
  const listWidths = (scale: number) =>
    columns.map(column => Math.max(measureHeading(column), column.max * scale + GAP.column))

  let scale = MAX_SCALE
  while (scale > 2 * SCALE_STEP && sum(listWidths(scale)) > area.w + 1) scale -= SCALE_STEP

  const widths = listWidths(scale)
  return columns.map((column, index) => ({
    ...column,
    x: area.x + sum(widths.slice(0, index)),
    width: widths[index]! - GAP.column,
    scale,
  }))
}

function sum(lengths: readonly number[]): number {
  return lengths.reduce((total, length) => total + length, 0)
}
