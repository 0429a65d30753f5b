const RE_RANGE = /^(\d+)(?:(-)(\d*))?$/
/** Slidev's names for a click that makes no line stand out. */
const RE_NO_RANGE = /^(?:all|none|\*)?$/

/**
 * Parses `1,4-6`, `{1 4-}` or `[1,"4-6"]` into indexes from 0. Returns undefined for any other text.
 * @param text the ranges
 * @param lineCount lines beyond it are ignored
 * @param firstNumber the number of the first line
 */
export function parseLineRanges(text: string, lineCount: number, firstNumber = 1): number[] | undefined {
  const ranges = text
    .replace(/^[{[](.*)[}\]]$/, '$1')
    .replaceAll(/ ?- ?/g, '-')
    .split(/[\s,"']+/)
    .filter(range => !RE_NO_RANGE.test(range))

  const indexes = new Set<number>()
  for (const range of ranges) {
    const [, first, dash, last] = RE_RANGE.exec(range) ?? []
    if (first === undefined) return undefined

    const end = Math.min(Number(dash ? last || Infinity : first) - firstNumber, lineCount - 1)
    for (let index = Math.max(0, Number(first) - firstNumber); index <= end; index++) indexes.add(index)
  }
  return [...indexes]
}

/** Formats indexes as `1,4-6`, or as `all` if there are none. */
function formatLineRanges(indexes: number[], firstNumber: number): string {
  const ranges: { first: number; last: number }[] = []
  for (const number of indexes.toSorted((a, b) => a - b).map(index => index + firstNumber)) {
    const range = ranges.at(-1)
    if (range && number <= range.last + 1) range.last = number
    else ranges.push({ first: number, last: number })
  }

  return ranges.map(({ first, last }) => (first === last ? first : `${first}-${last}`)).join(',') || 'all'
}

/** Formats the lines of each click, as in `{1|4-6}`. */
export function formatLineSteps(steps: number[][], firstNumber = 1): string {
  return `{${steps.map(step => formatLineRanges(step, firstNumber)).join('|')}}`
}
