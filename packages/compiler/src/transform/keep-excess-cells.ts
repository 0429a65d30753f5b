import type { Nodes, Table, TableCell, TableRow } from 'mdast'
import type { Article } from '../model/article.ts'
import { getStartLine, hasVisibleText, toPlainText } from '../model/nodes.ts'

const RE_INVISIBLE_HTML = /^<(?:!--|\/|(?:a|br|span)[\s/>])/i
/** A link definition used as a comment. */
const RE_COMMENT_DEFINITION = /^(?:\[(?:\/\/|comment)\]:|\[[^\]]+\]:\s*(?:#|<>)\s)/i
const RE_CLOSED_DEFINITION = /^\[[^("]*(?:\([^()]*\)|"[^"]*")$/

function hasUnclosedComment(node: Nodes): boolean {
  if (node.type === 'text') return node.value.includes('<!--')
  return node.type === 'html' && node.value.lastIndexOf('<!--') > 0
}

/** Whether a cell has a comment that the parser reads as text. */
function hasUnparsedComment({ children }: TableCell): boolean {
  const [first] = children
  return children.some(hasUnclosedComment) || (first?.type === 'text' && RE_COMMENT_DEFINITION.test(first.value))
}

/** GFM hides a comment after the last column, and so must we. */
function removeTrailingComment(row: TableRow, columns: number): TableRow {
  const start = row.children.findIndex((cell, index) => index >= columns && hasUnparsedComment(cell))
  if (start < 0) return row

  const rest = RE_CLOSED_DEFINITION.test(toPlainText(row.children[start]!.children))
    ? row.children.slice(start + 1)
    : []
  return removeTrailingComment({ ...row, children: [...row.children.slice(0, start), ...rest] }, columns)
}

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
  function visit<T extends Nodes>(node: T): T {
    if (node.type === 'table') return widenTable(node, article) as T
    return 'children' in node ? { ...node, children: node.children.map(child => visit(child)) } : node
  }

  return { ...article, tree: visit(article.tree) }
}
