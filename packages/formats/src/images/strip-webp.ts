import { concatBytes, createView, encodeLatin1, encodeUint32, readLatin1 } from './bytes.ts'
import { createOrientationExif, DEFAULT_ORIENTATION, readOrientation } from './exif-orientation.ts'

const RENDERING_CHUNKS = new Set(['VP8 ', 'VP8L', 'VP8X', 'ALPH', 'ANIM', 'ANMF', 'ICCP'])
/** Feature flags of the VP8X chunk, which is always the first chunk. */
const FLAGS_OFFSET = 20
const EXIF_FLAG = 0x08
const XMP_FLAG = 0x04

export function isWebp(bytes: Uint8Array): boolean {
  return readLatin1(bytes, 0, 4) === 'RIFF' && readLatin1(bytes, 8, 4) === 'WEBP'
}

function* readChunks(bytes: Uint8Array): Generator<{ type: string; chunk: Uint8Array }> {
  const view = createView(bytes)
  const fileEnd = Math.min(bytes.length, 8 + view.getUint32(4, true))
  for (let offset = 12; offset + 8 <= fileEnd;) {
    const size = view.getUint32(offset + 4, true)
    const end = offset + 8 + size + (size % 2)
    yield { type: readLatin1(bytes, offset, 4), chunk: bytes.subarray(offset, end) }
    offset = end
  }
}

export function readWebpOrientation(bytes: Uint8Array): number {
  const exif = [...readChunks(bytes)].find(({ type }) => type === 'EXIF')
  return exif ? readOrientation(exif.chunk.subarray(8)) : DEFAULT_ORIENTATION
}

export function stripWebp(bytes: Uint8Array, orientation = readWebpOrientation(bytes)): Uint8Array {
  const kept = [...readChunks(bytes)].filter(({ type }) => RENDERING_CHUNKS.has(type))
  const parts = [bytes.subarray(0, 12), ...kept.map(({ chunk }) => chunk)]
  const exif = createOrientationExif(orientation)
  if (exif) parts.push(encodeLatin1('EXIF'), encodeUint32(exif.length, true), exif)

  const result = concatBytes(parts)
  result.set(encodeUint32(result.length - 8, true), 4)
  if (readLatin1(result, 12, 4) === 'VP8X')
    result[FLAGS_OFFSET] = ((result[FLAGS_OFFSET] ?? 0) & ~(EXIF_FLAG | XMP_FLAG)) | (exif ? EXIF_FLAG : 0)
  return result
}
