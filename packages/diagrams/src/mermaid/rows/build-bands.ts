/**
 * Divides a diagram into bands from top to bottom, and each band into columns. A column is a group, with bands of its
 * own, or the ungrouped nodes beside a group. None of this depends on the font sizes.
 */
import type { RowNode } from './measure.ts'
import type { RowMetrics } from './metrics.ts'
import type { GroupTree, NodeContainer, RowGraph, RowGroup } from './row-graph.ts'
import { measureEdgeLabel } from './measure.ts'
import { SPACING } from './metrics.ts'

/** The length of an edge that its label leaves visible, in px. */
const EDGE_LABEL_MARGIN = 22

/** Adjacent nodes of one row. */
export interface NodeRun {
  metrics: RowMetrics
  row: number
  nodes: RowNode[]
  /** The gap before each node. */
  gaps: number[]
}

export type BandColumn =
  | { kind: 'nodes'; runs: NodeRun[]; minWidth: number }
  | { kind: 'group'; group: RowGroup; bands: Band[]; maxNodesPerRow: number; padding: number }

/** Consecutive rows that groups span. */
export interface ColumnBand {
  kind: 'columns'
  columns: BandColumn[]
  /** The gap before each column. */
  gaps: number[]
}

/** A row without groups. */
interface RowBand {
  kind: 'row'
  run: NodeRun
  /** Edges pass beside its nodes on their way to another row. */
  isCrossed: boolean
}

export type Band = ColumnBand | RowBand

/** An entry in a row: a node, or a group with its contents. */
type RowItem = RowNode | GroupTree

/** A group, or ungrouped nodes by row. */
type ColumnContent = GroupTree | Map<number, RowNode[]>

interface BandContent {
  rows: number[]
  boxes: GroupTree[]
}

function isGroup(item: RowItem | ColumnContent): item is GroupTree {
  return 'group' in item
}

function listNodeIds({ rows }: RowGraph, { nodes }: NodeContainer, row: number): string[] {
  return rows[row]!.filter(id => nodes.has(id))
}

function listItems(graph: RowGraph, container: NodeContainer, row: number): RowItem[] {
  const toItem = (id: string): RowItem => container.boxes.find(box => box.nodes.has(id)) ?? graph.nodeById.get(id)!
  return [...new Set(listNodeIds(graph, container, row).map(toItem))]
}

/** The gap between two neighbours has room for the edges that connect them. */
function getItemGap(graph: RowGraph, left: RowItem, right: RowItem, row: number): number {
  const leftId = isGroup(left) ? listNodeIds(graph, left, row).at(-1) : left.id
  const rightId = isGroup(right) ? listNodeIds(graph, right, row)[0] : right.id
  const edges = graph.edges.filter(
    ({ from, to }) => (from === leftId && to === rightId) || (from === rightId && to === leftId),
  )
  if (edges.length === 0) return SPACING.betweenNodes

  const minGap = edges.some(edge => edge.animation) ? SPACING.alongDots : graph.metrics.betweenConnectedNodes
  const gap = Math.max(minGap, ...edges.map(edge => measureEdgeLabel(edge).width + EDGE_LABEL_MARGIN))
  return isGroup(left) || isGroup(right) ? gap - graph.metrics.groupPadding : gap
}

function getColumnGap(graph: RowGraph, left: ColumnContent, right: ColumnContent, rows: number[]): number {
  if (graph.metrics.fixed) return graph.metrics.fixed.indentGap

  const gaps = rows.map(row => {
    const leftItem = isGroup(left) ? left : left.get(row)?.at(-1)
    const rightItem = isGroup(right) ? right : right.get(row)?.[0]
    return leftItem && rightItem ? getItemGap(graph, leftItem, rightItem, row) : SPACING.betweenNodes
  })
  return Math.max(...gaps)
}

/** Whether an edge of the container's nodes passes through a row. */
function isRowCrossed({ edges, rowById }: RowGraph, { nodes }: NodeContainer, row: number): boolean {
  return edges.some(({ from, to }) => {
    const ends = [from, to].map(id => rowById.get(id) ?? row)
    return (nodes.has(from) || nodes.has(to)) && Math.min(...ends) < row && row < Math.max(...ends)
  })
}

/** A row joins the band above it if they share a group. */
function splitIntoBands(graph: RowGraph, container: NodeContainer): BandContent[] {
  const bands: BandContent[] = []

  for (const row of graph.rows.keys()) {
    const items = listItems(graph, container, row)
    if (items.length === 0) continue

    const boxes = items.filter(isGroup)
    const previous = bands.at(-1)
    if (previous && boxes.some(box => previous.boxes.includes(box))) {
      previous.rows.push(row)
      previous.boxes = [...new Set([...previous.boxes, ...boxes])]
    } else {
      bands.push({ rows: [row], boxes })
    }
  }

  return bands
}

/** An ungrouped node goes in the column after the group on its left, or else in the first column. */
function splitIntoColumns(graph: RowGraph, container: NodeContainer, { rows, boxes }: BandContent): ColumnContent[] {
  const firstColumn = new Map<number, RowNode[]>()
  const columnAfter = new Map(boxes.map(box => [box, new Map<number, RowNode[]>()]))

  for (const row of rows) {
    let column = firstColumn
    for (const item of listItems(graph, container, row)) {
      if (isGroup(item)) column = columnAfter.get(item)!
      else column.set(row, [...(column.get(row) ?? []), item])
    }
  }

  const columns: ColumnContent[] = [firstColumn, ...boxes.flatMap(box => [box, columnAfter.get(box)!])]
  const isIndented = graph.metrics.fixed && container === graph.root
  return columns.filter(column => isGroup(column) || column.size > 0 || (isIndented && column === firstColumn))
}

function buildRun(graph: RowGraph, nodes: RowNode[], row: number): NodeRun {
  const gaps = nodes.map((node, index) => (index > 0 ? getItemGap(graph, nodes[index - 1]!, node, row) : 0))
  return { metrics: graph.metrics, row, nodes, gaps }
}

function buildColumn(graph: RowGraph, content: ColumnContent, rows: number[]): BandColumn {
  if (!isGroup(content)) {
    const runs = [...content].map(([row, nodes]) => buildRun(graph, nodes, row))
    return { kind: 'nodes', runs, minWidth: graph.metrics.fixed?.indent ?? 0 }
  }

  const maxNodesPerRow = Math.max(...rows.map(row => listNodeIds(graph, content, row).length))
  const padding = graph.metrics.groupPadding
  return { kind: 'group', group: content.group, bands: buildBands(graph, content), maxNodesPerRow, padding }
}

function buildColumnBand(graph: RowGraph, container: NodeContainer, band: BandContent): ColumnBand {
  const columns = splitIntoColumns(graph, container, band)
  return {
    kind: 'columns',
    columns: columns.map(column => buildColumn(graph, column, band.rows)),
    gaps: columns.map((column, index) => (index > 0 ? getColumnGap(graph, columns[index - 1]!, column, band.rows) : 0)),
  }
}

function buildRowBand(graph: RowGraph, container: NodeContainer, row: number): RowBand {
  const nodes = listNodeIds(graph, container, row).map(id => graph.nodeById.get(id)!)
  return { kind: 'row', run: buildRun(graph, nodes, row), isCrossed: isRowCrossed(graph, container, row) }
}

export function buildBands(graph: RowGraph, container: NodeContainer): Band[] {
  return splitIntoBands(graph, container).map(band =>
    band.boxes.length > 0 ? buildColumnBand(graph, container, band) : buildRowBand(graph, container, band.rows[0]!),
  )
}
