import type { BlockContext } from '../dialect.ts'
import { isInHtmlComment } from '../../../model/html-comments.ts'
import { formatTable } from '../shared/format-markdown.ts'

const RE_RULE = /^\+(?:[-=:]+\+)+$/
export const RE_GRID_TABLE = /^\+(?:-+\+)+\n\|/m
const RE_TABLE_LINE = /^[+|]/
const RE_OUTER_BARS = /^\||\|$/g
const RE_FORMULA_OR_BAR = /\$[^\s$][^$]*(?<!\s)\$|\\?\|/g
const RE_ITEM = /^(?:[-*+]|\(?(?:\d{1,3}|[a-z#])[.)]) +\S/
const RE_BULLET = /^[-*+] +/
const RE_FENCE = /`{3,}/

/** Whether text ends in a comment or in fenced code, where `<br>` and bullets would be literal. */
function endsInLiteral(text: string): boolean {
  return isInHtmlComment(text) || text.split(RE_FENCE).length % 2 === 0
}

/** Joins wrapped lines. Each list item and each paragraph starts a line. */
function joinCellLines(lines: string[]): string {
  // On its own, "+ 5" is more likely a number.
  if (lines.filter(line => line.trim() !== '').length < 2) return lines.join('').trim()

  const blocks: string[] = []
  let listIndent: number | undefined

  for (const [index, line] of lines.entries()) {
    const text = line.trim()
    if (text === '') continue

    const above = lines[index - 1]?.trim() ?? ''
    const indent = line.indexOf(text)
    if (endsInLiteral(blocks.at(-1) ?? '')) {
      blocks.push(`${blocks.pop()} ${text}`)
    } else if (RE_ITEM.test(text) && (listIndent !== undefined || above === '' || above.endsWith(':'))) {
      listIndent ??= indent
      blocks.push(text.replace(RE_BULLET, indent > listIndent ? '\u2003– ' : '• '))
    } else {
      blocks.push(above === '' ? text : `${blocks.pop()} ${text}`)
    }
  }
  return blocks.join('<br>')
}

function splitAtBars(line: string): string[] {
  return line.replace(RE_OUTER_BARS, '').split('|')
}

/** In a line that is aligned with the rule above it, a bar between two corners is text. */
function splitAtCorners(line: string, rule: string): string[] {
  const corners = [...rule].flatMap((char, index) => (char === '+' ? [index] : []))
  if (line.length !== rule.length || corners.some(index => line[index] !== '|')) return splitAtBars(line)

  const cells = corners.slice(1).map((end, index) => line.slice(corners[index]! + 1, end))
  return cells.map(cell => cell.replace(RE_FORMULA_OR_BAR, match => (match === '|' ? '\\|' : match)))
}

/** Returns the lines of each cell of each row. */
function parseRows(lines: string[]): string[][][] {
  const rows: string[][][] = []
  let rule = ''

  for (const line of lines.map(text => text.trim())) {
    if (RE_RULE.test(line)) {
      rule = line
      rows.push([])
      continue
    }

    const row = rows.at(-1)!
    const cells = splitAtCorners(line, rule)
    for (const [column, text] of cells.entries()) (row[column] ??= []).push(text)
  }
  return rows.filter(row => row.length > 0)
}

/** Converts Pandoc and reStructuredText grid tables to pipe tables. */
export function convertGridTables(text: string, { isCode }: BlockContext): string {
  const lines = text.split('\n')

  for (let start = 0; start < lines.length; start++) {
    if (!RE_RULE.test(lines[start]!.trim()) || !lines[start + 1]?.startsWith('|') || isCode(start)) continue

    let end = start
    while (RE_TABLE_LINE.test(lines[end + 1] ?? '')) end++

    const rows = parseRows(lines.slice(start, end + 1))
    const table = formatTable(rows.map(cells => cells.map(joinCellLines)))

    for (let line = start; line <= end; line++) lines[line] = table[line - start] ?? ''
    start = end
  }
  return lines.join('\n')
}
