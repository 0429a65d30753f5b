import type { SymbolName } from '../symbols.ts'
import type { NodeShape, Shape } from './layout-types.ts'
import { symbols } from '../symbols.ts'
import { formatNumber, radius } from './svg-utils.ts'

const CLASSES = [
  'focus',
  'contrast',
  'good',
  'bad',
  'muted',
  'plain',
  'optional',
  'compact',
  'subtitled',
  'remark',
  'job-and-name',
]

/** Any other class of an article's node is dropped, since it could collide with the page's CSS. */
export function isKnownClass(name: string): boolean {
  return Object.hasOwn(symbols, name) || CLASSES.includes(name)
}

/** Returns the first class that names a symbol. */
export function findSymbol(classes: string[]): SymbolName | undefined {
  return classes.find((name): name is SymbolName => Object.hasOwn(symbols, name))
}

/** Supported shapes, by their names in Mermaid's parser. */
export const shapes: Record<string, NodeShape> = {
  square: 'box',
  squareRect: 'box',
  rect: 'box',
  roundedRect: 'box',
  na: 'box',
  composite: 'box',
  rect_left_inv_arrow: 'flag',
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

/** Polygon corners as fractions of width and height. */
export const corners = {
  'diamond': [
    [0.5, 0],
    [1, 0.5],
    [0.5, 1],
    [0, 0.5],
  ],
  'hexagon': [
    [0.08, 0],
    [0.92, 0],
    [1, 0.5],
    [0.92, 1],
    [0.08, 1],
    [0, 0.5],
  ],
  'pod': [
    [0.5, 0],
    [0.933, 0.25],
    [0.933, 0.75],
    [0.5, 1],
    [0.067, 0.75],
    [0.067, 0.25],
  ],
  'flag': [
    [0, 0],
    [1, 0],
    [1, 1],
    [0, 1],
    [0.08, 0.5],
  ],
  'leaning': [
    [0.1, 0],
    [1, 0],
    [0.9, 1],
    [0, 1],
  ],
  'leaning-back': [
    [0, 0],
    [0.9, 0],
    [1, 1],
    [0.1, 1],
  ],
  'trapezoid': [
    [0.1, 0],
    [0.9, 0],
    [1, 1],
    [0, 1],
  ],
  'hopper': [
    [0, 0],
    [1, 0],
    [0.9, 1],
    [0.1, 1],
  ],
}

/** The horizontal and vertical corner radius of a shape that isn't a polygon. */
export function getCornerRadii({ shape, width, height, radius: own }: Shape): [number, number] {
  if (shape === 'ellipse') return [width / 2, height / 2]
  if (shape === 'cylinder') return [width / 2, Math.min(own ?? 7, height / 6)]
  const radii: Partial<Record<NodeShape, number>> = {
    rounded: Math.min((own ?? radius) * 2.5, height / 3),
    pill: height / 2,
    double: 2,
  }
  return [radii[shape] ?? own ?? radius, radii[shape] ?? own ?? radius]
}

/** Draws a node's outline with its top left corner at x, y. */
export function drawNodeShape(node: Shape, x: number, y: number): string {
  const { shape, width, height } = node
  const [rx, ry] = getCornerRadii(node)
  const rect =
    `<rect class="box" x="${formatNumber(x)}" y="${formatNumber(y)}" ` +
    `width="${formatNumber(width)}" height="${formatNumber(height)}" rx="${formatNumber(rx)}"/>`
  switch (shape) {
    case 'box':
    case 'rounded':
    case 'pill':
      return rect
    case 'double':
      return (
        `${rect}<path class="lid" d="M${formatNumber(x + 7)} ` +
        `${formatNumber(y)}v${formatNumber(height)}M${formatNumber(x + width - 7)} ${formatNumber(y)}v${formatNumber(height)}"/>`
      )
    case 'ellipse':
      return (
        `<ellipse class="box" cx="${formatNumber(x + width / 2)}" cy="${formatNumber(y + height / 2)}" ` +
        `rx="${formatNumber(width / 2)}" ry="${formatNumber(height / 2)}"/>`
      )
    case 'cylinder': {
      const [left, right, top, bottom] = [x, x + width, y + ry, y + height - ry].map(formatNumber)
      const arc = `${formatNumber(rx)} ${formatNumber(ry)} 0 0`
      return (
        `<path class="box" d="M${left} ${top}A${arc} 1 ${right} ${top}V${bottom}A${arc} 1 ${left} ${bottom}Z"/>` +
        `<path class="lid" d="M${left} ${top}A${arc} 0 ${right} ${top}"/>`
      )
    }
    default: {
      const points = corners[shape]
        .map(([across = 0, down = 0]) => `${formatNumber(x + across * width)} ${formatNumber(y + down * height)}`)
        .join('L')
      return `<path class="box" d="M${points}Z"/>`
    }
  }
}

const MARKS: Record<string, string> = { good: 'M-6.5 .5l4.5 4.5l8.5 -9.5', bad: 'M-5.5 -5.5l11 11m0 -11l-11 11' }

/** Draws the ✓ or ✕ of a `good` or `bad` node at its top right, so that colour isn't the only sign. */
export function drawBadge(node: Shape & { classes: string[] }, radius: number, isInside = false): string {
  const mark = node.classes.map(name => MARKS[name]).findLast(Boolean)
  if (!mark) return ''
  const share = node.shape === 'diamond' ? 0.5 : node.shape === 'ellipse' ? 0.75 : 1
  const inset = node.classes.includes('plain') ? -radius / 2 : isInside ? radius + 4 : radius / 3
  const x = formatNumber(node.x + (node.width / 2) * share - inset)
  const y = formatNumber(node.y - (node.height / 2) * share + Math.abs(inset))
  return `<g class="badge" transform="translate(${x} ${y}) scale(${(radius / 15).toFixed(2)})"><circle r="15"/><path d="${mark}"/></g>`
}
