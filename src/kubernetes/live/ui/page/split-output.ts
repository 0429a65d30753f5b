import type { OutputLine } from '../protocol.ts'

/** A line of output. Its cells, which include their padding, add up to the line. */
export interface OutputRow {
  cells: string[]
  isError: boolean
  /** Length of the longest line of its table, or 0 outside a table. */
  tableWidth: number
}

/** The header of `kubectl get`. Headers in `kubectl describe` are underlined instead. */
const RE_HEADER = /^[A-Z][A-Z\d() /%_.-]*$/
const RE_UNDERLINE = /^ *-+(?: {2,}-+)+ *$/

const findColumnStarts = (header: string) =>
  [...header.matchAll(/\S {2,}(?=\S)/g)].map(({ 0: gap, index }) => index + gap.length)

const isAligned = (line: string, starts: readonly number[]) =>
  starts.every(start => start >= line.length || line.startsWith('  ', start - 2))

function splitAt(line: string, starts: readonly number[]): string[] {
  return [0, ...starts].map((start, index) => line.slice(start, starts[index])).filter(Boolean)
}

/** Splits the rows of tables into cells, so that they wrap between the same columns. Other lines are one cell. */
export function splitOutput(printed: readonly OutputLine[]): OutputRow[] {
  const lines = printed.flatMap(({ text, isError }) => text.split('\n').map(line => ({ line, isError })))
  let table: { starts: number[]; width: number } | undefined
  const rows = lines.map(({ line, isError }, index) => {
    if (!line || isError) table = undefined
    else if (RE_HEADER.test(line) || RE_UNDERLINE.test(lines[index + 1]?.line ?? ''))
      table = { starts: findColumnStarts(line), width: 0 }
    if (!table?.starts.length) return { cells: [line], isError }
    // A watch widens its columns as it goes.
    const starts = isAligned(line, table.starts) ? table.starts : findColumnStarts(line)
    table.width = Math.max(table.width, line.length)
    return { cells: splitAt(line, starts), isError, table }
  })
  return rows.map(({ table, ...row }) => ({ ...row, tableWidth: table?.width ?? 0 }))
}
