import { createView, readLatin1 } from './bytes.ts'
import { isJpeg } from './strip-jpeg.ts'
import { isPng, readChunks } from './strip-png.ts'

/** In pixels per inch. */
type Resolution = [x: number, y: number]

const DEFAULT_DPI = 72
const METRES_PER_INCH = 0.0254
const CM_PER_INCH = 2.54
const EXIF_TAGS = { x: 282, y: 283, unit: 296 }
/** A JPEG's first segment has its name here. */
const NAME_OFFSET = 6

function readPngResolution(bytes: Uint8Array): Resolution | undefined {
  const chunk = [...readChunks(bytes)].find(({ type }) => type === 'pHYs')?.chunk
  const isInMetres = chunk?.[16] === 1
  if (!isInMetres) return undefined

  const view = createView(chunk)
  return [view.getUint32(8) * METRES_PER_INCH, view.getUint32(12) * METRES_PER_INCH]
}

function readJfifResolution(segment: Uint8Array): Resolution {
  const view = createView(segment)
  const factor = [0, 1, CM_PER_INCH][view.getUint8(7)] ?? 0
  return [view.getUint16(8) * factor, view.getUint16(10) * factor]
}

function readExifResolution(tiff: Uint8Array): Resolution {
  const view = createView(tiff)
  const isLittleEndian = readLatin1(tiff, 0, 2) === 'II'
  const readShort = (offset: number) => view.getUint16(offset, isLittleEndian)
  const readLong = (offset: number) => view.getUint32(offset, isLittleEndian)

  const directory = readLong(4)
  const entries = Array.from({ length: readShort(directory) }, (_, index) => directory + 2 + 12 * index)
  const valueOffsets = new Map(entries.map(entry => [readShort(entry), entry + 8]))
  const unit = valueOffsets.get(EXIF_TAGS.unit)
  const factor = unit && readShort(unit) === 3 ? CM_PER_INCH : 1

  const readDensity = (tag: number) => {
    const offset = valueOffsets.get(tag)
    return offset ? (factor * readLong(readLong(offset))) / readLong(readLong(offset) + 4) : 0
  }
  return [readDensity(EXIF_TAGS.x), readDensity(EXIF_TAGS.y)]
}

function readJpegResolution(bytes: Uint8Array): Resolution | undefined {
  const name = readLatin1(bytes, NAME_OFFSET, 4)
  if (name === 'JFIF') return readJfifResolution(bytes.subarray(NAME_OFFSET))
  return name === 'Exif' ? readExifResolution(bytes.subarray(NAME_OFFSET + 6)) : undefined
}

/**
 * Reads a bitmap's resolution as pdfLaTeX does: in whole numbers, and only from a JPEG's first segment.
 * @throws {RangeError} if its metadata is damaged
 */
export function readResolution(bytes: Uint8Array): Resolution {
  const readFormat = isPng(bytes) ? readPngResolution : readJpegResolution
  const [x = 0, y = 0] = (isPng(bytes) || isJpeg(bytes) ? readFormat(bytes) : undefined) ?? []
  return [Math.round(x) || DEFAULT_DPI, Math.round(y) || DEFAULT_DPI]
}
