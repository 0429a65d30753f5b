import type { Table } from '#scenes/charts'
import type { ShownOutput } from './recording.ts'
import { formatTable, getCommandColumns, wrapColumns } from '#scenes/charts'
import { VIEW_SIZE } from '#scenes/size'

/** A header and four pods. */
export const MAX_OUTPUT_LINES = 5

export interface FormattedOutput {
  lines: string[]
  /** Rows or the ends of lines are missing. */
  isCut: boolean
  droppedColumns: string[]
}

/** Columns that differ in every row without saying anything about its state. */
const RE_IDENTIFYING_COLUMN = /^(?:NAME|AGE|IP|NODE|LAST SEEN)$/
const RE_ESSENTIAL_COLUMN = /^(?:NAME|READY|STATUS|NODE|LABELS)$/
const RE_PARENTHESES = /\([^()]+\)/g

/** Returns undefined unless the lines are one table with kubectl's header. */
function parseTable(lines: readonly string[]): Table | undefined {
  const [header = ''] = lines
  if (!/^[A-Z][^a-z]* {3}\S[^a-z]*$/.test(header)) return undefined
  const starts = [...header.matchAll(/\S+(?: \S+)*/g)].map(({ index }) => index)
  const isAligned = (line: string) => starts.slice(1).every(start => line.slice(start - 2, start).trim() === '')
  if (!lines.every(isAligned) || lines.slice(1).some(line => line.startsWith('NAME '))) return undefined
  return lines.map(line => starts.map((start, column) => line.slice(start, starts[column + 1]).trim()))
}

/** Keeps the rows in the rarest state, then those of changed objects, in kubectl's order. Each state gets one first. */
function selectRows([header = [], ...rows]: Table, count: number, changed: readonly string[]): Table {
  const groups = new Map<string, Table>()
  for (const row of rows) {
    const state = String(row.filter((_, column) => !RE_IDENTIFYING_COLUMN.test(header[column]!)))
    groups.set(state, [...(groups.get(state) ?? []), row])
  }
  const isChanged = (row: string[]) => Number(changed.includes(row[Math.max(0, header.indexOf('NAME'))]!))
  const ranked = [...groups.values()]
    .flatMap(group =>
      group
        .toSorted((a, b) => isChanged(b) - isChanged(a))
        .map((row, index) => ({ row, isRepeat: Math.min(index, 1), size: group.length })),
    )
    .sort((a, b) => a.isRepeat - b.isRepeat || isChanged(b.row) - isChanged(a.row) || a.size - b.size)
  const kept = new Set(ranked.slice(0, count).map(({ row }) => row))
  return [header, ...rows.filter(row => kept.has(row))]
}

/** Lists the columns that can be left out, least useful first: empty ones, the age, constant ones and addresses. */
function listSpareColumns([header = [], ...rows]: Table): number[] {
  const tests: ((name: string, cells: string[]) => boolean)[] = [
    (_, cells) => cells.every(cell => cell === '<none>' || cell === ''),
    name => name === 'AGE',
    (_, cells) => (cells.length > 1 || cells[0] === '0') && new Set(cells).size === 1,
    name => /\bIP$/.test(name),
  ]
  const columns = [...header.keys()]
    .filter(column => column > 0 && !RE_ESSENTIAL_COLUMN.test(header[column]!))
    .reverse()
  const getCells = (column: number) => rows.map(row => row[column]!)
  return [...new Set(tests.flatMap(test => columns.filter(column => test(header[column]!, getCells(column)))))]
}

/** The labels that the kubelet gives every node would push the author's own out of view. */
function shortenLabels(cell: string): string {
  const labels = cell.split(',')
  const own = labels.filter(label => !/^(?:beta\.)?kubernetes\.io\/\w+=/.test(label))
  return labels.length - own.length > 1 ? [...own, '…'].join(',') : cell
}

function fitTable(whole: Table, width: number, changed: readonly string[]): FormattedOutput {
  const hidden = whole.length > MAX_OUTPUT_LINES ? whole.length - (MAX_OUTPUT_LINES - 1) : 0
  let table = hidden ? selectRows(whole, MAX_OUTPUT_LINES - 2, changed) : whole
  const fits = (gap: number) => formatTable(table, gap).every(line => line.length <= width)
  if (!fits(2)) table = table.map(row => row.map(shortenLabels))
  const complete = table
  const dropped: number[] = []
  for (const column of listSpareColumns(whole)) {
    if (fits(2)) break
    dropped.push(column)
    table = complete.map(row => row.filter((_, index) => !dropped.includes(index)))
  }
  return {
    lines: [...formatTable(table, fits(3) ? 3 : 2), ...(hidden ? [`… +${hidden}`] : [])],
    isCut: hidden > 0 || !fits(2),
    droppedColumns: whole[0]!.filter((_, column) => dropped.includes(column)),
  }
}

/** Pod Security explains each violation in parentheses, which would push the later ones out of view. */
function shortenWarning(line: string, columns: number): string {
  const isLong = line.startsWith('Warning: ') && wrapColumns(line, columns).length > MAX_OUTPUT_LINES
  return isLong ? line.replace(RE_PARENTHESES, '(…)') : line
}

/**
 * Fits a command's output into the command bar. In a table, each pod's row starts with its label.
 * @param output with the names of the objects whose rows matter most
 * @param labels by the pods' real names
 * @param columns the width in characters
 */
export function formatOutput(
  output: ShownOutput & { changed?: readonly string[] },
  labels: ReadonlyMap<string, string>,
  columns = getCommandColumns(VIEW_SIZE.width),
): FormattedOutput {
  const { text, isError, changed = [] } = output
  const printed = text
    .replaceAll('\t', '  ')
    .split('\n')
    .filter(line => line.trim() !== '')
    .map(line => shortenWarning(line, columns))
  const findLetter = (line: string) => labels.get(/^(?:pod\/)?(\S+) {2}/.exec(line)?.[1] ?? '') ?? ''
  const indent = printed.map(findLetter).reduce((most, letter) => Math.max(most, letter ? letter.length + 1 : 0), 0)
  const table = isError ? undefined : parseTable(printed)
  const fitted = table && fitTable(table, columns - indent, changed)
  // Several tables, or one without a header, lose their padding instead.
  const hasColumns = !isError && /\S {3}\S/.test(printed[0] ?? '')
  const shown = fitted?.lines ?? printed.slice(0, MAX_OUTPUT_LINES + 1)
  const isWide = shown.some(line => line.length + indent > columns)
  const lines = shown.map(
    line => findLetter(line).padEnd(indent) + (hasColumns && !fitted && isWide ? line.replace(/ {3,}/g, '  ') : line),
  )
  const wrapped = lines.flatMap(line => wrapColumns(line, columns, hasColumns ? 1 : Infinity))
  const isLong = wrapped.length > MAX_OUTPUT_LINES
  return {
    lines: isLong ? [...wrapped.slice(0, MAX_OUTPUT_LINES - 1), '…'] : wrapped,
    isCut: fitted?.isCut ?? (isLong || (hasColumns && lines.some(line => line.length > columns))),
    droppedColumns: fitted?.droppedColumns ?? [],
  }
}
