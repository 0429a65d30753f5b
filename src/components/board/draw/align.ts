/** Something in a row: where its middle would best be, and how wide it is, px. */
export interface InRow { ideal: number, w: number }

/**
 * Places things side by side in their order, each as near to its best place as the others allow (least squares).
 *
 * @param row in the order in which they stand
 * @param gap px between two
 * @param from where the row may begin, px
 * @param to where it ends
 * @returns the left edge of each, px; a row that is too long begins at `from` and runs over `to`
 */
export function align(row: readonly InRow[], gap: number, from: number, to: number): number[] {
  // Without their widths and gaps, things in a row are points that may not pass each other: pool those that would.
  const before = row.map((_, at) => row.slice(0, at).reduce((sum, { w }) => sum + w + gap, 0))
  const length = row.reduce((sum, { w }) => sum + w + gap, -gap)
  const pools: { sum: number, count: number }[] = []
  row.forEach(({ ideal, w }, at) => {
    pools.push({ sum: ideal - w / 2 - before[at]!, count: 1 })
    while (pools.length > 1 && meanOf(pools.at(-2)!) >= meanOf(pools.at(-1)!)) {
      const { sum, count } = pools.pop()!
      const last = pools.at(-1)!
      last.sum += sum
      last.count += count
    }
  })
  const starts = pools.flatMap(pool =>
    Array.from({ length: pool.count }, () => Math.max(from, Math.min(meanOf(pool), to - length))))
  return starts.map((start, at) => Math.round(start + before[at]!))
}

function meanOf({ sum, count }: { sum: number, count: number }): number {
  return sum / count
}
