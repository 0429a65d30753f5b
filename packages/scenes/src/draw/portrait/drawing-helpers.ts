import type { Piece } from '../drawing-pieces.ts'
import { createPiece } from '../drawing-pieces.ts'
import { createCross, createText, red, round, splitInTwoLines } from '../shapes.ts'
import { wrapRuns } from '../status-message.ts'
import { measureText } from '../text-metrics.ts'

/** The view's width in px. On a 390 px phone its text is 14 px high. */
export const width = 430
/** etcd's logs need more width than other scenes. */
export const logWidth = 456

const lineHeight = 22

/** Draws an API error verbatim, wrapped below `y`. */
export function drawWrappedStatusError({ code = '', words: text }: { code?: string; words: string }, y: number): Piece {
  const runs = wrapRuns(`${code} ${text}`.trim(), code, width - 36)
  const last = Math.max(...runs.map(({ line }) => line))
  return createPiece('refusal', { x: 0, y, w: width, h: (last + 1) * lineHeight + 4 }, [
    ...createCross(11, y + 13),
    ...runs.map(({ x, line, text, isImportant }) =>
      createText(round(30 + x + (line || isImportant || !code ? 0 : 6)), y + 19 + line * lineHeight, text, {
        fill: red,
        weight: isImportant ? 750 : 500,
      }),
    ),
  ])
}

/** Splits a long or multi-word name into two lines, or at every break if `isTight`. */
export function wrapName(name: string, isTight = false): string[] {
  return !name.includes(' ') && name.length <= 18 ? [name] : isTight ? name.split(/ |(?<=-)/) : splitInTwoLines(name)
}

/** In px. */
export function getMaxTextWidth(texts: readonly string[], weight = 650): number {
  return Math.ceil(Math.max(0, ...texts.map(text => measureText(text, 18, weight))))
}
