/**
 * Text with tabs → columns. A column reaches over the lines, one below the other, that have a tab at that place.
 *
 * Models text/tabwriter of Go, and github.com/liggitt/tabwriter, which remembers how wide columns were.
 */

export interface Layout { minWidth: number, padding: number }

/** Tables of `get`. */
export const tableLayout: Layout = { minWidth: 6, padding: 3 }
/** `describe`, and what else is in columns. */
export const describeLayout: Layout = { minWidth: 0, padding: 2 }

const widthOf = (text: string) => [...text].length

/** Sets columns. `remembered`: widths that columns had before and don't fall below; it gets the new ones. */
export function align(text: string, { minWidth, padding }: Layout, remembered?: number[]): string {
  const lines = text.split('\n').map(line => line.split('\t'))
  const output: string[] = []
  const write = (from: number, to: number, widths: readonly number[]) => {
    for (const cells of lines.slice(from, to)) {
      output.push(
        cells
          .map((cell, column) => (column < widths.length ? cell + ' '.repeat(widths[column]! - widthOf(cell)) : cell))
          .join(''),
      )
    }
  }
  const format = (from: number, to: number, widths: readonly number[]) => {
    const column = widths.length
    const has = (line: number) => column < lines[line]!.length - 1
    let done = from
    for (let line = from; line < to; line++) {
      if (!has(line))
        continue
      write(done, line, widths)
      let width = Math.max(minWidth, remembered?.[column] ?? 0)
      done = line
      for (; line < to && has(line); line++)
        width = Math.max(width, widthOf(lines[line]![column]!) + padding)
      if (remembered)
        remembered[column] = width
      format(done, line, [...widths, width])
      done = line
    }
    write(done, to, widths)
  }
  format(0, lines.length, [])
  return output.join('\n')
}
