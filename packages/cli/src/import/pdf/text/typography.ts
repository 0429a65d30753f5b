import type { Line, Typography } from './types.ts'
import { endsSentence } from '#compiler/prose'

/** In em. */
const DEFAULT_LEADING = 1.3
const MAX_LEADING = 2.6

/** Returns the value with the greatest total weight. */
export function findCommonest<T>(weighted: [value: T, weight: number][]): T | undefined {
  const totals = new Map<T, number>()
  for (const [value, weight] of weighted) totals.set(value, (totals.get(value) ?? 0) + weight)

  return [...totals].toSorted((a, b) => b[1] - a[1])[0]?.[0]
}

export const roundSize = (size: number): number => Math.round(size * 2) / 2

export const isSameSize = (a: number, b: number): boolean => Math.abs(a - b) <= Math.max(a, b) * 0.06

export function measureTypography(lines: Line[], knownBodySize?: number): Typography {
  const prose = lines.filter(line => !line.isCode)
  const bodySize = knownBodySize ?? findCommonest(prose.map(line => [roundSize(line.size), line.text.length])) ?? 10

  // Only a sentence that goes on shows for certain that a line was wrapped.
  const wraps = prose.slice(1).flatMap((line, index) => {
    const above = prose[index]!
    const distance = line.baseline - above.baseline
    const isWrapped = !endsSentence(above) && /^[\p{Ll}\p{Lo}]\S/u.test(line.text) && isSameSize(above.size, line.size)
    const isBelow = distance > line.size * 0.8 && distance < line.size * MAX_LEADING
    return isWrapped && isBelow ? [{ size: roundSize(line.size), distance: roundSize(distance) }] : []
  })
  const leadings = new Map<number, number | undefined>()
  for (const [size, group] of Map.groupBy(wraps, wrap => wrap.size))
    leadings.set(size, findCommonest(group.map(wrap => [wrap.distance, 1])))

  return { bodySize, getLeading: size => leadings.get(roundSize(size)) ?? size * DEFAULT_LEADING }
}
