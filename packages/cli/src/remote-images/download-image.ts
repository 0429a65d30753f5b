import type { RetryQueue } from './retry-queue.ts'
import { Buffer } from 'node:buffer'
import { imageSize } from 'image-size'
import { UserError } from '#base/errors'
import { getSvgSize } from '#compiler/utils'
import { COPY_TYPES } from '#formats/downloads'
import { stripImageMetadata } from '#formats/images'
import { saveCopy } from './copies.ts'
import { fetchUrl } from './fetch-url.ts'
import { createRetryQueue } from './retry-queue.ts'
import { sanitizeSvg } from './sanitize-svg.ts'

/** The bytes that end each format, in hex. */
const END_MARKERS: Partial<Record<string, string>> = { png: '49454e44ae426082', jpg: 'ffd9', gif: '003b' }
const RIFF_HEADER_SIZE = 8
/** The start of the URL of a file's page on GitHub or GitLab, which can have any host name. */
const RE_BLOB_PAGE = /^(https?:\/\/(?:[^/?#]+\/){3,}?)blob\//i

export interface ImageFile {
  type: string
  bytes: Uint8Array
}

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

/** Only the bytes decide what a response is, not its URL or its Content-Type. Returns undefined if it is no image. */
export function readImageFile(bytes: Buffer): ImageFile | undefined {
  const type = detectBitmapType(bytes)
  if (type && isTruncated(bytes, type)) throw new UserError('the image is incomplete. Check the URL, and try again')
  if (type) return { type, bytes }

  const svg = sanitizeSvg(bytes)
  if (!svg) return undefined
  if (!getSvgSize(svg)) throw new UserError('the SVG has no size. Save it beside the article, and add a viewBox')
  return { type: 'svg', bytes: Buffer.from(svg) }
}

/** @throws UserError with the reason for a failure */
export async function fetchImage(url: string, withRetries: RetryQueue): Promise<ImageFile> {
  // Other sites have real images under /blob/, so the URL is first tried as it is.
  for (const source of new Set([url, url.replace(RE_BLOB_PAGE, '$1raw/')])) {
    const { bytes } = await withRetries(() => fetchUrl(source))
    const image = readImageFile(bytes)
    if (image) return image
  }
  throw new UserError("it is not a PNG, JPEG, GIF, SVG, WebP or AVIF image. Use the URL of the image's file")
}

/**
 * Saves a remote image beside an article.
 * @throws UserError with the reason for a failure
 */
export async function downloadImage(
  article: string,
  url: string,
  withRetries: RetryQueue = createRetryQueue(),
): Promise<void> {
  const { type, bytes } = await fetchImage(url, withRetries)
  await saveCopy(article, url, type, bytes)
}
