/** Measures the width that bands need, and shares the available width among their groups and nodes. */
import type { Band, BandColumn, ColumnBand, NodeRun } from './build-bands.ts'
import type { RowNode } from './measure.ts'
import type { RowFontSizes } from './metrics.ts'
import type { RowGroup } from './row-graph.ts'
import { sum } from '#compiler/sum'
import { getSymbolWidth } from '../stage/measure.ts'
import { SPACING } from './metrics.ts'

interface HorizontalSpan {
  x: number
  width: number
}

/** `x` is the centre of a node, or the left side of a group. */
type HorizontalPlacement = [item: RowNode | RowGroup, span: HorizontalSpan]

interface BandOptions {
  fontSizes: RowFontSizes
  /** Groups side by side give each of their nodes the same width, if everything still fits. */
  prefersEqualWidths: boolean
}

function canStretch(node: RowNode): boolean {
  return !node.classes.includes('compact') && !['pod', 'ellipse', 'diamond', 'hexagon'].includes(node.shape)
}

function measureNode(node: RowNode, fontSize: number, podSize: number): number {
  if (node.shape === 'pod') return fontSize * podSize

  const padding = node.shape === 'diamond' || node.shape === 'ellipse' ? 2.4 : 0.9
  return getSymbolWidth(node, fontSize) + fontSize * (node.labelWidth + padding)
}

function measureRun({ metrics, row, nodes, gaps }: NodeRun, fontSizes: RowFontSizes): number {
  return nodes.reduce(
    (total, node, index) => total + measureNode(node, fontSizes[row]!, metrics.podSize) + gaps[index]!,
    0,
  )
}

function measureColumn(column: BandColumn, fontSizes: RowFontSizes): number {
  if (column.kind === 'nodes') return Math.max(column.minWidth, ...column.runs.map(run => measureRun(run, fontSizes)))

  const labelWidth = column.group.text.width + column.padding
  return Math.max(labelWidth, measureWidth(column.bands, fontSizes)) + 2 * column.padding
}

function measureBand(band: Band, fontSizes: RowFontSizes): number {
  if (band.kind === 'row') return measureRun(band.run, fontSizes)
  return band.columns.reduce((total, column, index) => total + measureColumn(column, fontSizes) + band.gaps[index]!, 0)
}

/** The width of the widest band, before anything is stretched. */
export function measureWidth(bands: Band[], fontSizes: RowFontSizes): number {
  return Math.max(0, ...bands.map(band => measureBand(band, fontSizes)))
}

/** The ungrouped nodes on the left of groups have one width in all bands, so that the groups line up. */
function measureIndent(bands: Band[], fontSizes: RowFontSizes): number {
  const firstColumns = bands.flatMap(band => (band.kind === 'columns' ? [band.columns[0]!] : []))
  const ungrouped = firstColumns.filter(({ kind }) => kind === 'nodes')
  return Math.max(0, ...ungrouped.map(column => measureColumn(column, fontSizes)))
}

/** Returns the column widths at which the nodes of all groups are equally wide. */
function equalizeNodeWidths({ columns, gaps }: ColumnBand, minWidths: number[], width: number): number[] {
  const counts = columns.map(column => (column.kind === 'group' ? column.maxNodesPerRow : 0))
  const fixedWidths = columns.map((column, index) =>
    column.kind === 'group'
      ? (column.maxNodesPerRow - 1) * SPACING.betweenNodes + 2 * column.padding
      : minWidths[index]!,
  )

  const nodeWidth = (width - sum([...fixedWidths, ...gaps])) / sum(counts)
  return counts.map((count, index) => fixedWidths[index]! + count * nodeWidth)
}

/** Widens a band's groups until it fills the width. */
function stretchColumns(band: ColumnBand, width: number, indent: number, options: BandOptions): number[] {
  const { columns, gaps } = band
  const minWidths = columns.map((column, index) =>
    index === 0 && column.kind === 'nodes' ? indent : measureColumn(column, options.fontSizes),
  )

  if (options.prefersEqualWidths) {
    const widths = equalizeNodeWidths(band, minWidths, width)
    if (minWidths.every((minWidth, index) => widths[index]! >= minWidth)) return widths
  }

  const groupCount = columns.filter(({ kind }) => kind === 'group').length
  const sparePerGroup = (width - sum([...minWidths, ...gaps])) / groupCount
  return columns.map(({ kind }, index) => minWidths[index]! + (kind === 'group' ? sparePerGroup : 0))
}

/** Places spans from left to right, each after its gap. */
function placeSpans(left: number, widths: number[], gaps: number[]): HorizontalSpan[] {
  let right = left
  return widths.map((width, index) => {
    const x = right + gaps[index]!
    right = x + width
    return { x, width }
  })
}

/** A fixed layout starts each row at its left side. */
function spreadGaps({ metrics, gaps }: NodeRun, spare: number): number[] {
  if (metrics.fixed) return gaps.map((gap, index) => (index > 0 ? gap + spare / gaps.length : 0))
  return gaps.map(gap => gap + spare / (gaps.length + 1))
}

/** Fills the span by stretching the nodes in proportion. If none can stretch, spaces them evenly. */
function placeRun(run: NodeRun, span: HorizontalSpan, fontSizes: RowFontSizes): HorizontalPlacement[] {
  const { metrics, nodes, row } = run
  const measure = (node: RowNode): number => measureNode(node, fontSizes[row]!, metrics.podSize)
  const spare = span.width - measureRun(run, fontSizes)

  const stretchableWidth = sum(nodes.filter(canStretch).map(measure))
  const widths = nodes.map(node => measure(node) + (canStretch(node) ? (spare * measure(node)) / stretchableWidth : 0))
  const gaps = nodes.some(canStretch) ? run.gaps : spreadGaps(run, spare)

  return placeSpans(span.x, widths, gaps).map(({ x, width }, index) => [nodes[index]!, { x: x + width / 2, width }])
}

function placeColumn(column: BandColumn, span: HorizontalSpan, options: BandOptions): HorizontalPlacement[] {
  if (column.kind === 'nodes') return column.runs.flatMap(run => placeRun(run, span, options.fontSizes))

  const inner = { x: span.x + column.padding, width: span.width - 2 * column.padding }
  return [[column.group, span], ...placeBands(column.bands, inner, options)]
}

/** Places the nodes and groups of each band across the span. */
export function placeBands(bands: Band[], span: HorizontalSpan, options: BandOptions): HorizontalPlacement[] {
  const { fontSizes } = options
  const indent = measureIndent(bands, fontSizes)

  return bands.flatMap(band => {
    if (band.kind === 'row') {
      const width = band.isCrossed ? measureRun(band.run, fontSizes) : span.width
      return placeRun(band.run, { x: span.x, width }, fontSizes)
    }

    const spans = placeSpans(span.x, stretchColumns(band, span.width, indent, options), band.gaps)
    return band.columns.flatMap((column, index) => placeColumn(column, spans[index]!, options))
  })
}
