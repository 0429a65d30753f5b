import { parseRangeString } from '@slidev/parser/utils'

/** Joins the highlights of all clicks for one printed page. A step that shows every line marks none of them. */
export function mergeLineSteps(ranges: string[], code: Element, startLine: number): string | undefined {
  const count = code.querySelectorAll('code > .line').length
  const marking = ranges.filter(
    range => /\d/.test(range) && parseRangeString(count + startLine - 1, range).length < count,
  )

  return marking.length > 0 ? marking.join(',') : ranges.at(-1)
}
