/** A camera stores its pixels as the sensor has them, with an orientation that says how to show them. */
import type { FoundImage } from '#compiler'
import { imageSize } from 'image-size'
import { encodeLatin1, readLatin1 } from './bytes.ts'
import { DEFAULT_ORIENTATION } from './exif-orientation.ts'
import { findBox, readBoxes } from './iso-boxes.ts'
import { isHeif } from './strip-heif.ts'
import { isJpeg, readJpegOrientation } from './strip-jpeg.ts'
import { isPng, readPngOrientation } from './strip-png.ts'
import { isWebp, readWebpOrientation, stripWebp } from './strip-webp.ts'

/** EXIF orientations from this one swap the width and the height. */
const FIRST_TRANSPOSED = 5
/** The linear part of the SVG matrix for each orientation, from 1 to 8. */
const MATRICES = ['1 0 0 1', '-1 0 0 1', '-1 0 0 -1', '1 0 0 -1', '0 1 1 0', '0 1 -1 0', '0 -1 -1 0', '0 -1 1 0']

export function readExifOrientation(bytes: Uint8Array): number {
  if (isJpeg(bytes)) return readJpegOrientation(bytes)
  if (isPng(bytes)) return readPngOrientation(bytes)
  return isWebp(bytes) ? readWebpOrientation(bytes) : DEFAULT_ORIENTATION
}

/** Whether EXIF rotates or mirrors an image. */
export function hasExifOrientation(bytes: Uint8Array): boolean {
  return readExifOrientation(bytes) !== DEFAULT_ORIENTATION
}

/** An AVIF's EXIF has no effect. It has the properties `irot`, which counts quarter turns, and `imir` instead. */
function readHeifProperty(bytes: Uint8Array, name: 'irot' | 'imir'): number | undefined {
  const meta = readBoxes(bytes, 0, bytes.length).find(({ type }) => type === 'meta')
  const property = meta && findBox(bytes, { ...meta, body: meta.body + 4 }, 'iprp', 'ipco', name)
  return property && bytes[property.body]
}

export function isRotatedHeif(bytes: Uint8Array): boolean {
  return isHeif(bytes) && (Boolean(readHeifProperty(bytes, 'irot')) || readHeifProperty(bytes, 'imir') !== undefined)
}

function isTransposed(bytes: Uint8Array): boolean {
  if (isHeif(bytes)) return (readHeifProperty(bytes, 'irot') ?? 0) % 2 === 1
  return readExifOrientation(bytes) >= FIRST_TRANSPOSED
}

/** @throws {Error} if the bytes aren't an image */
export function readDisplaySize(bytes: Uint8Array): Pick<FoundImage, 'width' | 'height'> {
  const { width, height } = imageSize(bytes)
  return isTransposed(bytes) ? { width: height, height: width } : { width, height }
}

/** Chromium ignores a WebP's orientation, so this returns an SVG that applies it. Undefined for any other image. */
export function wrapOrientedWebp(bytes: Uint8Array): Uint8Array | undefined {
  if (!isWebp(bytes) || !hasExifOrientation(bytes)) return undefined

  const stored = imageSize(bytes)
  const { width, height } = readDisplaySize(bytes)
  const matrix = `${MATRICES[readWebpOrientation(bytes) - 1]} ${width / 2} ${height / 2}`
  const href = `data:image/webp;base64,${btoa(readLatin1(stripWebp(bytes, DEFAULT_ORIENTATION)))}`

  return encodeLatin1(
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">` +
      `<image x="${-stored.width / 2}" y="${-stored.height / 2}" width="${stored.width}" height="${stored.height}" ` +
      `transform="matrix(${matrix})" href="${href}"/></svg>`,
  )
}
