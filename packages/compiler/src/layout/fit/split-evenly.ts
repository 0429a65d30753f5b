/** The best way to split the items from some index on. */
interface Split {
  /** The end of its first part. */
  to: number
  parts: number
  /** The sum of the parts' squared sizes, which is lowest if they are equal. */
  cost: number
}

/**
 * Splits `count` items into the fewest parts that all fit, with sizes as equal as possible (13 → 5, 4, 4). Range ends
 * are exclusive. A part with one item always counts as fitting.
 * @param count how many items there are
 * @param fits is only asked about ranges that fit without their last item
 * @param measure returns the size of a range, such as its height. By default, that is its number of items
 */
export function splitEvenly(
  count: number,
  fits: (from: number, to: number) => boolean,
  measure: (from: number, to: number) => number = (from, to) => to - from,
): [number, number][] {
  const splits = Array.from({ length: count + 1 }, (): Split => ({ to: count, parts: 0, cost: 0 }))

  function findBestSplit(from: number): Split {
    let best: Split = { to: count, parts: Infinity, cost: Infinity }
    for (let to = from + 1; to <= count && (to === from + 1 || fits(from, to)); to++) {
      const rest = splits[to]!
      const parts = rest.parts + 1
      // Rounding keeps ties exact, so that the larger part comes first.
      const cost = rest.cost + Math.round(measure(from, to)) ** 2
      if (parts < best.parts || (parts === best.parts && cost <= best.cost)) best = { to, parts, cost }
    }
    return best
  }

  for (let from = count - 1; from >= 0; from--) splits[from] = findBestSplit(from)

  const ranges: [number, number][] = []
  let from = 0
  do {
    const { to } = splits[from]!
    ranges.push([from, to])
    from = to
  } while (from < count)
  return ranges
}
