/** Reads SVG's shapes, markers and photos from their computed styles. */
import type { Point } from '#base/geometry'
import type { Box, Paint, Stroke } from '../../types.ts'
import type { MeasuredPath, PaintContext, Photo } from './types.ts'
import { getBounds, inflateBox, intersectBoxes, listCorners } from '../../boxes.ts'
import { parsePixels, toPaint } from '../measure.ts'
import { createCanvas } from './canvas.ts'
import { traceRectangle } from './read-css-box.ts'
import { UnsupportedPaintError } from './types.ts'

const RE_URL_ID = /#([^"')]+)/
const RE_LENGTH = /-?[\d.]+(?:e[-+]?\d+)?/g

/** Maps an element's coordinates to the slide's. */
export function getSlideMatrix(element: SVGGraphicsElement, { origin }: PaintContext): DOMMatrix {
  const { a, b, c, d, e, f } = element.getScreenCTM()!
  return new DOMMatrix([a, b, c, d, e - origin.x, f - origin.y])
}

function getMatrixScale({ a, b, c, d }: DOMMatrix): number {
  return Math.sqrt(Math.abs(a * d - b * c))
}

export function transformBox(box: Box, matrix: DOMMatrix): Box {
  const corners = listCorners(box).map(([x, y]) => matrix.transformPoint({ x, y }))
  return getBounds(corners.map(({ x, y }): Point => [x, y]))
}

function tracePath(element: SVGGeometryElement, style: CSSStyleDeclaration): string {
  if (element instanceof SVGPathElement) return element.getAttribute('d') ?? ''
  if (element instanceof SVGLineElement) {
    const { x1, y1, x2, y2 } = element
    return `M${[x1, y1, x2, y2].map(length => length.baseVal.value).join(' ')}`
  }
  if (element instanceof SVGPolylineElement || element instanceof SVGPolygonElement) {
    const points = Array.from(element.points, ({ x, y }) => `${x} ${y}`).join(' ')
    return points && `M${points}${element instanceof SVGPolygonElement ? 'Z' : ''}`
  }

  const box = element.getBBox()
  if (box.width === 0 || box.height === 0) return ''
  if (!(element instanceof SVGRectElement)) return traceRectangle(box, [[box.width / 2, box.height / 2]])

  const rx = parsePixels(style.rx === 'auto' ? style.ry : style.rx)
  const ry = parsePixels(style.ry === 'auto' ? style.rx : style.ry)
  return traceRectangle(box, [[Math.min(rx, box.width / 2), Math.min(ry, box.height / 2)]])
}

/** A marker may take its colours from `host`, the style of its line. */
export function readPaint(
  style: CSSStyleDeclaration,
  property: 'fill' | 'stroke',
  opacity: number,
  host = style,
): Paint | undefined {
  const value = style[property]
  const color = value.startsWith('context-') ? host.getPropertyValue(value.slice('context-'.length)) : value
  if (color.startsWith('url(')) throw new UnsupportedPaintError('a gradient or a pattern')

  return color === 'none' ? undefined : toPaint(color, opacity * Number(style[`${property}Opacity`]))
}

function readDashes(element: SVGGeometryElement, { strokeDasharray }: CSSStyleDeclaration): number[] | undefined {
  const lengths = Array.from(strokeDasharray.matchAll(RE_LENGTH), Number)
  const isDashed = lengths.some((length, index) => length > 0 && (index > 0 || lengths.length === 1))
  if (!isDashed) return undefined

  // An animation draws a line as one long dash.
  const total = element.getTotalLength()
  const unit = element.hasAttribute('pathLength') ? total / element.pathLength.baseVal : 1
  return lengths[0]! * unit < total - 0.01 ? lengths.map(length => length * unit) : undefined
}

function readPath(
  element: SVGGeometryElement,
  matrix: DOMMatrix,
  { opacity, click, icon }: PaintContext,
  host?: CSSStyleDeclaration,
): MeasuredPath[] {
  const style = getComputedStyle(element)
  const scale = style.vectorEffect === 'non-scaling-stroke' ? 1 : getMatrixScale(matrix)
  const width = parsePixels(style.strokeWidth) * scale
  const ink = width > 0 ? readPaint(style, 'stroke', opacity, host) : undefined
  const stroke: Stroke | undefined = ink && {
    ...ink,
    width,
    cap: style.strokeLinecap as CanvasLineCap,
    join: style.strokeLinejoin as CanvasLineJoin,
    dashes: readDashes(element, style)?.map(length => length * scale),
  }

  const bounds = element.getBBox()
  const hasArea = bounds.width > 0 && bounds.height > 0 && !(element instanceof SVGLineElement)
  const fill = hasArea ? readPaint(style, 'fill', opacity, host) : undefined
  const data = tracePath(element, style)
  if (!data || (!fill && !stroke)) return []

  const { a, b, c, d, e, f } = matrix
  const box = inflateBox(transformBox(bounds, matrix), stroke ? width / 2 : 0)
  const isEvenOdd = style.fillRule === 'evenodd'
  return [{ type: 'path', data, matrix: [a, b, c, d, e, f], box, fill, isEvenOdd, stroke, click, icon }]
}

/** Maps a marker's content to the coordinates of its line. */
function placeMarker(marker: SVGMarkerElement, line: SVGGeometryElement, isStart: boolean): DOMMatrix {
  const total = line.getTotalLength()
  const from = line.getPointAtLength(isStart ? 0 : total - 0.5)
  const to = line.getPointAtLength(isStart ? 0.5 : total)
  const direction = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI
  const orient = marker.getAttribute('orient') ?? ''
  const turn = isStart && orient === 'auto-start-reverse' ? 180 : 0

  const { markerWidth, markerHeight, refX, refY } = marker
  const view = marker.viewBox.baseVal
  const zoom = view?.width
    ? Math.min(markerWidth.baseVal.value / view.width, markerHeight.baseVal.value / view.height)
    : 1
  const isAbsolute = marker.getAttribute('markerUnits') === 'userSpaceOnUse'
  const { x, y } = isStart ? from : to

  return new DOMMatrix()
    .translate(x, y)
    .rotate(orient.startsWith('auto') ? direction + turn : parsePixels(orient))
    .scale(zoom * (isAbsolute ? 1 : parsePixels(getComputedStyle(line).strokeWidth)))
    .translate(-refX.baseVal.value, -refY.baseVal.value)
}

function getMatrixInMarker(element: Element): DOMMatrix {
  if (!(element instanceof SVGGraphicsElement)) return new DOMMatrix()
  return getMatrixInMarker(element.parentElement!).multiply(element.transform.baseVal.consolidate()?.matrix)
}

function readMarker(line: SVGGeometryElement, side: 'Start' | 'End', context: PaintContext): MeasuredPath[] {
  const style = getComputedStyle(line)
  const id = RE_URL_ID.exec(style[`marker${side}`])?.[1]
  const marker = id && line.ownerDocument.querySelector<SVGMarkerElement>(`marker#${CSS.escape(id)}`)
  if (!marker) return []

  const matrix = getSlideMatrix(line, context).multiply(placeMarker(marker, line, side === 'Start'))
  return [...marker.querySelectorAll('*')]
    .filter(shape => shape instanceof SVGGeometryElement)
    .flatMap(shape => readPath(shape, matrix.multiply(getMatrixInMarker(shape)), context, style))
}

export function readSvgShape(element: SVGGeometryElement, context: PaintContext): MeasuredPath[] {
  if (getComputedStyle(element).markerMid !== 'none') throw new UnsupportedPaintError('markers along a line')

  return [
    ...readPath(element, getSlideMatrix(element, context), context),
    ...readMarker(element, 'Start', context),
    ...readMarker(element, 'End', context),
  ]
}

/** Reads a drawing's photo, which `clip-path: inset()` crops. What is cropped never reaches the file. */
export function readPhoto(image: SVGImageElement, context: PaintContext): Photo[] {
  const whole = image.getBBox()
  const [insets = '', corner = ''] = getComputedStyle(image).clipPath.split('round')
  const [top = 0, right = top, bottom = top, left = right] = Array.from(insets.matchAll(RE_LENGTH), Number)
  const crop = new DOMRect(whole.x + left, whole.y + top, whole.width - left - right, whole.height - top - bottom)
  const radius = Math.min(parsePixels(corner), crop.width / 2, crop.height / 2)

  const matrix = getSlideMatrix(image, context)
  const visible = intersectBoxes(transformBox(crop, matrix), context.clip)
  if (!visible || visible.width < 1 || visible.height < 1) return []

  const { box, pen } = createCanvas(visible)
  pen.setTransform(pen.getTransform().multiply(matrix))
  pen.clip(new Path2D(traceRectangle(crop, [[radius, radius]])))
  pen.globalAlpha = context.opacity
  pen.imageSmoothingQuality = 'high'
  try {
    pen.drawImage(image, whole.x, whole.y, whole.width, whole.height)
    pen.getImageData(0, 0, 1, 1)
  } catch {
    throw new UnsupportedPaintError("a photo whose pixels can't be read")
  }
  return [{ type: 'photo', box, canvas: pen.canvas, click: context.click }]
}
