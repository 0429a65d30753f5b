import { concatBytes, createView, encodeLatin1, encodeUint32, readLatin1 } from './bytes.ts'
import { createOrientationExif, DEFAULT_ORIENTATION, readOrientation } from './exif-orientation.ts'

const SIGNATURE = '\x89PNG\r\n\x1A\n'
const RENDERING_CHUNKS = new Set([
  ...['IHDR', 'PLTE', 'IDAT', 'IEND', 'tRNS', 'bKGD', 'pHYs', 'CgBI'],
  ...['gAMA', 'cHRM', 'sRGB', 'iCCP', 'cICP', 'mDCV', 'cLLI', 'sBIT'],
  ...['acTL', 'fcTL', 'fdAT'],
])

export const isPng = (bytes: Uint8Array): boolean => readLatin1(bytes, 0, SIGNATURE.length) === SIGNATURE

function computeCrc32(bytes: Uint8Array): number {
  let crc = ~0
  for (const byte of bytes) {
    crc ^= byte
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (0xedb88320 & -(crc & 1))
  }
  return ~crc >>> 0
}

export function createPngChunk(type: string, data: Uint8Array): Uint8Array {
  const body = concatBytes([encodeLatin1(type), data])
  return concatBytes([encodeUint32(data.length), body, encodeUint32(computeCrc32(body))])
}

export function* readChunks(bytes: Uint8Array): Generator<{ type: string; chunk: Uint8Array }> {
  const view = createView(bytes)
  for (let offset = SIGNATURE.length; offset + 8 <= bytes.length;) {
    const type = readLatin1(bytes, offset + 4, 4)
    const end = offset + 12 + view.getUint32(offset)
    yield { type, chunk: bytes.subarray(offset, end) }
    if (type === 'IEND') return
    offset = end
  }
}

export function readPngOrientation(bytes: Uint8Array): number {
  const exif = [...readChunks(bytes)].find(({ type }) => type === 'eXIf')
  return exif ? readOrientation(exif.chunk.subarray(8, -4)) : DEFAULT_ORIENTATION
}

export function stripPng(bytes: Uint8Array, orientation = readPngOrientation(bytes)): Uint8Array {
  const parts = [bytes.subarray(0, SIGNATURE.length)]
  let exif = createOrientationExif(orientation)

  for (const { type, chunk } of readChunks(bytes)) {
    // Browsers ignore an orientation that follows the pixels.
    if (exif && (type === 'eXIf' || type === 'IDAT')) {
      parts.push(createPngChunk('eXIf', exif))
      exif = undefined
    }
    if (RENDERING_CHUNKS.has(type)) parts.push(chunk)
  }
  return concatBytes(parts)
}
