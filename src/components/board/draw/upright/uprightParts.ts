import type { Piece } from '../drawing.ts'
import { piece } from '../drawing.ts'
import { widthOf } from '../letters.ts'
import { setLines } from '../message.ts'
import { cross, red, round, twoLines, words } from '../shapes.ts'

/** px of the picture; on a phone of 390 px its words are 14 px high. */
export const width = 430

const lineHeight = 22

/** The real words of a refusal, in as many lines as they need below `y`. */
export function refusalBelow({ code = '', words: text }: { code?: string, words: string }, y: number): Piece {
  const runs = setLines(`${code} ${text}`.trim(), code, width - 36)
  const last = Math.max(...runs.map(({ line }) => line))
  return piece('refusal', { x: 0, y, w: width, h: (last + 1) * lineHeight + 4 }, [
    ...cross(11, y + 13),
    ...runs.map(({ x, line, text, isImportant }) =>
      words(round(30 + x + (line || isImportant || !code ? 0 : 6)), y + 19 + line * lineHeight, text, {
        fill: red,
        weight: isImportant ? 750 : 500,
      })),
  ])
}

/** A name in two lines, where it has two parts and is long; `isTight`: in as many as it has parts. */
export function linesOf(name: string, isTight = false): string[] {
  return !name.includes(' ') && name.length <= 18 ? [name] : isTight ? name.split(/ |(?<=-)/) : twoLines(name)
}

/** How wide the widest of some words is, px. */
export function widest(texts: readonly string[], weight = 650): number {
  return Math.ceil(Math.max(0, ...texts.map(text => widthOf(text, 18, weight))))
}
