/** Removes cropped pixels from a file. Each platform decodes and encodes with its own canvas. */
import type { Crop } from '../converters/types.ts'
import { DEFAULT_ORIENTATION } from './exif-orientation.ts'
import { readExifOrientation } from './orient-image.ts'
import { isJpeg, stripJpeg } from './strip-jpeg.ts'
import { isPng, stripPng } from './strip-png.ts'
import { isWebp, stripWebp } from './strip-webp.ts'

export const JPEG_QUALITY = 0.92

/** The arguments for a platform's `cropImage`. */
export interface CropJob {
  bytes: Uint8Array
  crop: Crop
  type: 'image/png' | 'image/jpeg'
  /** Gives the result the orientation of the original. */
  finish: (cropped: Uint8Array) => Uint8Array
}

interface Size {
  width: number
  height: number
}

/** What the 2D contexts of a browser and of Node have in common. */
interface CropContext<Source> {
  scale: (x: number, y: number) => void
  roundRect: (x: number, y: number, width: number, height: number, radius: number) => void
  clip: () => void
  resetTransform: () => void
  drawImage: (image: Source, x: number, y: number, width: number, height: number) => void
}

function setOrientation(bytes: Uint8Array, orientation: number): Uint8Array {
  if (isJpeg(bytes)) return stripJpeg(bytes, orientation)
  if (isWebp(bytes)) return stripWebp(bytes, orientation)
  return isPng(bytes) ? stripPng(bytes, orientation) : bytes
}

/** `crop` refers to the pixels as stored. Some decoders would rotate them first, so they get no orientation. */
export function createCropJob(original: Uint8Array, crop: Crop): CropJob {
  return {
    bytes: setOrientation(original, DEFAULT_ORIENTATION),
    crop,
    type: isJpeg(original) && !crop.radius ? 'image/jpeg' : 'image/png',
    finish: cropped => setOrientation(cropped, readExifOrientation(original)),
  }
}

/**
 * Draws what a crop leaves of an image on a new canvas.
 * @throws {Error} if it leaves nothing
 */
export function drawCrop<Source extends Size, Context extends CropContext<Source>>(
  image: Source,
  crop: Crop,
  createContext: (width: number, height: number) => Context,
): Context {
  const left = Math.round(image.width * crop.left)
  const top = Math.round(image.height * crop.top)
  const width = Math.round(image.width * (1 - crop.right)) - left
  const height = Math.round(image.height * (1 - crop.bottom)) - top
  // An invalid size would give a canvas of the default size.
  if (!(width >= 1 && height >= 1)) throw new Error('nothing is left of the image')

  const context = createContext(width, height)
  if (crop.radius) {
    context.scale(width, height)
    context.roundRect(0, 0, 1, 1, crop.radius)
    context.clip()
    context.resetTransform()
  }
  context.drawImage(image, -left, -top, image.width, image.height)
  return context
}
