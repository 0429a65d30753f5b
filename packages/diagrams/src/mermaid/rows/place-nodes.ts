import type { DiagramLayout, LayoutEdge, LayoutGroup, LayoutNode } from '../layout-types.ts'
import type { RowFontSizes } from './metrics.ts'
import type { Rows } from './parse.ts'
import type { RowGraph } from './row-graph.ts'
import type { VerticalSpan } from './vertical-layout.ts'
import { findSymbol, isRunningPod, margin } from '../scale.ts'
import { buildBands } from './build-bands.ts'
import { getLaneOffsets, measureLanes } from './detour-lanes.ts'
import { fitFontSizes } from './fit-font-sizes.ts'
import { measureWidth, placeBands } from './horizontal-layout.ts'
import { DEFAULT_METRICS, MAP_METRICS } from './metrics.ts'
import { buildRowGraph } from './row-graph.ts'
import { getGroupSpan, getRowSpacing, measureHeight, measureRowHeights, stackRows } from './vertical-layout.ts'

export { FONT_SIZES } from './metrics.ts'

/** A placed node, in slide px. `x` and `y` are its centre, `type` its font size. */
export interface PlacedNode extends LayoutNode {
  row: number
  type: number
}

export interface RowLayout {
  nodes: PlacedNode[]
  groups: LayoutGroup[]
  /** The vertical gap below each row. `lanes` is the height that labelled detours take in it. */
  channels: { top: number; bottom: number; lanes: number }[]
  /** Of the labelled detours in all rows. */
  laneOffsets: Map<LayoutEdge, number>
  width: number
  height: number
}

/** A node is as tall as its row, except a running pod, which keeps its shape. */
function centerInRow(node: LayoutNode, graph: RowGraph, rowSpans: VerticalSpan[], fontSizes: RowFontSizes): PlacedNode {
  const row = graph.rowById.get(node.id)!
  const span = rowSpans[row]!
  const fontSize = fontSizes[row]!
  const height = isRunningPod(node) ? Math.min(span.height + 4, fontSize * graph.metrics.podSize) : span.height

  return { ...node, row, type: fontSize, y: span.y + span.height / 2, height }
}

/**
 * Places nodes in rows. Each row fills its group's width unless edges must pass beside it. Fonts are as large as the
 * widest row allows. `rows` must name each node exactly once.
 */
export function placeInRows(layout: DiagramLayout, rows: Rows, size: { width: number; height: number }): RowLayout {
  const metrics = layout.nodes.some(node => node.isOnMap) ? MAP_METRICS : DEFAULT_METRICS
  const graph = buildRowGraph(layout, rows, metrics)
  const bands = buildBands(graph, graph.root)
  const spacing = getRowSpacing(graph)
  const innerWidth = size.width - 2 * margin

  const fontSizes = fitFontSizes(rows.length, metrics.maxFontSize, candidate => {
    const width = measureWidth(bands, candidate)
    const height = measureHeight(measureRowHeights(graph, candidate), spacing)
    return Math.max(0, width - innerWidth) + Math.max(0, height - size.height)
  })

  const prefersEqualWidths = !layout.nodes.some(({ classes }) => findSymbol(classes))
  const horizontalSpans = new Map(
    placeBands(bands, { x: margin, width: innerWidth }, { fontSizes, prefersEqualWidths }),
  )
  const { rowSpans, bottom } = stackRows(measureRowHeights(graph, fontSizes), spacing, size.height)

  return {
    nodes: layout.nodes.map(node => ({
      ...centerInRow(node, graph, rowSpans, fontSizes),
      ...horizontalSpans.get(node),
    })),
    groups: graph.groups.map(box => ({
      ...box.group,
      ...horizontalSpans.get(box.group),
      ...getGroupSpan(graph, box, rowSpans),
    })),
    channels: rowSpans.map(({ y, height }, row) => ({
      top: y + height,
      bottom: rowSpans[row + 1]?.y ?? bottom,
      lanes: measureLanes(graph, row),
    })),
    laneOffsets: new Map(rows.flatMap((_, row) => [...getLaneOffsets(graph, row)])),
    width: size.width,
    height: bottom + margin,
  }
}
