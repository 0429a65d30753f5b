import type { LocalizedFrame, Piece } from './drawing-pieces.ts'
import type { SceneLayout } from './layout.ts'
import type { Shape } from './shapes.ts'
import { createPiece } from './drawing-pieces.ts'
import { createPath, createRect, createText, getColour, ink, paper, red, round } from './shapes.ts'
import { measureText } from './text-metrics.ts'

/** A run of text with its line number and offset in px. */
export interface TextRun {
  x: number
  line: number
  text: string
  isImportant: boolean
}

/** Wraps text to a width, keeping the important part on one line if it fits. */
export function wrapRuns(text: string, important: string, width: number): TextRun[] {
  const from = important ? text.indexOf(important) : -1
  const runs: TextRun[] = []
  const whole = measureText(important, 18, 750)
  let [x, line, at] = [0, 0, 0]
  for (const word of text.split(/(?<= )/)) {
    const isImportant = from >= 0 && at >= from && at < from + important.length
    const w = measureText(word, 18, isImportant ? 750 : 500)
    if (x + measureText(word.trimEnd(), 18, 600) > width || (x && at === from && whole <= width && x + whole > width))
      [x, line] = [0, line + 1]
    const last = runs.at(-1)
    if (last && last.line === line && last.isImportant === isImportant) last.text += word
    else runs.push({ x, line, text: word, isImportant })
    x += w + (isImportant ? 1 : 0)
    at += word.length
  }
  return runs
}

/**
 * Draws a status message verbatim below its objects. It is only as wide as its important part, to leave room for tall
 * nodes.
 */
export function drawStatusMessage(
  { cards, words: text, important = '', by }: NonNullable<LocalizedFrame['message']>,
  { apiServer, cards: places }: Pick<SceneLayout, 'apiServer' | 'cards'>,
  top = apiServer.y + apiServer.h + 9,
): Piece {
  const width = important
    ? Math.min(apiServer.w, Math.ceil(measureText(text.slice(text.indexOf(important)), 18, 750)) + 44)
    : apiServer.w
  const left = Math.min(apiServer.w - width, ...cards.map(id => places.get(id)!.x))
  const runs = wrapRuns(text, important, width - 28)
  const height = 10 + 20 * (Math.max(...runs.map(({ line }) => line)) + 1)
  const hue = getColour(by)
  const stems: Shape[] = cards.map(id => {
    const { x, y, w, h } = places.get(id)!
    return createPath(`M${round(x + w / 2)} ${y + h}V${top}`, { stroke: hue, width: 3, cap: 'butt' })
  })
  return createPiece('message', { x: left, y: top, w: width, h: height }, [
    ...stems,
    createRect(left, top, width, height, { fill: paper, stroke: hue, width: 3 }),
    ...runs.map(({ x, line, text, isImportant }) =>
      createText(round(left + 14 + x), top + 21 + line * 20, text, {
        fill: isImportant ? red : ink,
        weight: isImportant ? 750 : 500,
      }),
    ),
  ])
}
