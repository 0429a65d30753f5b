/** Converts between offsets and lines, which count from 0. */
import { findPartitionPoint } from './partition-point.ts'

export function getLineOffsets(lines: string[]): number[] {
  let next = 0
  return lines.map(({ length }) => {
    const start = next
    next += length + 1
    return start
  })
}

export function createLineLookup(text: string): (offset: number) => number {
  const starts = getLineOffsets(text.split('\n'))
  return offset => Math.max(0, findPartitionPoint(starts, start => start <= offset) - 1)
}
