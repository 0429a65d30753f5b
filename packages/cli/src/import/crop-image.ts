import type { Image, SKRSContext2D } from '@napi-rs/canvas'
import type { CropJob } from '#formats/images'
import { Buffer } from 'node:buffer'
import { createRequire } from 'node:module'
import { imageSize } from 'image-size'
import { decodeForSearch, getSvgSize } from '#compiler/utils'
import { drawCrop, JPEG_QUALITY } from '#formats/images'

/** Decoding takes four bytes per pixel. */
const MAX_PIXELS = 100_000_000
/** In px: four times the width of a slide, so that a part of it stays sharp. */
const SVG_LONGEST_SIDE = 3920
const RE_MARKUP = /^\s*</

function loadCanvas(): typeof import('@napi-rs/canvas') {
  return createRequire(import.meta.url)('@napi-rs/canvas')
}

export function createContext(width: number, height: number): SKRSContext2D {
  return loadCanvas().createCanvas(width, height).getContext('2d')
}

/**
 * Decodes with an optional dependency. It is synchronous, as image lookups are.
 * @throws {Error} if that isn't installed, or the image can't be decoded
 */
export function decodeImage(bytes: Uint8Array): Image {
  const image = new (loadCanvas().Image)()
  const text = decodeForSearch(bytes)
  const svgSize = RE_MARKUP.test(text) ? getSvgSize(text) : undefined
  const size = svgSize ?? imageSize(bytes)
  if (size.width * size.height > MAX_PIXELS) throw new Error('the image is too large')

  image.src = Buffer.from(bytes)
  if (!image.complete || image.width === 0) throw new Error("the image can't be decoded")
  if (svgSize) {
    const scale = SVG_LONGEST_SIDE / Math.max(size.width, size.height)
    image.width = Math.round(size.width * scale)
    image.height = Math.round(size.height * scale)
  }
  return image
}

/** @throws {Error} as {@link decodeImage} does */
export function cropImage(bytes: Uint8Array, crop: CropJob['crop'], type: CropJob['type']): Uint8Array {
  const { canvas } = drawCrop(decodeImage(bytes), crop, createContext)
  return type === 'image/jpeg' ? canvas.encodeSync('jpeg', 100 * JPEG_QUALITY) : canvas.encodeSync('png')
}
