/** Converts between offsets and lines, which count from 0. */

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

  return offset => {
    let low = 0
    for (let high = starts.length - 1; low < high;) {
      const middle = (low + high + 1) >> 1
      if (starts[middle]! <= offset) low = middle
      else high = middle - 1
    }
    return low
  }
}
