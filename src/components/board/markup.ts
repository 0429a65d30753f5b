import type { Drawing, Line, Part } from './draw/drawing.ts'
import { around, round } from './draw/shapes.ts'
import { escape } from './draw/svg.ts'

/**
 * A picture of its own, of its place's size, so that what changes leaves the others alone.
 * Its marks are placed on the board, whose `left` and `top` px it is in.
 */
function picture(
  { w, h, marks, ...place }: Part,
  [left, top]: [left: number, top: number],
  attributes: string,
): string {
  const [x, y] = [round(place.x), round(place.y)]
  return `<svg ${attributes} viewBox="${x} ${y} ${w} ${h}" width="${w}" height="${h}" style="left: `
    + `${round(x - left)}px; top: ${round(y - top)}px;">${marks}</svg>`
}

/** A thing. */
export function partMarkup(part: Part): string {
  return picture(part, [0, 0], `data-part="${escape(part.id)}"`)
}

/**
 * The lines that go together: they grow as one, as the longest of them does. `data-unseen` is what clips them before.
 */
function turnMarkup(lines: readonly Line[]): string {
  const { x, y, w, h } = around(lines)
  const { turn, grows } = [...lines].sort((a, b) => Math.max(b.w, b.h) - Math.max(a.w, a.h))[0]!
  const unseen = 'x' in grows
    ? `inset(0 ${x + w - grows.x}px 0 ${grows.x - x}px)`
    : `inset(${grows.y - y}px 0 ${y + h - grows.y}px)`
  const inside = lines.map(line => picture(line, [x, y], `data-line="${escape(line.id)}"`))
  return `<div class="board-turn" data-turn="${turn}" data-unseen="${unseen}" `
    + `style="left:${x}px;top:${y}px;width:${w}px;height:${h}px">${inside.join('')}</div>`
}

/** Everything that was sent, in turns. */
export function linesMarkup({ lines }: Pick<Drawing, 'lines'>): string {
  return [...new Set(lines.map(({ turn }) => turn))]
    .map(turn => turnMarkup(lines.filter(line => line.turn === turn)))
    .join('')
}
