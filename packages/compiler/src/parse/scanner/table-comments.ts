/**
 * GFM splits a row into cells before it reads comments, so a comment with a pipe or a line break would be published as
 * text. Three passes prevent that, in this order.
 */
import type { Nodes, TableCell, TableRow } from 'mdast'
import type { Span } from './spans.ts'
import { toPlainText } from '../../model/nodes.ts'
import { findNodes } from '../../model/tree.ts'
import { parseCached } from '../markdown/parse.ts'
import { getSpan, readSpan } from './spans.ts'

export const RE_PIPE = /(?<!\\)\|/g
/** The parser can't find the code in a row either, because a pipe splits it too. */
export const RE_CODE_IN_ROW = /(?<!`)(`+)(?!`).+?(?<!`)\1(?!`)/g
const RE_CODE_OR_COMMENT = new RegExp(`${RE_CODE_IN_ROW.source}|<!--(?:(?!<!--).)*?-->`, 'g')

/** First, the dialects keep a one-line comment in its cell, if its row would have too many. */
export function escapePipesInComments(row: string): string {
  if (!row.includes('<!--')) return row
  return row.replace(RE_CODE_OR_COMMENT, match => (match.startsWith('`') ? match : match.replace(RE_PIPE, '\\|')))
}

const RE_CELL_BREAK = /\n|(?<!\\)\|/
/** A table about syntax can have the delimiter alone in a cell. */
const RE_ONLY_OPENING = /^\|?\s*<!--\s*\|?$/

/** Then the comments that start in a table's body and still continue past their cell are removed from the source. */
export function findSplitComments(text: string, comments: Span[]): Set<Span> {
  const candidates = comments.filter(comment => RE_CELL_BREAK.test(readSpan(text, comment)))
  if (candidates.length === 0 || !text.includes('|')) return new Set()

  const bodyRows = findNodes(parseCached(text), 'table').flatMap(table => table.children.slice(1))
  const starts = new Set(bodyRows.flatMap(row => row.children).flatMap(cell => findOpenings(text, getSpan(cell))))
  return new Set(candidates.filter(({ start }) => starts.has(start)))
}

function findOpenings(text: string, { start, end }: Span): number[] {
  const cell = text.slice(start, end).trimEnd()
  const isClosedCell = cell.endsWith('|') || text[end] === '|'
  if (isClosedCell && RE_ONLY_OPENING.test(cell)) return []

  return Array.from(cell.matchAll(/<!--/g), ({ index }) => start + index)
}

/** A link definition used as a comment. */
const RE_COMMENT_DEFINITION = /^(?:\[(?:\/\/|comment)\]:|\[[^\]]+\]:\s*(?:#|<>)\s)/i
const RE_CLOSED_DEFINITION = /^\[[^("]*(?:\([^()]*\)|"[^"]*")$/

/** Last, what is left of a comment after the last column is removed from the tree, since GFM hides it too. */
export function removeTrailingComment(row: TableRow, columns: number): TableRow {
  const start = row.children.findIndex((cell, index) => index >= columns && hasUnparsedComment(cell))
  if (start < 0) return row

  const isClosed = RE_CLOSED_DEFINITION.test(toPlainText(row.children[start]!.children))
  const rest = isClosed ? row.children.slice(start + 1) : []
  return removeTrailingComment({ ...row, children: [...row.children.slice(0, start), ...rest] }, columns)
}

/** Whether a cell has a comment that the parser reads as text. */
function hasUnparsedComment({ children }: TableCell): boolean {
  const [first] = children
  return children.some(hasUnclosedComment) || (first?.type === 'text' && RE_COMMENT_DEFINITION.test(first.value))
}

function hasUnclosedComment(node: Nodes): boolean {
  if (node.type === 'text') return node.value.includes('<!--')
  return node.type === 'html' && node.value.lastIndexOf('<!--') > 0
}
