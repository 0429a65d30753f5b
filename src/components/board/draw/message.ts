import type { Frame, Piece } from './drawing.ts'
import type { Plan } from './plan.ts'
import type { Shape } from './shapes.ts'
import { piece } from './drawing.ts'
import { widthOf } from './letters.ts'
import { box, hueOf, ink, paper, path, red, round, words } from './shapes.ts'

/** Words with their place in a line, px. */
export interface Run { x: number, line: number, text: string, isImportant: boolean }

/** Sets a text in lines of a width; what is important keeps its place in the text, in one line if it fits. */
export function setLines(text: string, important: string, width: number): Run[] {
  const from = important ? text.indexOf(important) : -1
  const runs: Run[] = []
  const whole = widthOf(important, 18, 750)
  let [x, line, at] = [0, 0, 0]
  for (const word of text.split(/(?<= )/)) {
    const isImportant = from >= 0 && at >= from && at < from + important.length
    const w = widthOf(word, 18, isImportant ? 750 : 500)
    if (x + widthOf(word.trimEnd(), 18, 600) > width || (x && at === from && whole <= width && x + whole > width))
      [x, line] = [0, line + 1]
    const last = runs.at(-1)
    if (last && last.line === line && last.isImportant === isImportant)
      last.text += word
    else
      runs.push({ x, line, text: word, isImportant })
    x += w + (isImportant ? 1 : 0)
    at += word.length
  }
  return runs
}

/**
 * What was written on cards, whole and word for word, hanging from them:
 * no wider than what is important, so that high nodes have air beside it.
 */
export function message(
  { cards, words: text, important = '', by }: NonNullable<Frame['message']>,
  { board, cards: places }: Pick<Plan, 'board' | 'cards'>,
  top = board.y + board.h + 9,
): Piece {
  const width = important
    ? Math.min(board.w, Math.ceil(widthOf(text.slice(text.indexOf(important)), 18, 750)) + 44)
    : board.w
  const left = Math.min(board.w - width, ...cards.map(id => places.get(id)!.x))
  const runs = setLines(text, important, width - 28)
  const height = 10 + 20 * (Math.max(...runs.map(({ line }) => line)) + 1)
  const hue = hueOf(by)
  const stems: Shape[] = cards.map((id) => {
    const { x, y, w, h } = places.get(id)!
    return path(`M${round(x + w / 2)} ${y + h}V${top}`, { stroke: hue, width: 3, cap: 'butt' })
  })
  return piece('message', { x: left, y: top, w: width, h: height }, [
    ...stems,
    box(left, top, width, height, { fill: paper, stroke: hue, width: 3 }),
    ...runs.map(({ x, line, text, isImportant }) =>
      words(round(left + 14 + x), top + 21 + line * 20, text, {
        fill: isImportant ? red : ink,
        weight: isImportant ? 750 : 500,
      })),
  ])
}
