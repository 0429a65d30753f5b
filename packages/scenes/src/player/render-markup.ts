import type { RenderedLine, RenderedPart, StepDrawing } from '../draw/drawing-pieces.ts'
import { escapeMarkup } from '../draw/shapes-to-svg.ts'
import { getBoundingBox, round } from '../draw/shapes.ts'

/**
 * Gives each part its own SVG, so that a change doesn't repaint the others. `left` and `top` are its container's
 * position in the view, in px.
 */
function renderSvg(
  { w, h, marks, ...place }: RenderedPart,
  [left, top]: [left: number, top: number],
  attributes: string,
): string {
  const [x, y] = [round(place.x), round(place.y)]
  return (
    `<svg ${attributes} viewBox="${x} ${y} ${w} ${h}" width="${w}" height="${h}" style="left: ` +
    `${round(x - left)}px; top: ${round(y - top)}px;">${marks}</svg>`
  )
}

export function renderPartMarkup(part: RenderedPart): string {
  return renderSvg(part, [0, 0], `data-part="${escapeMarkup(part.id)}"`)
}

/**
 * Groups the lines of one turn, which grow together in the direction of the longest. `data-unseen` is their initial
 * clip path.
 */
function renderTurnMarkup(lines: readonly RenderedLine[]): string {
  const { x, y, w, h } = getBoundingBox(lines)
  const { turn, grows } = [...lines].sort((a, b) => Math.max(b.w, b.h) - Math.max(a.w, a.h))[0]!
  const unseen =
    'x' in grows ? `inset(0 ${x + w - grows.x}px 0 ${grows.x - x}px)` : `inset(${grows.y - y}px 0 ${y + h - grows.y}px)`
  const inside = lines.map(line => renderSvg(line, [x, y], `data-line="${escapeMarkup(line.id)}"`))
  return (
    `<div class="view-turn" data-turn="${turn}" data-unseen="${unseen}" ` +
    `style="left:${x}px;top:${y}px;width:${w}px;height:${h}px">${inside.join('')}</div>`
  )
}

/** Renders all lines, grouped by turn. */
export function renderLinesMarkup({ lines }: Pick<StepDrawing, 'lines'>): string {
  return [...new Set(lines.map(({ turn }) => turn))]
    .map(turn => renderTurnMarkup(lines.filter(line => line.turn === turn)))
    .join('')
}
