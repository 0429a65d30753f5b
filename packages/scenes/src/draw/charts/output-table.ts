/** Aligns kubectl's tables in the command bar. */

/** Rows of cells. The first is the header. */
export type Table = string[][]

const RE_HEADER = /^ *[A-Z][^a-z]*$/
const RE_COLUMN_TITLE = /\S+(?: \S+)*/g

export function formatTable(table: Table, gap: number): string[] {
  const widths = table[0]!.map((_, column) => Math.max(...table.map(row => row[column]!.length)))
  return table.map(row =>
    row
      .map((cell, column) => cell.padEnd(widths[column]! + gap))
      .join('')
      .trimEnd(),
  )
}

/** Starts a new section at each table's header. */
export function splitAtHeaders(lines: readonly string[]): string[][] {
  const starts = [...lines.keys()].filter(index => index === 0 || RE_HEADER.test(lines[index]!))
  return starts.map((start, index) => lines.slice(start, starts[index + 1]))
}

/**
 * Narrows a table to `width` characters. Columns that don't fit continue below, under their own titles. Returns undefined
 * for other text.
 */
export function foldTable(lines: readonly string[], width: number): string[] | undefined {
  const [header = ''] = lines
  // The first column includes the pods' letters, which have no title.
  const starts = [...header.matchAll(RE_COLUMN_TITLE)].map(({ index }, column) => (column > 0 ? index : 0))
  const isAligned = lines.every(line => starts.every(start => line.charAt(start - 1).trim() === ''))
  if (!RE_HEADER.test(header) || starts.length < 2 || !isAligned) return undefined

  const table = lines.map(line => starts.map((start, column) => line.slice(start, starts[column + 1]).trimEnd()))
  const formatColumns = (from: number, to: number, gap: number) =>
    formatTable(
      table.map(row => row.slice(from, to)),
      gap,
    )
  const fits = (rows: string[]) => rows.every(row => row.length <= width)

  const folded: string[] = []
  for (let from = 0; from < starts.length;) {
    let to = starts.length
    while (to > from + 1 && !fits(formatColumns(from, to, 1))) to--
    const spacious = formatColumns(from, to, 2)
    folded.push(...(fits(spacious) ? spacious : formatColumns(from, to, 1)))
    while (folded.at(-1) === '') folded.pop()
    from = to
  }
  return folded
}
