import type { Pen } from './canvas.ts'
import type { Photo } from './types.ts'
import { MIN_COVERING_ALPHA, readPixels } from './canvas.ts'

/** In device pixels: how far a covered pixel looks for an uncovered one. */
const MAX_REACH = 40
const DIRECTIONS = [
  [1, 0],
  [-1, 0],
  [0, 1],
  [0, -1],
] as const

/** What is in front of a part. */
export interface Covers {
  all: Pen
  /** Without lines and arrowheads. */
  areas: Pen
}

/** Returns a colour between those of the nearest uncovered pixels, or undefined if there are none. */
function blendNeighbours({ data, width, height }: ImageData, cover: ImageData, pixel: number): number[] | undefined {
  const neighbours = DIRECTIONS.flatMap(([dx, dy]) => {
    for (let distance = 1; distance <= MAX_REACH; distance++) {
      const x = (pixel % width) + dx * distance
      const y = Math.floor(pixel / width) + dy * distance
      const start = 4 * (y * width + x)
      if (x < 0 || y < 0 || x >= width || y >= height) break
      if (cover.data[start + 3]! < MIN_COVERING_ALPHA) return [{ start, weight: 1 / distance }]
    }
    return []
  })

  const total = neighbours.reduce((sum, { weight }) => sum + weight, 0)
  const blend = (channel: number) =>
    neighbours.reduce((sum, { start, weight }) => sum + data[start + channel]! * weight, 0)
  return total > 0 ? [0, 1, 2, 3].map(channel => blend(channel) / total) : undefined
}

/**
 * Replaces a photo's covered pixels. Those below an area get its colour. Those below a line get the colours beside it,
 * so that the line can still be moved, or enter on a click.
 * @returns whether the photo now shows a shape
 */
export function flattenPhoto({ canvas, box }: Photo, covers: Covers): boolean {
  const pen = canvas.getContext('2d')!
  const photo = pen.getImageData(0, 0, canvas.width, canvas.height)
  const cover = readPixels(covers.all, box)
  const areas = readPixels(covers.areas, box)

  let showsShape = false
  for (let start = 0; start < cover.data.length; start += 4) {
    if (cover.data[start + 3]! < MIN_COVERING_ALPHA || photo.data[start + 3] === 0) continue

    const isBelowArea = areas.data[start + 3]! >= MIN_COVERING_ALPHA
    const blended = isBelowArea ? undefined : blendNeighbours(photo, cover, start / 4)
    photo.data.set(blended ?? [...cover.data.subarray(start, start + 3), 255], start)
    showsShape ||= !blended
  }
  pen.putImageData(photo, 0, 0)
  return showsShape
}
