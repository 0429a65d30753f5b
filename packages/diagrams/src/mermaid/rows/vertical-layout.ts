/** Stacks the rows, with room between them for edges, and for the labels and borders of groups. */
import type { GraphNode } from '../flowchart/types.ts'
import type { RowFontSizes } from './metrics.ts'
import type { GroupTree, RowGraph } from './row-graph.ts'
import { sum } from '#compiler/sum'
import { measureLanes } from './detour-lanes.ts'
import { MARGIN } from './metrics.ts'
import { getFirstRow, getLastRow } from './row-graph.ts'

/** The gap between two rows, in px. */
const ROW_GAPS = { empty: 11, onMap: 19, withEdges: 22, withLabels: 30, max: 56 } as const

/** What each group adds to its padding for an edge that passes below its last row, in px. */
const DETOUR_PADDING = 6

/** A remark on a map has no box, and extends into its group's padding. In px. */
const MAP_REMARK_HEIGHT = 10

interface RowGap {
  minHeight: number
  canGrow: boolean
}

/** The space around each row, which doesn't depend on the font sizes. */
export interface RowSpacing {
  topPaddings: number[]
  bottomPaddings: number[]
  /** The gap below each row but the last. */
  gaps: RowGap[]
}

/** `y` is the top. */
export interface VerticalSpan {
  y: number
  height: number
}

/** Whether an edge connects two non-adjacent nodes of the row, and so passes below it. */
function hasDetour({ edges, rows, rowById }: RowGraph, row: number): boolean {
  return edges
    .filter(({ from, to }) => rowById.get(from) === row && rowById.get(to) === row)
    .some(({ from, to }) => Math.abs(rows[row]!.indexOf(from) - rows[row]!.indexOf(to)) > 1)
}

/** The space above a row for those of the groups that start there. */
function getPaddingAbove(graph: RowGraph, boxes: GroupTree[], row: number): number {
  const starting = boxes.filter(box => getFirstRow(graph, box) === row)
  return Math.max(0, ...starting.map(box => getTopPadding(graph, box)))
}

function getTopPadding(graph: RowGraph, box: GroupTree): number {
  const padding = box.group.lines.length > 0 ? graph.metrics.groupLabel : graph.metrics.groupPadding
  return padding + getPaddingAbove(graph, box.boxes, getFirstRow(graph, box))
}

/** The space below a row for its lanes, and for those of the groups that end there. */
function getPaddingBelow(graph: RowGraph, boxes: GroupTree[], row: number): number {
  const ending = boxes.filter(box => getLastRow(graph, box) === row)
  return Math.max(measureLanes(graph, row), ...ending.map(box => getBottomPadding(graph, box)))
}

function getBottomPadding(graph: RowGraph, box: GroupTree): number {
  const row = getLastRow(graph, box)
  const padding = graph.metrics.groupPadding + (hasDetour(graph, row) ? DETOUR_PADDING : 0)
  return padding + getPaddingBelow(graph, box.boxes, row)
}

/** `padding` is the space that the row and the next one already have between them. */
function getGapBelow({ metrics, edges, nodeById, rowById }: RowGraph, row: number, padding: number): RowGap {
  const passing = edges.filter(({ from, to }) => {
    const ends = [from, to].map(id => rowById.get(id)!)
    return Math.min(...ends) <= row && row < Math.max(...ends)
  })
  if (passing.length === 0) return { minHeight: metrics.fixed ? ROW_GAPS.onMap : ROW_GAPS.empty, canGrow: false }

  // An edge that ends on a group has only the gap to show in.
  const endsOnGroup = passing.some(({ from, to }) => !nodeById.has(from) || !nodeById.has(to))
  if (endsOnGroup || passing.some(({ lines }) => lines.length > 0))
    return { minHeight: ROW_GAPS.withLabels, canGrow: true }

  if (metrics.fixed && row === 0) return { minHeight: metrics.fixed.rowGap, canGrow: false }

  return { minHeight: Math.max(ROW_GAPS.empty, ROW_GAPS.withEdges - padding), canGrow: true }
}

export function getRowSpacing(graph: RowGraph): RowSpacing {
  const rows = [...graph.rows.keys()]
  const topPaddings = rows.map(row => getPaddingAbove(graph, graph.groups, row))
  const bottomPaddings = rows.map(row => {
    const detours = hasDetour(graph, row) ? graph.metrics.detour + measureLanes(graph, row) : 0
    return Math.max(detours, getPaddingBelow(graph, graph.groups, row))
  })
  const gaps = rows.slice(0, -1).map(row => getGapBelow(graph, row, bottomPaddings[row]! + topPaddings[row + 1]!))

  return { topPaddings, bottomPaddings, gaps }
}

function measureNodeHeight({ classes, isOnMap, lines, shape }: GraphNode, fontSize: number, padding: number): number {
  if (isOnMap && classes.includes('remark')) return MAP_REMARK_HEIGHT

  // A diamond only has room for text at its centre.
  const lineHeight = shape === 'diamond' ? 2.4 : 1.2
  return lines.length * fontSize * lineHeight + fontSize * padding
}

export function measureRowHeights({ metrics, rows, nodeById }: RowGraph, fontSizes: RowFontSizes): number[] {
  return rows.map((ids, row) =>
    Math.max(...ids.map(id => measureNodeHeight(nodeById.get(id)!, fontSizes[row]!, metrics.nodePadding))),
  )
}

/** The height of the diagram with its margins, before any gap grows. */
export function measureHeight(rowHeights: number[], { topPaddings, bottomPaddings, gaps }: RowSpacing): number {
  return sum([...topPaddings, ...bottomPaddings, ...rowHeights, ...gaps.map(gap => gap.minHeight)]) + 2 * MARGIN
}

/** Shares the spare height among the gaps that have edges, and returns the height of each gap. */
function stretchGaps(gaps: RowGap[], spare: number): number[] {
  const count = gaps.filter(gap => gap.canGrow).length
  const growth = count > 0 ? Math.max(0, Math.min(spare / count, ROW_GAPS.max - ROW_GAPS.withEdges)) : 0
  return gaps.map(({ minHeight, canGrow }) => minHeight + (canGrow ? growth : 0))
}

/** Places the rows from top to bottom. `bottom` includes the last row's padding. */
export function stackRows(
  rowHeights: number[],
  spacing: RowSpacing,
  maxHeight: number,
): { rowSpans: VerticalSpan[]; bottom: number } {
  const gaps = stretchGaps(spacing.gaps, maxHeight - measureHeight(rowHeights, spacing))
  const rowSpans: VerticalSpan[] = []
  let y: number = MARGIN

  for (const [row, height] of rowHeights.entries()) {
    y += spacing.topPaddings[row]!
    rowSpans.push({ y, height })
    y += height + spacing.bottomPaddings[row]! + (gaps[row] ?? 0)
  }

  return { rowSpans, bottom: y }
}

/** A group spans its rows and its padding. */
export function getGroupSpan(graph: RowGraph, box: GroupTree, rowSpans: VerticalSpan[]): VerticalSpan {
  const first = rowSpans[getFirstRow(graph, box)]!
  const last = rowSpans[getLastRow(graph, box)]!

  const y = first.y - getTopPadding(graph, box)
  return { y, height: last.y + last.height + getBottomPadding(graph, box) - y }
}
