import type { BlockContext } from '../dialect.ts'
import { isNextMarker, LIST_MARKER } from '../../../model/list-markers.ts'

export const RE_LETTERED_ITEM: RegExp = new RegExp(`^([ \\t>]*)(${LIST_MARKER})[ \\t]+(?=\\S)`, 'm')

/** Turns lines that count `a.`, `b.` or `(i)`, `(ii)` into list items. A single such line stays text. */
export function convertLetteredLists(text: string, { isCode }: BlockContext): string {
  const lines = text.split('\n')
  const result = [...lines]
  /** The latest item at each indentation. */
  const open = new Map<number, { line: number; marker: string }>()
  lines.forEach((line, index) => {
    const [, indent = '', marker] = RE_LETTERED_ITEM.exec(line) ?? []
    const depth = line.search(/[^\s>]/)
    if (depth < 0) return
    const previous = open.get(depth)
    const isWrappedLine = !marker && /^[ \t>]*\p{Ll}/u.test(line) && /[^\s>]/.test(lines[index - 1] ?? '')
    for (const level of open.keys()) if (level >= depth && !isWrappedLine) open.delete(level)
    if (!marker || isCode(index)) return
    open.set(depth, { line: index, marker })
    if (!previous || !isNextMarker(previous.marker, marker)) return
    for (const item of [previous.line, index])
      result[item] = lines[item]?.replace(RE_LETTERED_ITEM, `${indent}- $2 `) ?? ''
  })
  return result.join('\n')
}
