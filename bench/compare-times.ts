import process from 'node:process'

/** Podium's time and its baseline's, measured one right after the other. */
export type Pair = [time: number, baseline: number]

/**
 * Repeats a comparison, and returns the round with the median ratio. A machine's speed drifts, so times from different
 * rounds, such as each side's fastest, aren't comparable.
 */
export async function measureMedianPair(rounds: number, measure: (round: number) => Promise<Pair>): Promise<Pair> {
  const pairs: Pair[] = []
  while (pairs.length < rounds) pairs.push(await measure(pairs.length))
  return pairs.sort((a, b) => a[0] / a[1] - b[0] / b[1])[rounds >> 1]!
}

/** Returns this process's CPU seconds, which other load affects less than wall time. */
export async function measureCpuTime(work: () => unknown): Promise<number> {
  const start = process.cpuUsage()
  await work()
  const { user, system } = process.cpuUsage(start)
  return (user + system) / 1e6
}
