import type { Syntax } from './dialect.ts'
import { visitFences } from '../scanner/visit-fences.ts'

function convertMathFences(text: string): string {
  const lines = text.split('\n')
  visitFences(lines, ({ at, indent, marker, info, end }) => {
    if (marker.startsWith(':')) return false

    if (info === 'math') lines[at] = lines[end] = `${indent}$$`
    return true
  })
  return lines.join('\n')
}

/** A `math` block is a display formula, as on GitHub. */
export const mathFences: Syntax = {
  blocks: [{ detect: /(?:```|~~~)[ \t]*math[ \t]*$/m, rewrite: convertMathFences }],
}
