import type { Box, Graph, GraphEdge, Size } from '../flowchart/types.ts'
import type { RowNode } from './measure.ts'
import type { RowFontSizes } from './metrics.ts'
import type { Rows } from './parse.ts'
import type { RowGraph, RowGroup } from './row-graph.ts'
import type { VerticalSpan } from './vertical-layout.ts'
import { findSymbol } from '../shapes.ts'
import { buildBands } from './build-bands.ts'
import { getLaneOffsets, measureLanes } from './detour-lanes.ts'
import { fitFontSizes } from './fit-font-sizes.ts'
import { measureWidth, placeBands } from './horizontal-layout.ts'
import { DEFAULT_METRICS, MAP_METRICS, MARGIN } from './metrics.ts'
import { buildRowGraph } from './row-graph.ts'
import { getGroupSpan, getRowSpacing, measureHeight, measureRowHeights, stackRows } from './vertical-layout.ts'

export interface NodeInRow extends RowNode, Box {
  row: number
  fontSize: number
}

/** `x` and `y` are its top left corner. */
export type PlacedGroup = RowGroup & Box

export interface RowLayout {
  nodes: NodeInRow[]
  groups: PlacedGroup[]
  /** The vertical gap below each row. `lanes` is the height that labelled detours take in it. */
  channels: { top: number; bottom: number; lanes: number }[]
  /** Of the labelled detours in all rows. */
  laneOffsets: Map<GraphEdge, number>
  width: number
  height: number
}

/** A node is as tall as its row, except a running pod, which keeps its shape. */
function centerInRow(
  node: RowNode,
  graph: RowGraph,
  rowSpans: VerticalSpan[],
  fontSizes: RowFontSizes,
): Omit<NodeInRow, 'x' | 'width'> {
  const row = graph.rowById.get(node.id)!
  const span = rowSpans[row]!
  const fontSize = fontSizes[row]!
  const height = node.shape === 'pod' ? Math.min(span.height + 4, fontSize * graph.metrics.podSize) : span.height

  return { ...node, row, fontSize, y: span.y + span.height / 2, height }
}

/**
 * Places nodes in rows. Each row fills its group's width unless edges must pass beside it. Fonts are as large as the
 * widest row allows. `rows` must name each node exactly once.
 */
export function placeNodes(flowchart: Graph, rows: Rows, size: Size): RowLayout {
  const metrics = flowchart.nodes.some(node => node.isOnMap) ? MAP_METRICS : DEFAULT_METRICS
  const graph = buildRowGraph(flowchart, rows, metrics)
  const nodes = [...graph.nodeById.values()]
  const bands = buildBands(graph, graph.root)
  const spacing = getRowSpacing(graph)
  const innerWidth = size.width - 2 * MARGIN

  const fontSizes = fitFontSizes(rows.length, metrics.maxFontSize, candidate => {
    const width = measureWidth(bands, candidate)
    const height = measureHeight(measureRowHeights(graph, candidate), spacing)
    return Math.max(0, width - innerWidth) + Math.max(0, height - size.height)
  })

  const prefersEqualWidths = !nodes.some(({ classes }) => findSymbol(classes))
  const horizontalSpans = new Map(
    placeBands(bands, { x: MARGIN, width: innerWidth }, { fontSizes, prefersEqualWidths }),
  )
  const { rowSpans, bottom } = stackRows(measureRowHeights(graph, fontSizes), spacing, size.height)

  return {
    nodes: nodes.map(node => ({
      ...centerInRow(node, graph, rowSpans, fontSizes),
      ...horizontalSpans.get(node)!,
    })),
    groups: graph.groups.map(box => ({
      ...box.group,
      ...horizontalSpans.get(box.group)!,
      ...getGroupSpan(graph, box, rowSpans),
    })),
    channels: rowSpans.map(({ y, height }, row) => ({
      top: y + height,
      bottom: rowSpans[row + 1]?.y ?? bottom,
      lanes: measureLanes(graph, row),
    })),
    laneOffsets: new Map(rows.flatMap((_, row) => [...getLaneOffsets(graph, row)])),
    width: size.width,
    height: bottom + MARGIN,
  }
}
