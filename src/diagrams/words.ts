import { faceFor } from '../compiler/measure/fonts.ts'
import { charWidth } from '../compiler/measure/measure.ts'

/** Weights that the style sheet gives to a drawing's words. */
export const weights = { box: 560, words: 500 } as const

/** Width in px of a line, as the slide sets it. */
export function widthOf(line: string, size: number, weight: number): number {
  const face = faceFor('sans', weight, size)
  return [...line].reduce((sum, char) => sum + charWidth(face, char.codePointAt(0)!), 0) * size * 1.01
}

/**
 * Where a line may end: after spaces, after what joins the parts of a name, and between the words of a `camelCase` one.
 */
const RE_PIECES = /\s+|[^\s\-/._:]+?(?=\p{Lu}\p{Ll})|[^\s\-/._:]*[\-/._:]+|[^\s\-/._:]+/gu

/**
 * A text in lines no wider than `width` px; a piece that is wider by itself stands alone. The text's own breaks hold:
 * `<br>` and line ends.
 */
export function inLines(text: string, size: number, weight: number, width: number): string[] {
  return text.split(/<br[ \t]*\/?>|\n/i).flatMap((part) => {
    const lines: string[] = []
    let line = ''
    for (const [piece] of part.trim().matchAll(RE_PIECES)) {
      if (line !== '' && widthOf((line + piece).trimEnd(), size, weight) > width) {
        lines.push(line.trimEnd())
        line = piece.trimStart()
      }
      else {
        line += piece
      }
    }
    return [...lines, line.trimEnd()].filter(Boolean)
  })
}
