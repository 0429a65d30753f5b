/** Below a table's head. */
const RE_DELIMITERS = /^[ \t>|:]*-[ \t|:-]*$/
const RE_CODE = /(?<!`)(`+)(?!`)(.+?)(?<!`)\1(?!`)/g
const RE_PIPE = /(?<!\\)\|/g

/** Whether a text has a table in whose code a bar stands that Markdown would cut the row at. */
export const RE_PIPE_IN_CODE = /\|.*`[^`\n|]*(?<!\\)\|[^`\n]*`/

/**
 * Keeps a bar in a cell's code, `ps | grep`, from ending the cell:
 * in a row that would have more cells than its table has columns.
 * @param text Markdown
 * @param isCode whether a line, from 0, lies in code
 */
export function keepPipes(text: string, isCode: (line: number) => boolean): string {
  const lines = text.split('\n')
  let columns = 0
  return lines.map((line, i) => {
    if (line.includes('|') && RE_DELIMITERS.test(line) && (lines[i - 1] ?? '').includes('|') && !isCode(i))
      columns = cellsOf(line)
    else if (line.trim() === '')
      columns = 0
    if (columns === 0 || cellsOf(line) <= columns)
      return line
    const kept = line.replace(RE_CODE, code => code.replace(RE_PIPE, '\\|'))
    return cellsOf(kept) >= columns ? kept : line
  }).join('\n')
}

function cellsOf(row: string): number {
  return (row.replace(/^[ \t>]*\||(?<!\\)\|[ \t]*$/g, '').match(RE_PIPE)?.length ?? 0) + 1
}
