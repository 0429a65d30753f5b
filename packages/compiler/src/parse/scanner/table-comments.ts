import type { Nodes } from 'mdast'
import type { Span } from './spans.ts'
import { parseCached } from '../markdown/parse.ts'
import { getSpan } from '../privacy/range-dependents.ts'

const RE_CELL_BREAK = /\n|(?<!\\)\|/
/** A table about syntax can have the delimiter alone in a cell. */
const RE_ONLY_OPENING = /^\|?\s*<!--\s*\|?$/

/** Finds the HTML comments that start in a table's body and continue past their cell. The parser reads them as text. */
export function findSplitComments(text: string, comments: Span[]): Set<Span> {
  const candidates = comments.filter(({ start, end }) => RE_CELL_BREAK.test(text.slice(start, end)))
  if (candidates.length === 0 || !text.includes('|')) return new Set()

  const starts = new Set(listBodyCells(parseCached(text)).flatMap(cell => findOpenings(text, cell)))
  return new Set(candidates.filter(({ start }) => starts.has(start)))
}

function listBodyCells(node: Nodes): Span[] {
  if (node.type === 'table') return node.children.slice(1).flatMap(row => row.children.map(getSpan))
  return 'children' in node ? node.children.flatMap(listBodyCells) : []
}

function findOpenings(text: string, { start, end }: Span): number[] {
  const cell = text.slice(start, end).trimEnd()
  const isClosedCell = cell.endsWith('|') || text[end] === '|'
  if (isClosedCell && RE_ONLY_OPENING.test(cell)) return []

  return Array.from(cell.matchAll(/<!--/g), ({ index }) => start + index)
}
