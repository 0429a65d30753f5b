import type { Canvas } from '@napi-rs/canvas'
import type { Box } from './types.ts'

export interface Pixels {
  /** RGBA, row by row. */
  colors: Uint32Array
  width: number
  height: number
  /** Pixels per point. */
  scale: number
}

export function readPixels(canvas: Canvas, scale: number): Pixels {
  const { width, height } = canvas
  const { data } = canvas.getContext('2d').getImageData(0, 0, width, height)
  return { colors: new Uint32Array(data.buffer, data.byteOffset, width * height), width, height, scale }
}

/** The largest difference in one channel, from 0 to 255. */
export function getContrast(a: number, b: number): number {
  if (a === b) return 0

  const red = Math.abs((a & 255) - (b & 255))
  const green = Math.abs(((a >> 8) & 255) - ((b >> 8) & 255))
  const blue = Math.abs(((a >> 16) & 255) - ((b >> 16) & 255))
  return Math.max(red, green, blue)
}

/** The whole pixels that a box touches, which may be outside the page. */
export function toPixelBox({ left, top, right, bottom }: Box, scale: number): Box {
  return {
    left: Math.floor(left * scale),
    top: Math.floor(top * scale),
    right: Math.ceil(right * scale),
    bottom: Math.ceil(bottom * scale),
  }
}

const MAX_BLACK_LEVEL = 60

/** Whether all of a box is black, as under a redaction. */
export function isBlack({ colors, width, scale }: Pixels, box: Box): boolean {
  const { left, top, right, bottom } = toPixelBox(box, scale)
  for (let y = top; y < bottom; y++) {
    const row = colors.subarray(y * width + left, y * width + right)
    if (row.some(color => getContrast(color, 0) > MAX_BLACK_LEVEL)) return false
  }
  return true
}
