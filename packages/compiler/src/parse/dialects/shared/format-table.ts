/** Formats the lines of a pipe table. The first row is the header. */
export function formatTable(rows: string[][]): string[] {
  const delimiters = `|${' --- |'.repeat(rows[0]?.length ?? 1)}`
  return rows.map(cells => `| ${cells.join(' | ')} |`).toSpliced(1, 0, delimiters)
}
