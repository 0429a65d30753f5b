/** An opening or closing fence line: indent, marker and info string. */
const RE_FENCE = /^([ \t]*)(`{3,}(?!`)|~{3,}(?!~)|:{3,}(?!:))(.*)$/

export interface Fence {
  /** Zero-based index of the opening line. */
  at: number
  indent: string
  marker: string
  info: string
  /** Index of the closing line: the next one with only the same marker. */
  end: number
}

/**
 * Visits closed fences in document order.
 * @param lines the document
 * @param visit returns whether the fence contains code, in which case its content is skipped
 */
export function visitFences(lines: string[], visit: (fence: Fence) => boolean): void {
  const ends = findFenceEnds(lines)
  const closing = new Set<number>()
  for (let at = 0; at < lines.length; at++) {
    const end = closing.has(at) ? undefined : ends.get(at)
    // The visitor of an enclosing fence may have rewritten this line.
    const [opening, indent = '', marker = '', info = ''] = RE_FENCE.exec(lines[at]!) ?? []
    if (end === undefined || opening === undefined) continue
    if (visit({ at, indent, marker, info: info.trim(), end })) at = end
    else closing.add(end)
  }
}

/** Maps each possible opening line to the line that would close it. */
function findFenceEnds(lines: string[]): Map<number, number> {
  const ends = new Map<number, number>()
  const next = new Map<string, number>()
  for (let at = lines.length - 1; at >= 0; at--) {
    const [, , marker, info = ''] = RE_FENCE.exec(lines[at]!) ?? []
    if (marker === undefined) continue
    const end = next.get(marker)
    if (end !== undefined) ends.set(at, end)
    if (info.trim() === '') next.set(marker, at)
  }
  return ends
}
