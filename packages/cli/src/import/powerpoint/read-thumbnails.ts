/** Decodes the pictures in front of text or behind it, to tell whether the text can be seen. */
import type { Presentation, Thumbnail } from '#formats/powerpoint'
import { Buffer } from 'node:buffer'
import { createRequire } from 'node:module'
import { imageSize } from 'image-size'

const THUMBNAIL_SIZE = 96
/** Decoding takes four bytes per pixel. */
const MAX_PIXELS = 50_000_000

function decodeThumbnail(bytes: Uint8Array): Thumbnail | undefined {
  const { createCanvas, Image }: typeof import('@napi-rs/canvas') = createRequire(import.meta.url)('@napi-rs/canvas')
  const { width, height } = imageSize(bytes)
  if (width * height > MAX_PIXELS) return undefined

  const image = new Image()
  image.src = Buffer.from(bytes)
  if (!image.complete || image.width === 0) return undefined

  const context = createCanvas(THUMBNAIL_SIZE, THUMBNAIL_SIZE).getContext('2d')
  context.drawImage(image, 0, 0, THUMBNAIL_SIZE, THUMBNAIL_SIZE)
  return context.getImageData(0, 0, THUMBNAIL_SIZE, THUMBNAIL_SIZE)
}

export function createThumbnailReader({ archive }: Presentation): (path: string) => Thumbnail | undefined {
  const thumbnails = new Map<string, Thumbnail | undefined>()

  function read(path: string): Thumbnail | undefined {
    try {
      const image = archive.getImage(path)
      return image && decodeThumbnail(image.bytes)
    } catch {
      // Without its pixels, a picture may hide anything.
      return undefined
    }
  }

  return path => thumbnails.getOrInsertComputed(path, read)
}
