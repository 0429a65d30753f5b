import type { Element } from '@xmldom/xmldom'
import type { Point } from '#base/geometry'
import type { Region } from '#compiler/photos'
import type { PartStyle, ShapePart } from './types.ts'
import svgpath from 'svgpath'
import { flattenPath, getBounds, getDistance, transformPoint } from './geometry.ts'
import { DrawingError, getLine, isInRange, readAttribute, readLength, readProperty } from './parse-svg.ts'

const OPEN_SHAPES = ['line', 'polyline', 'path']
const LINE_KINDS = ['line', 'arrow', 'grid']
export const SHAPES = ['rect', 'circle', 'ellipse', 'polygon', ...OPEN_SHAPES]

/** In stroke widths, pointing right. */
const ARROWHEAD: Point[] = [
  [0.2, 0],
  [-3.6, -1.9],
  [-3.6, 1.9],
]

function traceRect(element: Element, kind?: string): string {
  const x = readLength(element, 'x')
  const y = readLength(element, 'y')
  const width = readLength(element, 'width', Number.NaN)
  const height = readLength(element, 'height', Number.NaN)
  const side = Math.min(width, height)
  if (side < 0) return ''

  const defaultRadius = readLength(element, 'ry', Math.min(kind === 'group' ? 16 : 12, side / 5.5))
  const radius = Math.min(Math.abs(readLength(element, 'rx', defaultRadius)), side / 2)
  return traceRoundedRect({ x, y, width, height }, radius)
}

export function traceRoundedRect({ x, y, width, height }: Region, radius: number): string {
  const arc = `A${radius} ${radius} 0 0 1`
  return `M${x + radius} ${y}
    H${x + width - radius} ${arc} ${x + width} ${y + radius}
    V${y + height - radius} ${arc} ${x + width - radius} ${y + height}
    H${x + radius} ${arc} ${x} ${y + height - radius}
    V${y + radius} ${arc} ${x + radius} ${y}Z`
}

function traceEllipse(element: Element): string {
  const rx = readLength(element, element.localName === 'circle' ? 'r' : 'rx', Number.NaN)
  const arc = `a${rx} ${readLength(element, 'ry', rx)} 0 0 1`
  return `M${readLength(element, 'cx') - rx} ${readLength(element, 'cy')} ${arc} ${2 * rx} 0 ${arc} ${-2 * rx} 0Z`
}

function traceShape(element: Element, kind?: string): string {
  switch (element.localName) {
    case 'rect':
      return traceRect(element, kind)
    case 'line':
      return `M${['x1', 'y1', 'x2', 'y2'].map(name => readLength(element, name)).join(' ')}`
    case 'polyline':
      return `M${readAttribute(element, 'points') ?? ''}`
    case 'polygon':
      return `M${readAttribute(element, 'points') ?? ''}Z`
    case 'path':
      return readAttribute(element, 'd') ?? ''
    default:
      return traceEllipse(element)
  }
}

function createArrowheads(outlines: Point[][], { modifiers }: PartStyle): Point[][] {
  const strokeWidth = modifiers.includes('thick') ? 4 : 2.5
  const ends = [outlines.at(-1)!.toReversed()]
  if (modifiers.includes('both')) ends.push(outlines[0]!)

  return ends.flatMap(points => {
    const tip = points[0]!
    const tail = points.find(point => getDistance(point, tip) > 1)
    if (!tail) return []

    const cos = ((tip[0] - tail[0]) / getDistance(tail, tip)) * strokeWidth
    const sin = ((tip[1] - tail[1]) / getDistance(tail, tip)) * strokeWidth
    return [ARROWHEAD.map(point => transformPoint(point, [cos, sin, -sin, cos, ...tip]))]
  })
}

/** A group's kind may not suit each shape in it: a rectangle has no head, and a filled straight line is invisible. */
function chooseKind(element: Element, { kind }: PartStyle, outlines: Point[][]): string {
  const isOpen = OPEN_SHAPES.includes(element.localName)
  if (kind === 'arrow') return isOpen ? kind : 'box'
  if (kind === 'grid') return kind
  if (outlines.every(outline => outline.length <= 2)) return 'line'
  if (readProperty(element, 'fill') === 'none') return 'line'

  const isConnector = outlines.every(outline => getDistance(outline[0]!, outline.at(-1)!) > 1)
  if (isConnector && !element.hasAttribute('class')) return 'line'
  return kind ?? (isOpen ? 'line' : 'box')
}

/** Converts any shape to a path, which is rebuilt from its parsed numbers. */
export function readShape(element: Element, style: PartStyle): ShapePart {
  const name = element.localName
  const line = getLine(element)
  const parsed = svgpath(traceShape(element, style.kind))
  const path = parsed.matrix(style.matrix).abs().round(2).toString()
  const outlines = flattenPath(svgpath(path))
  const bounds = getBounds(outlines.flat())
  if (parsed.err || !Object.values(bounds).every(isInRange))
    throw new DrawingError(
      line,
      `the geometry of <${name}> is missing or not valid. Check its size, points or path data`,
    )

  const kind = chooseKind(element, style, outlines)
  const isFilled = !LINE_KINDS.includes(kind)
  const arrowheads = kind === 'arrow' ? createArrowheads(outlines, style) : []
  return { type: 'shape', name, line, style, bounds, kind, isFilled, path, outlines, arrowheads }
}
