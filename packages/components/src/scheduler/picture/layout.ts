/** Places the scheduling chart's areas once for a whole scene. A node is a column, or on a phone a row. */
import type { ChartCanvas } from '#scenes/charts'
import type { CandidateNode, SchedulingChart } from '#scenes/frames'
import type { Box } from '#scenes/shapes'
import type { Table } from './rows.ts'
import { createBox, measureLabel } from '#scenes/charts'
import { getBoundingBox } from '#scenes/shapes'
import { VIEW_SIZE } from '#scenes/size'
import { findGroupingRule, getDomain } from '../script/scheduler-filters.ts'
import { NOTE_HEIGHT } from './ignored-note.ts'
import { MAX_ROWS } from './rows.ts'
import { wrapAnywhere } from './text.ts'
import { CANVAS_MARGIN, LINE_HEIGHT, NODE_NAME_STYLE } from './theme.ts'

/** Everything that belongs to one node. */
export interface Lane {
  name: string
  jar: Box
  label: Box
  /** Has one cell for each row. */
  cells: Box
  /** Repeats the name beside the cells, if they are apart from the jar. */
  rowLabel?: Box
}

export interface Layout {
  /** The most that the pod's card and the scheduler below it can take. */
  header: Box
  /** Has one label for each row. */
  headings: Box
  lanes: Lane[]
  /** The nodes of one topology domain, named by the first of them. */
  groups: { name: string; title: Box; box: Box }[]
  /** Counts the nodes that aren't drawn. */
  summary?: Box
  /** Names the ignored input. */
  note?: Box
  /** Returns the part of `headings` or of a lane's `cells` that some rows take. */
  getRowBox: (area: Box, table: Table, index: number, count?: number) => Box
  /** Returns the y coordinate below a table. */
  getBottom: (table: Table) => number
}

const ROW = { height: 34, denseHeight: 27, minCount: 2 }
/** The least, by the number of nodes. */
const HEADER_WIDTHS = [340, 340, 340, 340, 300, 264]
const MAX_HEADER_WIDTH = 480
/** What a node keeps when the pod's card needs more room. */
const MIN_LANE_WIDTH = { empty: 124, occupied: 160 }
const HEADER_GAP = 6
const TITLE_HEIGHT = 26
const LABEL_MARGIN = 5
const MAX_NAME_LINES = 2
const GROUP_GAP = 4
const PORTRAIT = { headings: 44, jar: 30, cells: 28, gap: 2, maxNameWidth: 150, nameGap: 10, minColumnWidth: 72 }

/** `header` has the width that the header asks for on a slide, and its height on a phone. */
export function layOutChart(
  canvas: ChartCanvas,
  chart: SchedulingChart,
  tables: readonly Table[],
  header: Pick<Box, 'w' | 'h'>,
): Layout {
  const drawn = chart.nodes.filter(node => !node.isHidden)
  const getGroupIndex = (node: CandidateNode) =>
    drawn.findIndex(other => getDomain(chart, other) === getDomain(chart, node))
  const nodes = drawn.toSorted((a, b) => getGroupIndex(a) - getGroupIndex(b))

  const domains = findGroupingRule(chart) < 0 ? [] : nodes.map(node => getDomain(chart, node))
  const groups = [...new Set(domains)].map(domain => ({
    start: domains.indexOf(domain),
    end: domains.lastIndexOf(domain) + 1,
  }))
  const content = {
    nodes,
    groups,
    hasSummary: nodes.length < chart.nodes.length,
    noteHeight: chart.ignored ? NOTE_HEIGHT : 0,
  }

  if (!canvas.isPortrait) return layOutColumns(content, tables, getHeaderWidth(nodes, header.w))

  return separateTable(layOutRows(canvas.width, content, header.h), tables)
}

function getHeaderWidth(nodes: readonly CandidateNode[], wanted: number): number {
  const isEmpty = nodes.every(({ occupants, taint }) => !occupants?.length && !taint)
  const nameWidths = nodes.map(({ label }) => measureLabel(label, NODE_NAME_STYLE) + 2 * LABEL_MARGIN)
  const laneWidth = Math.max(MIN_LANE_WIDTH[isEmpty ? 'empty' : 'occupied'], ...nameWidths)
  const available = Math.floor(VIEW_SIZE.width - HEADER_GAP - nodes.length * laneWidth)

  return Math.max(HEADER_WIDTHS[nodes.length]!, Math.min(wanted, available, MAX_HEADER_WIDTH))
}

/** Moves a phone's jars above the table, so that each heading is right above its numbers. Long names leave no room. */
function separateTable(layout: Layout, tables: readonly Table[]): Layout {
  const { headings, lanes, groups } = layout
  const indent = lanes[0]!.label.w - PORTRAIT.nameGap
  const columns = { x: headings.x + indent, w: headings.w - indent }
  if (groups.length > 0 || tables.some(({ rows }) => rows.length * PORTRAIT.minColumnWidth > columns.w)) return layout

  const tableTop = headings.y + lanes.length * (PORTRAIT.jar + PORTRAIT.gap)
  const moveLane = ({ name, jar, label, cells }: Lane, index: number): Lane => {
    const y = headings.y + GROUP_GAP + index * (PORTRAIT.jar + PORTRAIT.gap)
    const row = { ...cells, y: tableTop + headings.h + index * cells.h }
    return {
      name,
      jar: { ...jar, y },
      label: { ...label, y, w: indent },
      rowLabel: { ...row, w: indent },
      cells: { ...row, ...columns },
    }
  }

  return { ...layout, headings: { ...headings, ...columns, y: tableTop }, lanes: lanes.map(moveLane) }
}

interface Content {
  nodes: readonly { name: string; label: string }[]
  /** Ranges of `nodes`. */
  groups: readonly { start: number; end: number }[]
  hasSummary: boolean
  noteHeight: number
}

export function wrapNodeName(label: string, width: number): string[] {
  const lines = wrapAnywhere(label, width - 2 * LABEL_MARGIN, { ...NODE_NAME_STYLE, size: 18 })
  const middle = Math.ceil(label.length / 2)
  return lines.length > MAX_NAME_LINES ? [label.slice(0, middle), label.slice(middle)] : lines
}

function layOutColumns(
  { nodes, groups, hasSummary, noteHeight }: Content,
  tables: readonly Table[],
  headerWidth: number,
): Layout {
  const rowCount = Math.max(ROW.minCount, ...tables.map(({ rows, failure }) => rows.length + (failure?.rowCount ?? 0)))
  const rowHeight = rowCount > MAX_ROWS ? ROW.denseHeight : ROW.height
  const tableHeight = rowCount * rowHeight
  const tableTop = VIEW_SIZE.height - CANVAS_MARGIN - tableHeight

  const left = headerWidth + HEADER_GAP
  const width = (VIEW_SIZE.width - CANVAS_MARGIN - left) / nodes.length
  const groupTop = CANVAS_MARGIN + noteHeight + (hasSummary ? TITLE_HEIGHT : 0)
  const jarTop = groupTop + (groups.length > 0 ? TITLE_HEIGHT + GROUP_GAP : 0)
  const labelHeight = Math.max(...nodes.map(({ label }) => wrapNodeName(label, width).length)) * LINE_HEIGHT
  const labelTop = tableTop - LABEL_MARGIN - labelHeight

  return {
    header: createBox(CANVAS_MARGIN, CANVAS_MARGIN, headerWidth - CANVAS_MARGIN, tableTop - HEADER_GAP),
    headings: createBox(CANVAS_MARGIN, tableTop, left - CANVAS_MARGIN, tableHeight),
    lanes: nodes.map(({ name }, index) => ({
      name,
      jar: createBox(left + index * width, jarTop, width, labelTop - LABEL_MARGIN - jarTop),
      label: createBox(left + index * width, labelTop, width, labelHeight),
      cells: createBox(left + index * width, tableTop, width, tableHeight),
    })),
    groups: groups.map(({ start, end }) => {
      const x = left + start * width + GROUP_GAP / 2
      const box = createBox(x, groupTop, (end - start) * width - GROUP_GAP, tableTop - GROUP_GAP / 2 - groupTop)
      return { name: nodes[start]!.name, box, title: { ...box, y: box.y + GROUP_GAP / 2, h: TITLE_HEIGHT } }
    }),
    note: noteHeight ? createBox(left, CANVAS_MARGIN, width * nodes.length, noteHeight) : undefined,
    summary: hasSummary ? createBox(left, noteHeight, width * nodes.length, TITLE_HEIGHT) : undefined,
    getRowBox: ({ x, y, w }, _, index, count = 1) => createBox(x, y + index * rowHeight, w, count * rowHeight),
    getBottom: ({ rows }) => tableTop + rows.length * rowHeight,
  }
}

function layOutRows(
  canvasWidth: number,
  { nodes, groups, hasSummary, noteHeight }: Content,
  headerHeight: number,
): Layout {
  const left = CANVAS_MARGIN
  const width = canvasWidth - 2 * CANVAS_MARGIN
  const widestName = Math.max(...nodes.map(({ label }) => measureLabel(label, NODE_NAME_STYLE)))
  const nameWidth = Math.min(PORTRAIT.maxNameWidth, widestName) + 2 * PORTRAIT.nameGap
  const headings = createBox(left, noteHeight + headerHeight + PORTRAIT.gap, width, PORTRAIT.headings)

  const laneHeight = PORTRAIT.jar + PORTRAIT.cells + PORTRAIT.gap
  const getTop = (index: number) =>
    headings.y + headings.h + index * laneHeight + groups.filter(({ start }) => start <= index).length * TITLE_HEIGHT
  const lanes = nodes.map(({ name }, index) => ({
    name,
    label: createBox(left, getTop(index) + GROUP_GAP, nameWidth, PORTRAIT.jar - GROUP_GAP),
    jar: createBox(
      left + nameWidth,
      getTop(index) + GROUP_GAP,
      width - nameWidth - GROUP_GAP,
      PORTRAIT.jar - GROUP_GAP,
    ),
    cells: createBox(left, getTop(index) + PORTRAIT.jar + 1, width, PORTRAIT.cells),
  }))
  const bottom = getTop(nodes.length - 1) + laneHeight

  return {
    note: noteHeight ? createBox(left, CANVAS_MARGIN, width, noteHeight) : undefined,
    header: createBox(left, CANVAS_MARGIN + noteHeight, width, headerHeight),
    headings,
    lanes,
    groups: groups.map(({ start, end }) => {
      const title = createBox(left, getTop(start) - TITLE_HEIGHT, width, TITLE_HEIGHT)
      return { name: nodes[start]!.name, title, box: getBoundingBox([title, lanes[end - 1]!.cells]) }
    }),
    summary: hasSummary ? createBox(left, bottom, width, TITLE_HEIGHT) : undefined,
    getRowBox: ({ x, y, w, h }, { rows }, index, count = 1) =>
      createBox(x + (index * w) / rows.length, y, (count * w) / rows.length, h),
    getBottom: () => bottom + (hasSummary ? TITLE_HEIGHT : 0),
  }
}
