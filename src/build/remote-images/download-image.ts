import { Buffer } from 'node:buffer'
import { imageSize } from 'image-size'
import { getSvgSize } from '#compiler/utils'
import { UserError } from '../../errors.ts'
import { COPY_TYPES } from '../../images/downloaded-copy.ts'
import { stripImageMetadata } from '../../images/strip-metadata.ts'
import { saveCopy } from './copies.ts'
import { fetchImage } from './fetch-image.ts'
import { sanitizeSvg } from './sanitize-svg.ts'

/** The bytes that end each format, in hex. */
const END_MARKERS: Partial<Record<string, string>> = { png: '49454e44ae426082', jpg: 'ffd9', gif: '003b' }
const RIFF_HEADER_SIZE = 8

/** An image's type and size come from its header alone. */
function isTruncated(bytes: Buffer, type: string): boolean {
  if (type === 'webp') return bytes.length < RIFF_HEADER_SIZE + bytes.readUInt32LE(4)

  const marker = END_MARKERS[type]
  if (!marker) return false
  if (!bytes.includes(marker, 0, 'hex')) return true

  // Thumbnails and pixels can contain the marker too. Without its metadata, a complete image ends with it.
  const ending = stripImageMetadata(bytes).subarray(-marker.length / 2)
  return Buffer.from(ending).toString('hex') !== marker
}

function detectBitmapType(bytes: Uint8Array): string | undefined {
  try {
    const { type = '', width, height } = imageSize(stripImageMetadata(bytes))
    return type !== 'svg' && COPY_TYPES.includes(type) && width > 0 && height > 0 ? type : undefined
  } catch {
    // The image parsers have no common error type.
    return undefined
  }
}

/**
 * Saves a remote image beside an article. Only its bytes decide what it is, not its URL or its Content-Type.
 * @throws UserError with the reason for a failure
 */
export async function downloadImage(article: string, url: string): Promise<void> {
  const bytes = await fetchImage(url)
  const type = detectBitmapType(bytes)
  if (type && isTruncated(bytes, type)) throw new UserError('the image is incomplete. Check the URL, and try again')
  if (type) return saveCopy(article, url, type, bytes)

  const svg = sanitizeSvg(bytes)
  if (!svg) throw new UserError("it is not a PNG, JPEG, GIF, SVG, WebP or AVIF image. Use the URL of the image's file")
  if (!getSvgSize(svg)) throw new UserError('the SVG has no size. Save it beside the article, and add a viewBox')
  return saveCopy(article, url, 'svg', Buffer.from(svg))
}
