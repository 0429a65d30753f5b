import type { VNode } from 'vue'
import { cloneVNode, h } from 'vue'
import { getChildren, getElements, getText } from './vnodes.ts'

function isBoldCell(cell: VNode): boolean {
  return getText(getElements(cell, 'strong')).trim() === getText(cell).trim()
}

function isBoldRow(row: VNode): boolean {
  const cells = getElements(row, 'td').filter(cell => getText(cell).trim() !== '')
  // A lone bold cell is a subheading.
  return cells.length > 1 && cells.every(isBoldCell)
}

/** Highlights the rows that are bold throughout, unless most are. */
function highlightRows(body: VNode): VNode {
  const rows = getElements(body, 'tr')
  const bold = rows.filter(isBoldRow)
  if (bold.length === 0 || bold.length > rows.length / 2) return body
  const marked = rows.map(row => (bold.includes(row) ? cloneVNode(row, { class: 'highlighted-row' }) : row))
  return h('tbody', body.props, marked)
}

/** Highlights a table's bold rows, and wraps it in a box that is as tall as its rows need. Returns other nodes unchanged. */
export function formatTable(node: VNode): VNode {
  if (node.type !== 'table') return node
  const bodies = getElements(node, 'tbody')
  const table = h(
    'table',
    node.props,
    getChildren(node).map(child => {
      const body = bodies.find(some => some === child)
      return body ? highlightRows(body) : child
    }),
  )
  table.dirs = node.dirs
  const rows = bodies.flatMap(body => getElements(body, 'tr')).length
  return h('div', { class: ['table-box', node.props?.class], style: { '--rows': rows } }, [table])
}

/** Draws a two-column table as bars, whose lengths the compiler computed. Returns other nodes unchanged. */
export function formatBars(node: VNode, bars?: { shares: number[]; valueWidth: number }): VNode {
  if (node.type !== 'table' || !bars) return node
  const [header = [], ...rows] = [...getElements(node, 'thead'), ...getElements(node, 'tbody')]
    .flatMap(group => getElements(group, 'tr'))
    .map(row => [...getElements(row, 'th'), ...getElements(row, 'td')])
  // A column that is bold throughout marks no row.
  const isMarked = (cells: VNode[]) =>
    cells.some((cell, column) => isBoldCell(cell) && !rows.every(other => isBoldCell(other[column]!)))
  const createRow = (cells: VNode[], role: string, props: object) =>
    h('div', { role: 'row', ...props }, [
      role === 'cell' && h('i', { class: 'bar-fill' }),
      ...cells.map(cell => h('p', { role }, getChildren(cell))),
    ])
  const style = { '--count': rows.length, '--value-width': `${bars.valueWidth}px` }
  return h('div', { role: 'table', class: 'bar-chart', style }, [
    createRow(header, 'columnheader', { class: 'bar-header' }),
    ...rows.map((cells, at) =>
      createRow(cells, 'cell', { class: ['bar', { marked: isMarked(cells) }], style: { '--share': bars.shares[at] } }),
    ),
  ])
}
