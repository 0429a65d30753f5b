/** Decides which pixels a URL's `#xywh=` leaves. An image whose crop can't be applied is never shown. */
import type { FoundImage } from '#compiler'
import type { Crop } from '../converters/types.ts'
import type { CropJob } from './crop-image.ts'
import { imageSize } from 'image-size'
import { parseRegion } from '#compiler/photos'
import { isMediaFile } from '#compiler/utils'
import { readLatin1 } from './bytes.ts'
import { createCropJob } from './crop-image.ts'
import { isRotatedHeif, readExifOrientation } from './orient-image.ts'
import { readResolution } from './read-resolution.ts'
import { isGif } from './strip-gif.ts'
import { isPng, readChunks } from './strip-png.ts'
import { isWebp } from './strip-webp.ts'

export interface CropSource {
  /** With its metadata. */
  bytes: Uint8Array
  /** If it is a PDF's page: the width of that, in PostScript points. */
  pageWidth?: number
}

interface CropFailure {
  problem: string
  isCropFailure: true
}

const POINTS_PER_INCH = 72
const FIX = 'Crop the file itself, and remove the crop here'
/** The importers write these: LaTeX's options in PostScript points, and `unknown` for a crop that they can't express. */
const RE_LATEX_CROP = /#xywh=(trim|viewport):(-?[\d.]+),(-?[\d.]+),(-?[\d.]+),(-?[\d.]+)$/
export const UNKNOWN_CROP = '#xywh=unknown'
/** A frame's control block, before its image. */
// oxlint-disable-next-line no-control-regex -- the block has four bytes
const RE_GIF_FRAME = /!\xF9\x04.{4}\0[,!]/gs
/** The canvas draws neither HTML nor nested images, and either may cover something. */
const RE_UNDRAWABLE_SVG = /<(?:\w+:)?(?:foreignObject|image|feImage|animate\w*|set)[\s>/]|@keyframes/

/** For each EXIF orientation, the displayed edges at which the stored left, top, right and bottom appear. */
const DISPLAYED_EDGES = [
  ['left', 'top', 'right', 'bottom'],
  ['right', 'top', 'left', 'bottom'],
  ['right', 'bottom', 'left', 'top'],
  ['left', 'bottom', 'right', 'top'],
  ['top', 'left', 'bottom', 'right'],
  ['top', 'right', 'bottom', 'left'],
  ['bottom', 'right', 'top', 'left'],
  ['bottom', 'left', 'top', 'right'],
] as const

export function refuseCrop(reason: string, fix = FIX): CropFailure {
  return { problem: `can't be cropped, because ${reason}. ${fix}`, isCropFailure: true }
}

function isAnimated(bytes: Uint8Array): boolean {
  if (isGif(bytes)) return (readLatin1(bytes).match(RE_GIF_FRAME)?.length ?? 0) > 1
  if (isPng(bytes)) return [...readChunks(bytes)].some(({ type }) => type === 'acTL')
  if (isWebp(bytes)) return readLatin1(bytes, 12, 4) === 'VP8X' && (bytes[20]! & 2) !== 0
  return readLatin1(bytes, 4, 8) === 'ftypavis'
}

/** LaTeX measures from the lower left corner of the pixels as stored. */
function readLatexCrop(url: string, { bytes, pageWidth }: CropSource): Crop | undefined {
  const [, option, ...lengths] = RE_LATEX_CROP.exec(url) ?? []
  if (!option) return undefined

  const pixels = imageSize(bytes)
  const [dpiX, dpiY] = readResolution(bytes)
  const width = pageWidth ?? (pixels.width * POINTS_PER_INCH) / dpiX
  const height = (pageWidth ? pixels.height * pageWidth : width * pixels.height * (dpiX / dpiY)) / pixels.width

  const [left = 0, bottom = 0, right = 0, top = 0] = lengths.map((length, index) => {
    const share = Number(length) / (index % 2 === 0 ? width : height)
    // A negative crop adds a margin.
    return Math.max(0, option === 'viewport' && index >= 2 ? 1 - share : share)
  })
  return left + right < 1 && top + bottom < 1 ? { left, top, right, bottom } : undefined
}

function readRegionCrop(url: string, whole: FoundImage, bytes: Uint8Array): Crop | undefined {
  const region = parseRegion(url, whole)
  if (!region) return undefined

  const displayed = {
    left: region.x / whole.width,
    top: region.y / whole.height,
    right: 1 - (region.x + region.width) / whole.width,
    bottom: 1 - (region.y + region.height) / whole.height,
  }
  const [left, top, right, bottom] = DISPLAYED_EDGES[readExifOrientation(bytes) - 1]!
  return { left: displayed[left], top: displayed[top], right: displayed[right], bottom: displayed[bottom] }
}

/**
 * @param url as written in the article
 * @param whole what a lookup found for it
 * @param source its file. A drawing has none
 * @throws {Error} if the file is damaged
 */
export function planCrop(url: string, whole: FoundImage, source?: CropSource): CropJob | CropFailure {
  if (whole.drawing || !source) return refuseCrop('it is a drawing', 'Change the drawing, and remove the crop here')

  const { bytes } = source
  if (isMediaFile(whole.url) || isAnimated(bytes)) return refuseCrop('it is not a still image')
  if (isRotatedHeif(bytes)) return refuseCrop('it is a rotated AVIF')
  if (whole.url.endsWith('.svg') && !isWebp(bytes) && RE_UNDRAWABLE_SVG.test(readLatin1(bytes).replaceAll('\0', '')))
    return refuseCrop('it is an SVG with images, HTML or animations')
  if (url.endsWith(UNKNOWN_CROP)) return refuseCrop("Podium can't compute the shape or the size of this crop")

  const crop = readLatexCrop(url, source) ?? readRegionCrop(url, whole, bytes)
  if (crop) return createCropJob(bytes, crop)
  return refuseCrop('the crop names no region of it', 'Name one inside it, such as #xywh=percent:50,0,50,100')
}

/** Describes the result of a crop. Its size is in the units of the whole image, even if an SVG is drawn larger. */
export function describeCrop(whole: FoundImage, { crop }: CropJob, { bytes }: CropSource): Omit<FoundImage, 'url'> {
  const { url, width, height, ...rest } = whole
  const shares = [1 - crop.left - crop.right, 1 - crop.top - crop.bottom]
  const isTransposed = ['top', 'bottom'].includes(DISPLAYED_EDGES[readExifOrientation(bytes) - 1]![0])
  const [across = 1, down = 1] = isTransposed ? shares.reverse() : shares

  return {
    ...rest,
    width: Math.round(width * across) || 1,
    height: Math.round(height * down) || 1,
    wholeUrl: url,
    crop,
  }
}
