/** Replaces a range of the source, or deletes it if there is no `text`. */
export interface LatexEdit {
  start: number
  end: number
  text?: string
}

/** Applies edits and preserves line numbers. Insertions come first, and an edit inside another has no effect. */
export function editLatex(source: string, edits: LatexEdit[]): string {
  let result = ''
  let from = 0

  for (const { start, end, text = '' } of edits.toSorted(
    (a, b) => a.start - b.start || Number(a.end > a.start) - Number(b.end > b.start),
  )) {
    if (start < from && end <= from) continue

    const lineEnds = source.slice(Math.max(from, start), end).replaceAll(/[^\n]+/g, '')
    result += source.slice(from, start) + text + lineEnds.replaceAll('\n', '%\n')
    from = end
  }
  return result + source.slice(from)
}
