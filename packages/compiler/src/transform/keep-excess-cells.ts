import type { Nodes, Table, TableCell, TableRow } from 'mdast'
import type { Article } from '../model/article.ts'
import { getStartLine, hasVisibleText } from '../model/nodes.ts'
import { rewriteTree } from '../model/tree.ts'
import { removeTrailingComment } from '../parse/scanner/table-comments.ts'

const RE_INVISIBLE_HTML = /^<(?:!--|\/|(?:a|br|span)[\s/>])/i

function hasContent({ children }: TableCell): boolean {
  return children.some(node =>
    node.type === 'html' ? !RE_INVISIBLE_HTML.test(node.value) : node.type !== 'text' || hasVisibleText(node.value),
  )
}

function countCells(row: TableRow): number {
  return row.children.findLastIndex(hasContent) + 1
}

function widenTable(table: Table, article: Article): Table {
  const columns = table.children[0]?.children.length ?? 0
  const rows = table.children.map(row => removeTrailingComment(row, columns))
  const longRows = rows.filter(row => countCells(row) > columns)
  if (longRows.length === 0) return { ...table, children: rows }

  for (const row of longRows) {
    const problem = `this table row has ${countCells(row)} cells, but the header has ${columns}`
    const fix = 'Write a | inside a cell as \\|, or add a column to the header'
    article.report.notify(getStartLine(row, article), `${problem}. ${fix}`, 'excess-cells')
  }

  const length = Math.max(...longRows.map(countCells))
  const align = Array.from({ length }, (_, index) => table.align?.[index] ?? null)
  const children = rows.map(row => ({
    ...row,
    children: align.map((_, index): TableCell => row.children[index] ?? { type: 'tableCell', children: [] }),
  }))
  return { ...table, align, children }
}

/** GFM drops the cells that have no header. This adds columns for them, and reports their rows. */
export function keepExcessCells(article: Article): Article {
  const enter = (node: Nodes) => (node.type === 'table' ? widenTable(node, article) : undefined)
  return { ...article, tree: rewriteTree(article.tree, { enter }) }
}
