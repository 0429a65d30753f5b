/** How a display formula wraps on a slide. Lengths are in em of the surrounding text. */
import type { RenderedFormula } from '../../model/mdast.ts'

/** As in content.css, where KaTeX's font is 1.21 times as large. */
const LINE_GAP = 0.3 * 1.21
const MIN_LINE_HEIGHT = 1.2 * 1.21

/** Returns the width of the widest piece that can't wrap, such as a fraction or a matrix. */
export function getMinFormulaWidth({ width, parts }: RenderedFormula): number {
  return parts ? Math.max(0, ...parts.map(part => part.width)) : width
}

export function measureFormulaHeight({ height, parts = [] }: RenderedFormula, width: number): number {
  let lines = 0
  let filled = Infinity
  for (const part of parts) {
    filled += part.width
    if (filled <= width) continue

    lines++
    filled = part.width
  }
  return lines > 1 ? lines * (Math.max(height, MIN_LINE_HEIGHT) + LINE_GAP) - LINE_GAP : height
}
