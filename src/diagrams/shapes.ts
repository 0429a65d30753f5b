import type { LaidNode, Shape } from './laid.ts'
import { number, radius } from './svg.ts'

/**
 * The shapes that we draw, by the names that Mermaid's parser gives them; what has another is drawn by Mermaid itself.
 */
export const shapes: Record<string, Shape> = {
  square: 'box',
  rect: 'box',
  round: 'box',
  rounded: 'box',
  stadium: 'pill',
  circle: 'ellipse',
  ellipse: 'ellipse',
  doublecircle: 'ellipse',
  cylinder: 'cylinder',
  diamond: 'diamond',
  hexagon: 'hexagon',
  subroutine: 'double',
  odd: 'flag',
  lean_right: 'leaning',
  lean_left: 'leaning-back',
  trapezoid: 'trapezoid',
  inv_trapezoid: 'hopper',
}

/** Corners of shapes with straight sides, as shares of width and height. */
const corners = {
  'diamond': [[0.5, 0], [1, 0.5], [0.5, 1], [0, 0.5]],
  'hexagon': [[0.08, 0], [0.92, 0], [1, 0.5], [0.92, 1], [0.08, 1], [0, 0.5]],
  'pod': [[0.5, 0], [0.933, 0.25], [0.933, 0.75], [0.5, 1], [0.067, 0.75], [0.067, 0.25]],
  'flag': [[0, 0], [1, 0], [1, 1], [0, 1], [0.08, 0.5]],
  'leaning': [[0.1, 0], [1, 0], [0.9, 1], [0, 1]],
  'leaning-back': [[0, 0], [0.9, 0], [1, 1], [0.1, 1]],
  'trapezoid': [[0.1, 0], [0.9, 0], [1, 1], [0, 1]],
  'hopper': [[0, 0], [1, 0], [0.9, 1], [0.1, 1]],
}

/** A node's outline, its top left corner at x, y. */
export function outline({ shape, width, height }: LaidNode, x: number, y: number): string {
  const box = (rx: number) =>
    `<rect class="box" x="${number(x)}" y="${number(y)}" `
    + `width="${number(width)}" height="${number(height)}" rx="${number(rx)}"/>`
  switch (shape) {
    case 'box':
      return box(radius)
    case 'pill':
      return box(height / 2)
    case 'double':
      return `${box(2)}<path class="lid" d="M${number(x + 7)} `
        + `${number(y)}v${number(height)}M${number(x + width - 7)} ${number(y)}v${number(height)}"/>`
    case 'ellipse':
      return `<ellipse class="box" cx="${number(x + width / 2)}" cy="${number(y + height / 2)}" `
        + `rx="${number(width / 2)}" ry="${number(height / 2)}"/>`
    case 'cylinder': {
      const lid = Math.min(7, height / 6)
      const [left, right, top, bottom] = [x, x + width, y + lid, y + height - lid].map(number)
      const arc = `${number(width / 2)} ${number(lid)} 0 0`
      return `<path class="box" d="M${left} ${top}A${arc} 1 ${right} ${top}V${bottom}A${arc} 1 ${left} ${bottom}Z"/>`
        + `<path class="lid" d="M${left} ${top}A${arc} 0 ${right} ${top}"/>`
    }
    default: {
      const points = corners[shape]
        .map(([across = 0, down = 0]) => `${number(x + across * width)} ${number(y + down * height)}`)
        .join('L')
      return `<path class="box" d="M${points}Z"/>`
    }
  }
}
