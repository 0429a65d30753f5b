/**
 * Splits `count` items into the fewest parts that all fit, as evenly as possible (13 → 5, 4, 4). Range ends are
 * exclusive. A part with one item always counts as fitting.
 */
export function splitEvenly(count: number, fits: (from: number, to: number) => boolean): [number, number][] {
  for (let parts = 1; parts < count; parts++) {
    const ranges = createEvenRanges(count, parts)
    if (ranges.every(([from, to]) => to - from === 1 || fits(from, to))) return ranges
  }
  return createEvenRanges(count, Math.max(count, 1))
}

function createEvenRanges(count: number, parts: number): [number, number][] {
  const size = Math.floor(count / parts)
  const larger = count % parts
  let from = 0
  return Array.from({ length: parts }, (_, i): [number, number] => {
    const to = from + size + (i < larger ? 1 : 0)
    const range: [number, number] = [from, to]
    from = to
    return range
  })
}
