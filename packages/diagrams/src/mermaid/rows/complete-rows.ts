import type { Graph, GraphNode } from '../flowchart/types.ts'
import type { DiagramNotice } from '../svg-utils.ts'
import type { Rows } from './parse.ts'
import { listAncestors } from '../stage/list-links.ts'
import { parseRows, validateRows } from './parse.ts'

const RE_ROWS_LINE = /^\s*%% rows[ \t]/

function listUnplacedNodes(rows: Rows, { nodes }: Graph): string[] {
  const placed = new Set(rows.flat())
  return nodes.filter(({ id, isGroup }) => !isGroup && !placed.has(id)).map(({ id }) => id)
}

/** Inserts a node into a short row near a node that it connects to, without leaving its group. */
function insertNode(id: string, rows: Rows, graph: Graph): void {
  const placed = rows.flat()
  const isIn = (group: GraphNode, other: string): boolean => listAncestors(graph.nodes, other).includes(group)
  const parent = listAncestors(graph.nodes, id).findLast(group => placed.some(other => isIn(group, other)))
  const isSibling = (other: string): boolean => !parent || isIn(parent, other)

  // A row that interrupts the group would be drawn inside it.
  const siblingRows = rows.filter(row => row.some(isSibling))
  const span = rows.slice(rows.indexOf(siblingRows[0]!), rows.indexOf(siblingRows.at(-1)!))
  const gap = span.find(row => !siblingRows.includes(row))
  if (gap) {
    gap.push(id)
    return
  }

  const neighbours = graph.edges.flatMap(({ from, to }) => (from === id || to === id ? [from, to] : []))
  const neighbourRow = rows.findIndex(row => row.some(other => neighbours.includes(other)))
  const getCost = (row: string[]): number => row.length + Math.max(1, Math.abs(rows.indexOf(row) - neighbourRow))

  const [row] = siblingRows.toSorted((a, b) => getCost(a) - getCost(b))
  row!.splice(row!.findIndex(isSibling), 0, id)
}

/** Adds the nodes that `%% rows` omits, so that a diagram is still drawn after its author adds one. */
export function completeRows(source: string, graph: Graph): { rows: Rows; notice?: DiagramNotice } {
  const rows = parseRows(source)
  validateRows(rows, graph)
  const unplaced = listUnplacedNodes(rows, graph)
  if (unplaced.length === 0) return { rows }

  for (const id of unplaced) insertNode(id, rows, graph)

  const portrait = parseRows(source, 'portrait').flat()
  const isOmittedOnPhones = portrait.length > 0 && unplaced.some(id => !portrait.includes(id))
  const message =
    `%% rows omits ${unplaced.join(', ')}, so Podium chose the position. To choose it yourself, name every node on this line` +
    `${isOmittedOnPhones ? '. Phones show only the nodes in %% portrait' : ''}`
  const line = source.split('\n').findIndex(text => RE_ROWS_LINE.test(text))
  return { rows, notice: { line, message } }
}
