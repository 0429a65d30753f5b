/** An item's preferred centre and its width, in px. */
export interface RowItem {
  ideal: number
  w: number
}

/**
 * Places items in order, each as close to its preferred position as possible (least squares).
 * @param row the items in order
 * @param gap px between items
 * @param from left limit in px
 * @param to right limit in px
 * @returns each item's left edge; a row that is too long starts at `from` and overflows `to`
 */
export function alignRow(row: readonly RowItem[], gap: number, from: number, to: number): number[] {
  // Pool adjacent violators: without widths and gaps, the items are points that must stay in order.
  const before = row.map((_, at) => row.slice(0, at).reduce((sum, { w }) => sum + w + gap, 0))
  const length = row.reduce((sum, { w }) => sum + w + gap, -gap)
  const pools: { sum: number; count: number }[] = []
  row.forEach(({ ideal, w }, at) => {
    pools.push({ sum: ideal - w / 2 - before[at]!, count: 1 })
    while (pools.length > 1 && getMean(pools.at(-2)!) >= getMean(pools.at(-1)!)) {
      const { sum, count } = pools.pop()!
      const last = pools.at(-1)!
      last.sum += sum
      last.count += count
    }
  })
  const starts = pools.flatMap(pool =>
    Array.from({ length: pool.count }, () => Math.max(from, Math.min(getMean(pool), to - length))),
  )
  return starts.map((start, at) => Math.round(start + before[at]!))
}

function getMean({ sum, count }: { sum: number; count: number }): number {
  return sum / count
}
