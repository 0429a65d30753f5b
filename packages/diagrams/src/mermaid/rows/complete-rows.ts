import type { DiagramLayout } from '../layout-types.ts'
import type { DiagramNotice } from '../svg-utils.ts'
import type { GroupTree, Rows } from './parse.ts'
import { buildGroupTrees, parseRows } from './parse.ts'

const RE_ROWS_LINE = /^\s*%% rows[ \t]/

function listUnplacedNodes(rows: Rows, { nodes }: DiagramLayout): string[] {
  const placed = new Set(rows.flat())
  return nodes.map(({ id }) => id).filter(id => !placed.has(id))
}

/** Lists the groups around a node, innermost first. */
function listParents(id: string, groups: GroupTree[]): GroupTree[] {
  const parent = groups.find(({ nodes }) => nodes.has(id))
  return parent ? [...listParents(id, parent.boxes), parent] : []
}

/** Inserts a node into a short row near a node that it connects to, without leaving its group. */
function insertNode(id: string, rows: Rows, layout: DiagramLayout): void {
  const placed = rows.flat()
  const parent = listParents(id, buildGroupTrees(layout)).find(({ nodes }) => placed.some(other => nodes.has(other)))
  const isSibling = (other: string): boolean => parent?.nodes.has(other) ?? true

  // A row that interrupts the group would be drawn inside it.
  const siblingRows = rows.filter(row => row.some(isSibling))
  const span = rows.slice(rows.indexOf(siblingRows[0]!), rows.indexOf(siblingRows.at(-1)!))
  const gap = span.find(row => !siblingRows.includes(row))
  if (gap) {
    gap.push(id)
    return
  }

  const neighbours = layout.edges.flatMap(({ from, to }) => (from === id || to === id ? [from, to] : []))
  const neighbourRow = rows.findIndex(row => row.some(other => neighbours.includes(other)))
  const getCost = (row: string[]): number => row.length + Math.max(1, Math.abs(rows.indexOf(row) - neighbourRow))

  const [row] = siblingRows.toSorted((a, b) => getCost(a) - getCost(b))
  row!.splice(row!.findIndex(isSibling), 0, id)
}

/** Adds the nodes that `%% rows` omits, so that a diagram is still drawn after its author adds one. */
export function completeRows(source: string, layout: DiagramLayout): { rows: Rows; notice?: DiagramNotice } {
  const rows = parseRows(source)
  const unplaced = listUnplacedNodes(rows, layout)
  if (rows.length === 0 || unplaced.length === 0) return { rows }

  for (const id of unplaced) insertNode(id, rows, layout)

  const portrait = parseRows(source, 'portrait').flat()
  const isOmittedOnPhones = portrait.length > 0 && unplaced.some(id => !portrait.includes(id))
  const message =
    `%% rows omits ${unplaced.join(', ')}, so Podium chose the position. To choose it yourself, name every node on this line` +
    `${isOmittedOnPhones ? '. Phones show only the nodes in %% portrait' : ''}`
  const line = source.split('\n').findIndex(text => RE_ROWS_LINE.test(text))
  return { rows, notice: { line, message } }
}
