/** Places the lab's areas once for all steps. A node is a column, or on a phone a few rows. */
import type { ChartCanvas } from '#scenes/charts'
import type { Box } from '#scenes/shapes'
import type { Lane, Layout } from '../../picture/layout.ts'
import type { Table } from '../../picture/rows.ts'
import type { LabChart } from './lab-context.ts'
import { createBox, measureLabel } from '#scenes/charts'
import { VIEW_SIZE } from '#scenes/size'
import { wrapNodeName } from '../../picture/layout.ts'
import { CANVAS_MARGIN, LINE_HEIGHT, NODE_NAME_STYLE } from '../../picture/theme.ts'
import { COMMAND_LINE_HEIGHT, wrapCommand } from './command-line.ts'
import { listLidLines, MAX_LABELS, MAX_LIDS, TAG_HEIGHT } from './node-tags.ts'
import { measurePodList } from './pod-list-card.ts'

export interface LabLane extends Lane {
  /** Everything above its cells. */
  area: Box
  /** What is requested of it. Missing if the jars aren't to scale. */
  amount?: Box
  /** Has a line for each label, and on a phone for each lid too. */
  tags: Box
}

/** Its `header` is the card that lists the pods. */
export interface LabLayout extends Layout {
  lanes: LabLane[]
  /** On a slide, the most that a jar's lids take above it. */
  lidSpace: number
}

interface Content {
  charts: readonly LabChart[]
  /** Nodes are only added, so the last step has them all. */
  nodes: LabChart['nodes']
  rowCount: number
  top: number
  hasRemark: boolean
}

const CARD_WIDTH = { wide: 272, narrow: 236, maxNodes: 3 }
const GAP = 6
const ROW_HEIGHT = { single: 34, dense: 28 }
const PORTRAIT = { maxCardHeight: 200, headings: 44, jar: 34, cells: 30, amountWidth: 132, nameGap: 16 }

function getMax(charts: readonly LabChart[], measure: (node: LabChart['nodes'][number]) => number): number {
  return Math.max(0, ...charts.flatMap(({ nodes }) => nodes.map(measure)))
}

function layOutColumns({ charts, nodes, rowCount, top, hasRemark }: Content): LabLayout {
  const rowHeight = rowCount > 2 ? ROW_HEIGHT.dense : ROW_HEIGHT.single
  const tableTop = VIEW_SIZE.height - CANVAS_MARGIN - rowCount * rowHeight
  const cardWidth = nodes.length > CARD_WIDTH.maxNodes ? CARD_WIDTH.narrow : CARD_WIDTH.wide
  const left = CANVAS_MARGIN + cardWidth + GAP
  const width = (VIEW_SIZE.width - CANVAS_MARGIN - left) / nodes.length
  const laneTop = top + (hasRemark ? LINE_HEIGHT + GAP : 0)

  const tagsHeight = getMax(charts, ({ labels }) => Math.min(labels.length, MAX_LABELS)) * TAG_HEIGHT
  const amountHeight = charts[0]!.isScaled ? LINE_HEIGHT : 0
  const nameHeight = Math.max(...nodes.map(({ label }) => wrapNodeName(label, width).length)) * LINE_HEIGHT
  const nameTop = tableTop - GAP / 2 - tagsHeight - amountHeight - nameHeight

  const lanes = nodes.map(({ name }, index): LabLane => {
    const createRow = (y: number, height: number) => createBox(left + index * width, y, width, height)
    return {
      name,
      area: createRow(laneTop, tableTop - laneTop),
      jar: createRow(laneTop + GAP / 2, nameTop - laneTop - 1.5 * GAP),
      label: createRow(nameTop, nameHeight),
      amount: amountHeight ? createRow(nameTop + nameHeight, amountHeight) : undefined,
      tags: createRow(nameTop + nameHeight + amountHeight, tagsHeight),
      cells: createRow(tableTop, rowCount * rowHeight),
    }
  })

  return {
    header: createBox(CANVAS_MARGIN, top, cardWidth, tableTop - GAP / 2 - top),
    headings: createBox(CANVAS_MARGIN, tableTop, left - CANVAS_MARGIN, rowCount * rowHeight),
    note: hasRemark ? createBox(left, top, width * nodes.length, LINE_HEIGHT) : undefined,
    lanes,
    groups: [],
    lidSpace:
      getMax(charts, ({ lids }) => lids.slice(0, MAX_LIDS).flatMap(lid => listLidLines(lid, width)).length) *
      TAG_HEIGHT,
    getRowBox: ({ x, y, w }, _, index, count = 1) => createBox(x, y + index * rowHeight, w, count * rowHeight),
    getBottom: ({ rows }) => tableTop + rows.length * rowHeight,
  }
}

function layOutRows(canvasWidth: number, { charts, nodes, rowCount, top, hasRemark }: Content): LabLayout {
  const width = canvasWidth - 2 * CANVAS_MARGIN
  const createRow = (y: number, height: number) => createBox(CANVAS_MARGIN, y, width, height)
  const header = createRow(top, Math.min(PORTRAIT.maxCardHeight, Math.max(...charts.map(measurePodList))))
  const headings = createRow(header.y + header.h + GAP, rowCount > 0 ? PORTRAIT.headings : 0)

  const nameWidth = Math.max(...nodes.map(({ label }) => measureLabel(label, NODE_NAME_STYLE))) + PORTRAIT.nameGap
  const tagCount = getMax(
    charts,
    ({ lids, labels }) => Math.min(lids.length, MAX_LIDS) + Math.min(labels.length, MAX_LABELS),
  )
  const tagsHeight = Math.max(1, tagCount) * TAG_HEIGHT
  const amountWidth = charts[0]!.isScaled ? PORTRAIT.amountWidth : 0
  const areaHeight = GAP + tagsHeight + PORTRAIT.jar
  const cellsHeight = rowCount > 0 ? PORTRAIT.cells : GAP
  const getTop = (index: number) => headings.y + headings.h + index * (areaHeight + cellsHeight)

  const lanes = nodes.map(({ name }, index): LabLane => {
    const y = getTop(index) + GAP / 2
    const jar = createBox(GAP, y + tagsHeight + GAP / 2, width - amountWidth - 2 * GAP, PORTRAIT.jar - GAP / 2)
    return {
      name,
      area: createRow(getTop(index), areaHeight),
      jar,
      label: createBox(CANVAS_MARGIN, y, nameWidth, TAG_HEIGHT),
      amount: amountWidth ? { ...jar, x: canvasWidth - amountWidth, w: amountWidth - CANVAS_MARGIN } : undefined,
      tags: createBox(nameWidth, y, width - nameWidth - GAP, tagsHeight),
      cells: createRow(getTop(index) + areaHeight, cellsHeight),
    }
  })

  return {
    header,
    headings,
    note: hasRemark ? createRow(getTop(nodes.length) + GAP, LINE_HEIGHT) : undefined,
    lanes,
    groups: [],
    lidSpace: 0,
    getRowBox: ({ x, y, w, h }, { rows }, index, count = 1) =>
      createBox(x + (index * w) / rows.length, y, (count * w) / rows.length, h),
    getBottom: () => getTop(nodes.length),
  }
}

export function layOutLab(canvas: ChartCanvas, charts: readonly LabChart[], tables: readonly Table[]): LabLayout {
  const commandLines = Math.max(...charts.map(({ command }) => wrapCommand(canvas, command).length))
  const { nodes, ignored, hiddenNodeCount } = charts.at(-1)!
  const content = {
    charts,
    nodes,
    rowCount: Math.max(0, ...tables.map(({ rows }) => rows.length)),
    top: commandLines * COMMAND_LINE_HEIGHT + GAP,
    hasRemark: ignored.length > 0 || hiddenNodeCount > 0,
  }

  return canvas.isPortrait ? layOutRows(canvas.width, content) : layOutColumns(content)
}
