/** A table's delimiter row. */
const RE_DELIMITERS = /^[ \t>|:]*-[ \t|:-]*$/
const RE_CODE = /(?<!`)(`+)(?!`).+?(?<!`)\1(?!`)/g
const RE_PIPE = /(?<!\\)\|/g

/** Detects a pipe in inline code that would split a table cell. Starts at a line's first pipe, to stay linear. */
export const RE_PIPE_IN_CODE = /^[^|\n]*\|.*`[^`\n|]*(?<!\\)\|[^`\n]*`/m

/** Escapes pipes in inline code (`ps | grep`) in rows that would otherwise have too many cells. */
export function escapePipesInCode(text: string, isCode: (line: number) => boolean): string {
  const lines = text.split('\n')
  let columns = 0
  return lines
    .map((line, i) => {
      if (line.includes('|') && RE_DELIMITERS.test(line) && (lines[i - 1] ?? '').includes('|') && !isCode(i))
        columns = countCells(line)
      else if (line.trim() === '') columns = 0
      if (columns === 0 || countCells(line) <= columns) return line
      const escaped = line.replace(RE_CODE, code => code.replace(RE_PIPE, '\\|'))
      return countCells(escaped) >= columns ? escaped : line
    })
    .join('\n')
}

function countCells(row: string): number {
  return (row.replace(/^[ \t>]*\||(?<!\\)\|[ \t]*$/g, '').match(RE_PIPE)?.length ?? 0) + 1
}
