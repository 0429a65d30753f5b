import { visitFences } from '../../scanner/visit-fences.ts'

/** Detects fences that aren't code: GitHub's `math` and Pandoc's raw blocks. */
export const RE_RAW_FENCE = /^[ \t]*(?:`{3,}|~{3,})[ \t]*(?:math[ \t]*$|\{=\w+\})/m

/** Converts math fences to `$$`, unwraps raw HTML, and drops other raw formats. */
export function convertRawFences(text: string): string {
  const lines = text.split('\n')
  visitFences(lines, ({ at, indent, marker, info, end }) => {
    const format = /^\{=(\w+)\}$/.exec(info)?.[1]
    if (marker.startsWith(':') || (info !== 'math' && format === undefined)) return !marker.startsWith(':')
    if (info === 'math') lines[at] = lines[end] = `${indent}$$`
    else if (format!.startsWith('html')) lines[at] = lines[end] = ''
    else lines.fill('', at, end + 1)
    return true
  })
  return lines.join('\n')
}
