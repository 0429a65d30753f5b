import type { BlockContext } from '../dialect.ts'
import { formatTable } from '../shared/format-markdown.ts'

const RE_RULE = /^ *-{2,}(?: +-{2,})+ *$/
/** Detects Pandoc and knitr simple tables by their row of dashes. */
export const RE_SIMPLE_TABLE = new RegExp(RE_RULE, 'm')

/** Converts simple tables to pipe tables. Each run of dashes defines a column. */
export function convertSimpleTables(text: string, { isCode }: BlockContext): string {
  const lines = text.split('\n')
  for (let at = 1; at < lines.length; at++) {
    const head = lines[at - 1]!
    if (!RE_RULE.test(lines[at]!) || head.trim() === '' || head.includes('|') || isCode(at)) continue
    const columns = [...lines[at]!.matchAll(/-+/g)].map(({ 0: dashes, index }) => ({
      start: index,
      end: index + dashes.length,
    }))
    let end = at + 1
    while (end < lines.length && lines[end]!.trim() !== '' && !RE_RULE.test(lines[end]!)) end++
    if (end === at + 1) continue

    const rows = [head, ...lines.slice(at + 1, end)].map(line => splitCells(line, columns))
    lines.splice(at - 1, end - at + 1, ...formatTable(rows))
    if (RE_RULE.test(lines[end] ?? '')) lines[end] = ''
    at = end
  }
  return lines.join('\n')
}

/** A cell may be wider than its dashes, so split at the last space before the next column. */
function splitCells(line: string, columns: { start: number; end: number }[]): string[] {
  const cuts = columns.slice(1).map(({ start }, i) => {
    const { end } = columns[i]!
    const gap = line.slice(end - 1, start + 1).search(/ (?!.* )/)
    return gap < 0 ? start : end - 1 + gap
  })
  return columns.map((_, i) =>
    line
      .slice(cuts[i - 1] ?? 0, cuts[i] ?? line.length)
      .trim()
      .replaceAll('|', '\\|'),
  )
}
