import { getCharWidth, getFontVariant } from '#compiler/measure'

/** Must match the font weights in the diagram CSS. */
export const FONT_WEIGHTS = { bold: 640, box: 560, words: 500 } as const

/** Width of a line on the slide, in px. */
export function measureLabel(line: string, size: number, weight: number): number {
  const face = getFontVariant('sans', weight, size)
  return [...line].reduce((sum, char) => sum + getCharWidth(face, char.codePointAt(0)!), 0) * size * 1.01
}

/** Break opportunities: after spaces and separators, and inside `camelCase` names. */
const RE_PIECES = /\s+|[^\s\-/._:]+?(?=\p{Lu}\p{Ll})|[^\s\-/._:]*[\-/._:]+|[^\s\-/._:]+/gu

/** Wraps text to `width` px, keeping `<br>` and newlines. An unbreakable piece that is wider gets its own line. */
export function wrapText(text: string, size: number, weight: number, width: number): string[] {
  return text.split(/<br[ \t]*\/?>|\n/i).flatMap(part => {
    const lines: string[] = []
    let line = ''
    for (const [piece] of part.trim().matchAll(RE_PIECES)) {
      if (line !== '' && measureLabel((line + piece).trimEnd(), size, weight) > width) {
        lines.push(line.trimEnd())
        line = piece.trimStart()
      } else {
        line += piece
      }
    }
    return [...lines, line.trimEnd()].filter(Boolean)
  })
}
