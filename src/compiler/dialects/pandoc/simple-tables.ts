const RE_RULE = /^ *-{2,}(?: +-{2,})+ *$/
/** Whether a text may have tables whose columns only a line of dashes parts, as Pandoc and knitr write them. */
export const RE_SIMPLE = new RegExp(RE_RULE, 'm')

/**
 * Such tables as Markdown's: what stands below or above a run of dashes is its column.
 * @param text Markdown
 * @param isCode whether a line, from 0, lies in code
 */
export function fromSimpleTables(text: string, isCode: (line: number) => boolean): string {
  const lines = text.split('\n')
  for (let at = 1; at < lines.length; at++) {
    const head = lines[at - 1]!
    if (!RE_RULE.test(lines[at]!) || head.trim() === '' || head.includes('|') || isCode(at))
      continue
    const columns = [...lines[at]!.matchAll(/-+/g)].map(({ 0: dashes, index }) => ({
      start: index,
      end: index + dashes.length,
    }))
    let end = at + 1
    while (end < lines.length && lines[end]!.trim() !== '' && !RE_RULE.test(lines[end]!))
      end++
    if (end === at + 1)
      continue
    const rowOf = (line: string) => `| ${cellsOf(line, columns).join(' | ')} |`
    const rows = lines.slice(at + 1, end).map(rowOf)
    lines.splice(at - 1, end - at + 1, rowOf(head), `|${' --- |'.repeat(columns.length)}`, ...rows)
    if (RE_RULE.test(lines[end] ?? ''))
      lines[end] = ''
    at = end
  }
  return lines.join('\n')
}

/** A cell may be wider than its dashes: it ends where the space before its neighbour begins. */
function cellsOf(line: string, columns: { start: number, end: number }[]): string[] {
  const cuts = columns.slice(1).map(({ start }, i) => {
    const { end } = columns[i]!
    const gap = line.slice(end - 1, start + 1).search(/ (?!.* )/)
    return gap < 0 ? start : end - 1 + gap
  })
  return columns.map((_, i) => line.slice(cuts[i - 1] ?? 0, cuts[i] ?? line.length).trim().replaceAll('|', '\\|'))
}
