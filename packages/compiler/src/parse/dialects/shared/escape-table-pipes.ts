import type { BlockContext } from '../dialect.ts'
import { escapePipesInComments, RE_CODE_IN_ROW, RE_PIPE } from '../../scanner/table-comments.ts'

/** A table's delimiter row. */
const RE_DELIMITERS = /^[ \t>|:]*-[ \t|:-]*$/

/** Detects a pipe in inline code that would split a table cell. Starts at a line's first pipe, to stay linear. */
const RE_PIPE_IN_CODE = /^[^|\n]*\|.*`[^`\n|]*(?<!\\)\|[^`\n]*`/m

export function mayHaveLiteralPipes(text: string): boolean {
  return (
    RE_PIPE_IN_CODE.test(text) ||
    text.split('\n').some(line => line.includes('|') && escapePipesInComments(line) !== line)
  )
}

/** Escapes pipes in comments and inline code (`ps | grep`) in rows that would otherwise have too many cells. */
export function escapeTablePipes(text: string, { isCode, rules }: BlockContext): string {
  const lines = text.split('\n')
  let columns = 0
  return lines
    .map((line, i) => {
      if (line.includes('|') && RE_DELIMITERS.test(line) && (lines[i - 1] ?? '').includes('|') && !isCode(i))
        columns = countCells(line)
      else if (line.trim() === '') columns = 0
      if (columns === 0 || countCells(line) <= columns) return line

      const row = rules.keepsExcessCells && !isCode(i) ? escapePipesInComments(line) : line
      const escaped = row.replace(RE_CODE_IN_ROW, code => code.replace(RE_PIPE, '\\|'))
      return countCells(escaped) >= columns ? escaped : row
    })
    .join('\n')
}

function countCells(row: string): number {
  return (row.replace(/^[ \t>]*\||(?<!\\)\|[ \t]*$/g, '').match(RE_PIPE)?.length ?? 0) + 1
}
