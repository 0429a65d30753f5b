import { createView, readLatin1 } from './bytes.ts'

export const EXIF_PREFIX = 'Exif\0\0'
export const DEFAULT_ORIENTATION = 1
const ORIENTATION_TAG = 0x0112
const ENTRY_SIZE = 12

/** Reads the orientation (1 to 8) from an EXIF block, with or without its prefix. */
export function readOrientation(exif: Uint8Array): number {
  const tiff = readLatin1(exif, 0, 5) === 'Exif\0' ? exif.subarray(EXIF_PREFIX.length) : exif
  if (tiff.length < 8) return DEFAULT_ORIENTATION
  const view = createView(tiff)
  const littleEndian = readLatin1(tiff, 0, 2) === 'II'
  const directory = view.getUint32(4, littleEndian)
  const count = directory + 2 <= tiff.length ? view.getUint16(directory, littleEndian) : 0
  for (let index = 0; index < count; index++) {
    const entry = directory + 2 + index * ENTRY_SIZE
    if (entry + ENTRY_SIZE <= tiff.length && view.getUint16(entry, littleEndian) === ORIENTATION_TAG) {
      const value = view.getUint16(entry + 8, littleEndian)
      return value >= 1 && value <= 8 ? value : DEFAULT_ORIENTATION
    }
  }
  return DEFAULT_ORIENTATION
}

/** Creates an EXIF block that holds only the orientation. Returns undefined if none is needed. */
export function createOrientationExif(orientation: number): Uint8Array | undefined {
  if (orientation === DEFAULT_ORIENTATION) return undefined
  const header = [0x4d, 0x4d, 0, 42, 0, 0, 0, 8]
  const entry = [0x01, 0x12, 0, 3, 0, 0, 0, 1, 0, orientation, 0, 0]
  return Uint8Array.from([...header, 0, 1, ...entry, 0, 0, 0, 0])
}
