import { eachFence } from '../parts/fences.ts'

/**
 * Whether a text may have fences that hold no code:
 * formulas, as GitHub has them, and what Pandoc hands to one kind of page.
 */
export const RE_RAW_FENCE = /^[ \t]*(?:`{3,}|~{3,})[ \t]*(?:math[ \t]*$|\{=\w+\})/m

/** Formulas between dollars, and HTML as HTML; what is for paper alone goes. */
export function fromRawFences(text: string): string {
  const lines = text.split('\n')
  eachFence(lines, ({ at, margin, mark, info, end }) => {
    const format = /^\{=(\w+)\}$/.exec(info)?.[1]
    if (mark.startsWith(':') || (info !== 'math' && format === undefined))
      return !mark.startsWith(':')
    if (info === 'math')
      lines[at] = lines[end] = `${margin}$$`
    else if (format!.startsWith('html'))
      lines[at] = lines[end] = ''
    else
      lines.fill('', at, end + 1)
    return true
  })
  return lines.join('\n')
}
