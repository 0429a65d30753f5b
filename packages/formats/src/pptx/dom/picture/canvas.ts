import type { Point } from '#base/geometry'
import type { Box, MediaFile, Paint } from '../../types.ts'
import type { MeasuredPath, Photo } from './types.ts'
import { getBounds } from '../../boxes.ts'

/** Device pixels per pixel of the slide, as in a screenshot. */
const SCALE = 2

/** Of 255. What shows through a higher alpha is too faint to read. */
export const MIN_COVERING_ALPHA = 230

export type Pen = CanvasRenderingContext2D

/** Returns a canvas that is drawn on in the slide's coordinates, and its area in whole device pixels. */
export function createCanvas(area: Box): { box: Box; pen: Pen } {
  const { x, y, width, height } = toDevicePixels(area)
  const canvas = Object.assign(document.createElement('canvas'), { width, height })
  const pen = canvas.getContext('2d', { willReadFrequently: true })!
  pen.setTransform(SCALE, 0, 0, SCALE, -x, -y)

  return { pen, box: { x: x / SCALE, y: y / SCALE, width: width / SCALE, height: height / SCALE } }
}

function toDevicePixels({ x, y, width, height }: Box): Box {
  const round = (length: number) => Math.round(length * SCALE)
  return { x: round(x), y: round(y), width: Math.max(1, round(width)), height: Math.max(1, round(height)) }
}

/** Reads an area of a canvas that covers the slide. */
export function readPixels(pen: Pen, area: Box): ImageData {
  const { x, y, width, height } = toDevicePixels(area)
  return pen.getImageData(x, y, width, height)
}

/** Returns the part of a canvas's area that isn't fully transparent. */
export function findPaintedBox(pen: Pen, area: Box): Box | undefined {
  const { data, width, height } = pen.getImageData(0, 0, pen.canvas.width, pen.canvas.height)
  const ends: Point[] = []

  for (let y = 0; y < height; y++) {
    const row = new Uint32Array(data.buffer, 4 * width * y, width)
    const first = row.findIndex(Boolean)
    if (first >= 0) ends.push([first, y], [row.findLastIndex(Boolean) + 1, y + 1])
  }

  const corners = ends.map(([x, y]): Point => [area.x + x / SCALE, area.y + y / SCALE])
  return corners.length > 0 ? getBounds(corners) : undefined
}

function applyPaint(pen: Pen, { color, opacity = 1 }: Paint): void {
  Object.assign(pen, { fillStyle: `#${color}`, strokeStyle: `#${color}`, globalAlpha: opacity })
}

export function drawPart(pen: Pen, part: MeasuredPath | Photo): void {
  if (part.type === 'photo') {
    pen.globalAlpha = 1
    pen.drawImage(part.canvas, part.box.x, part.box.y, part.box.width, part.box.height)
    return
  }

  const { data, matrix, fill, isEvenOdd, stroke } = part
  const path = new Path2D()
  path.addPath(new Path2D(data), new DOMMatrix(matrix))
  if (fill) {
    applyPaint(pen, fill)
    pen.fill(path, isEvenOdd ? 'evenodd' : 'nonzero')
  }
  if (stroke) {
    applyPaint(pen, stroke)
    Object.assign(pen, { lineWidth: stroke.width, lineCap: stroke.cap ?? 'butt', lineJoin: stroke.join ?? 'miter' })
    pen.setLineDash(stroke.dashes ?? [])
    pen.stroke(path)
  }
}

/** Encodes a photo as JPEG, unless it has transparent pixels. */
export function encodePhoto({ canvas }: Photo): MediaFile {
  const { data } = canvas.getContext('2d')!.getImageData(0, 0, canvas.width, canvas.height)
  const format = data.some((value, index) => index % 4 === 3 && value < 255) ? 'png' : 'jpeg'
  const [, base64] = canvas.toDataURL(`image/${format}`, 0.92).split(',')

  return { format, bytes: Uint8Array.from(atob(base64!), character => character.charCodeAt(0)) }
}
