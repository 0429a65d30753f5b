/** A replacement for a range of text. */
export interface TextEdit {
  start: number
  end: number
  replacement: string
}

/** Applies edits and preserves the line count. Of overlapping edits, the first wins. */
export function applyEdits(text: string, edits: TextEdit[]): string {
  let out = ''
  let from = 0
  for (const { start, end, replacement } of edits.toSorted((a, b) => a.start - b.start)) {
    if (start < from) continue
    const lost = countLines(text.slice(start, end)) - countLines(replacement)
    out += text.slice(from, start) + replacement + '\n'.repeat(Math.max(0, lost))
    from = end
  }
  return out + text.slice(from)
}

function countLines(text: string): number {
  return text.split('\n').length
}
