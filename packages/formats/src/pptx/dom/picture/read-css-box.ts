/** Reads the backgrounds, borders and outlines of HTML elements and their pseudo-elements. */
import type { Point } from '#base/geometry'
import type { Box, Paint, Stroke } from '../../types.ts'
import type { MeasuredPath, PaintContext } from './types.ts'
import { getCenter, inflateBox } from '../../boxes.ts'
import { getScale, parsePixels, toPaint } from '../measure.ts'
import { UnsupportedPaintError } from './types.ts'

const SIDES = ['Top', 'Right', 'Bottom', 'Left'] as const
const CORNERS = ['TopLeft', 'TopRight', 'BottomRight', 'BottomLeft'] as const
/** In line widths, as Chromium draws them. */
const DASHES: Record<string, number[]> = { dashed: [3, 2], dotted: [1, 1] }
const RE_TERM = /([-+]?)\s*([\d.]+)(%|px)/g
const RE_COORDINATE = /calc\([^)]*\)|[^\s,]+/g

/** Takes one radius for all corners, or one for each, clockwise from the top left. */
export function traceRectangle({ x, y, width, height }: Box, radii: Point[]): string {
  const [first = [0, 0], second = first, third = first, fourth = first] = radii
  const turn = ([rx, ry]: Point, dx: number, dy: number) =>
    rx + ry > 0 ? `a${rx} ${ry} 0 0 1 ${rx * dx} ${ry * dy}` : ''

  return (
    `M${x + first[0]} ${y}H${x + width - second[0]}${turn(second, 1, 1)}V${y + height - third[1]}${turn(third, -1, 1)}` +
    `H${x + fourth[0]}${turn(fourth, -1, -1)}V${y + first[1]}${turn(first, 1, -1)}Z`
  )
}

/** Resolves a computed length, such as `calc(100% - 11px)`. */
function resolveLength(length: string, whole: number, scale: number): number {
  const terms = Array.from(length.matchAll(RE_TERM), ([, sign, number, unit]) => {
    return Number(sign! + number) * (unit === '%' ? whole / 100 : scale)
  })
  return terms.reduce((sum, term) => sum + term, 0)
}

function tracePolygon(clipPath: string, { x, y, width, height }: Box, scale: number): string {
  const coordinates = Array.from(clipPath.slice('polygon('.length, -1).matchAll(RE_COORDINATE), ([length], index) =>
    index % 2 === 0 ? x + resolveLength(length, width, scale) : y + resolveLength(length, height, scale),
  )
  return `M${coordinates.join(' ')}Z`
}

/** Traces a box's edge, moved outward by `offset`. */
function traceEdge(style: CSSStyleDeclaration, box: Box, scale: number, offset = 0): string {
  if (style.clipPath.startsWith('polygon(')) return tracePolygon(style.clipPath, box, scale)

  const radii = CORNERS.map(corner => {
    const [rx = '', ry = rx] = style[`border${corner}Radius`].split(' ')
    return [resolveLength(rx, box.width, scale), resolveLength(ry, box.height, scale)] as const
  })
  const shrinkage = Math.min(1, ...radii.map(([rx, ry]) => Math.min(box.width / rx, box.height / ry) / 2 || 1))
  const resize = (radius: number) => radius && Math.max(0, radius * shrinkage + offset)

  return traceRectangle(
    inflateBox(box, offset),
    radii.map(([rx, ry]) => [resize(rx), resize(ry)]),
  )
}

function readLine(style: CSSStyleDeclaration, name: string, scale: number, opacity: number): Stroke | undefined {
  const type = style.getPropertyValue(`${name}-style`)
  const width = parsePixels(style.getPropertyValue(`${name}-width`)) * scale
  const paint = type !== 'none' && width > 0 ? toPaint(style.getPropertyValue(`${name}-color`), opacity) : undefined
  return paint && { ...paint, width, dashes: DASHES[type]?.map(length => length * width) }
}

function traceSide({ x, y, width, height }: Box, side: number, inset: number): string {
  const top = side === 2 ? y + height - inset : y + inset
  const left = side === 1 ? x + width - inset : x + inset
  return side % 2 === 0 ? `M${x} ${top}h${width}` : `M${left} ${y}v${height}`
}

/** `hasBackground` is false if the background is the same as what is behind it. */
export function readCssBox(
  style: CSSStyleDeclaration,
  box: Box,
  scale: number,
  { opacity, click }: PaintContext,
  hasBackground = true,
): MeasuredPath[] {
  if (box.width <= 0 || box.height <= 0) return []

  const mirror = style.scale === '-1 1' ? [-1, 0, 0, 1, 2 * getCenter(box)[0], 0] : [1, 0, 0, 1, 0, 0]
  const createPath = (data: string, fill?: Paint, stroke?: Stroke): MeasuredPath[] =>
    fill || stroke ? [{ type: 'path', data, matrix: mirror, box, fill, stroke, click }] : []

  const fill = hasBackground ? toPaint(style.backgroundColor, opacity) : undefined
  const borders = SIDES.map(side => readLine(style, `border-${side.toLowerCase()}`, scale, opacity))
  const [border] = borders
  const isUniform = new Set(borders.map(stroke => JSON.stringify(stroke))).size === 1
  const frame = isUniform
    ? createPath(traceEdge(style, box, scale, -(border?.width ?? 0) / 2), fill, border)
    : [
        ...createPath(traceEdge(style, box, scale), fill),
        ...borders.flatMap((line, side) =>
          line ? createPath(traceSide(box, side, line.width / 2), undefined, line) : [],
        ),
      ]

  const outline = readLine(style, 'outline', scale, opacity)
  if (!outline) return frame

  const offset = parsePixels(style.outlineOffset) * scale + outline.width / 2
  return [...frame, ...createPath(traceEdge(style, box, scale, offset), undefined, outline)]
}

/** The browser doesn't measure a pseudo-element, but it resolves the position of an absolute one. */
export function measurePseudoElement(parent: HTMLElement, style: CSSStyleDeclaration, origin: DOMRect): Box {
  const container = getComputedStyle(parent).position === 'static' ? parent.offsetParent : parent
  if (style.position !== 'absolute' || style.transform !== 'none' || !container)
    throw new UnsupportedPaintError('generated content')

  const scale = getScale(parent)
  const sum = (...lengths: string[]) => lengths.reduce((total, length) => total + parsePixels(length) * scale, 0)
  const { x, y } = container.getBoundingClientRect()
  const isContentBox = style.boxSizing === 'content-box'
  const horizontal = isContentBox ? [style.borderLeftWidth, style.borderRightWidth] : []
  const vertical = isContentBox ? [style.borderTopWidth, style.borderBottomWidth] : []

  return {
    x: x - origin.x + container.clientLeft * scale + sum(style.left, style.marginLeft),
    y: y - origin.y + container.clientTop * scale + sum(style.top, style.marginTop),
    width: sum(style.width, ...horizontal),
    height: sum(style.height, ...vertical),
  }
}
