/** Places the table of all scores. A node is a column below its jar, or on a phone a row. */
import type { CandidateNode } from '#scenes/frames'
import type { Box } from '#scenes/shapes'
import type { Table } from './rows.ts'
import { createBox, measureLabel } from '#scenes/charts'
import { CANVAS_MARGIN } from './theme.ts'

/** One node's part of the table. */
export interface Lane {
  name: string
  cells: Box
  /** Repeats the name, if the cells are apart from the jar. */
  label?: Box
}

export interface TableLayout {
  headings: Box
  lanes: Lane[]
  /** Returns the part of `headings` or of a lane's `cells` that some rows take. */
  getRowBox: (area: Box, table: Table, index: number, count?: number) => Box
  /** Returns the y coordinate below a table. */
  getBottom: (table: Table) => number
}

export const HEADINGS_WIDTH = 256
const ROW_HEIGHT = 27
const PORTRAIT = { headingsHeight: 44, maxNameWidth: 80, nameHeight: 22, nameGap: 6 }

/** The height that the largest of a scene's tables takes on a slide. */
export function measureTable(tables: readonly Table[]): number {
  const rowCounts = tables.map(({ rows, failure }) => rows.length + (failure?.rowCount ?? 0))
  return Math.max(1, ...rowCounts) * ROW_HEIGHT + CANVAS_MARGIN
}

export function layOutColumns(nodes: readonly CandidateNode[], jars: Box): TableLayout {
  const top = jars.y + jars.h
  const width = jars.w / nodes.length

  return {
    headings: createBox(CANVAS_MARGIN, top, HEADINGS_WIDTH - CANVAS_MARGIN, ROW_HEIGHT),
    lanes: nodes.map(({ name }, index) => ({ name, cells: createBox(jars.x + index * width, top, width, ROW_HEIGHT) })),
    getRowBox: ({ x, y, w }, _, index, count = 1) => createBox(x, y + index * ROW_HEIGHT, w, count * ROW_HEIGHT),
    getBottom: ({ rows }) => top + rows.length * ROW_HEIGHT,
  }
}

/** Long names are above their rows. */
export function layOutRows(nodes: readonly CandidateNode[], width: number, top: number): TableLayout {
  const nameWidth = Math.max(...nodes.map(({ label }) => measureLabel(label, { size: 18, weight: 700 })))
  const isBeside = nameWidth <= PORTRAIT.maxNameWidth
  const indent = isBeside ? nameWidth + PORTRAIT.nameGap : 0
  const nameHeight = isBeside ? 0 : PORTRAIT.nameHeight
  const getTop = (index: number) => top + PORTRAIT.headingsHeight + index * (nameHeight + ROW_HEIGHT)

  return {
    headings: createBox(indent, top, width - indent, PORTRAIT.headingsHeight),
    lanes: nodes.map(({ name }, index) => ({
      name,
      label: createBox(0, getTop(index), indent || width, nameHeight || ROW_HEIGHT),
      cells: createBox(indent, getTop(index) + nameHeight, width - indent, ROW_HEIGHT),
    })),
    getRowBox: ({ x, y, w, h }, { rows }, index, count = 1) =>
      createBox(x + (index * w) / rows.length, y, (count * w) / rows.length, h),
    getBottom: () => getTop(nodes.length),
  }
}
