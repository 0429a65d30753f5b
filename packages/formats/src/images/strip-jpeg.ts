import { concatBytes, encodeLatin1, readLatin1 } from './bytes.ts'
import { createOrientationExif, DEFAULT_ORIENTATION, EXIF_PREFIX, readOrientation } from './exif-orientation.ts'

const SOI = 0xd8
const EOI = 0xd9
const SOS = 0xda
const APP0 = 0xe0
const APP1 = 0xe1
const APP2 = 0xe2
const APP14 = 0xee
const COM = 0xfe

/** `bytes` includes the marker and, for a scan, its entropy-coded data. */
interface Segment {
  marker: number
  bytes: Uint8Array
}

export const isJpeg = (bytes: Uint8Array): boolean => bytes[0] === 0xff && bytes[1] === SOI

/** Finds the next marker, skipping stuffed bytes, fill bytes and restart markers. */
function findMarker(bytes: Uint8Array, start: number): number {
  for (let offset = bytes.indexOf(0xff, start); offset >= 0; offset = bytes.indexOf(0xff, offset + 1)) {
    const marker = bytes[offset + 1] ?? 0
    if (marker >= 0xc0 && marker !== 0xff && (marker < 0xd0 || marker > SOI)) return offset
  }
  return bytes.length
}

/** Stops at the end of the first image: phones append previews, depth maps and videos after it. */
function* readSegments(bytes: Uint8Array): Generator<Segment> {
  let offset = findMarker(bytes, 2)
  while (offset < bytes.length) {
    const [, marker = EOI, high = 0, low = 0] = bytes.subarray(offset, offset + 4)
    if (marker === EOI) return yield { marker, bytes: bytes.subarray(offset, offset + 2) }
    const end = offset + 2 + high * 256 + low
    const next = findMarker(bytes, end)
    yield { marker, bytes: bytes.subarray(offset, marker === SOS ? next : end) }
    offset = next
  }
}

function hasSignature(segment: Segment, marker: number, signature: string): boolean {
  return segment.marker === marker && readLatin1(segment.bytes, 4, signature.length) === signature
}

function createSegment(marker: number, payload: Uint8Array): Uint8Array {
  const length = payload.length + 2
  return concatBytes([[0xff, marker, length >> 8, length & 0xff], payload])
}

/** Adobe's segment says how to convert the color channels. */
function affectsRendering(segment: Segment): boolean {
  const isMetadata = segment.marker === COM || (segment.marker & 0xf0) === APP0
  return !isMetadata || hasSignature(segment, APP2, 'ICC_PROFILE\0') || hasSignature(segment, APP14, 'Adobe')
}

export function readJpegOrientation(bytes: Uint8Array): number {
  for (const segment of readSegments(bytes)) {
    if (hasSignature(segment, APP1, 'Exif\0')) return readOrientation(segment.bytes.subarray(4))
  }
  return DEFAULT_ORIENTATION
}

export function stripJpeg(bytes: Uint8Array, orientation = readJpegOrientation(bytes)): Uint8Array {
  const segments = [...readSegments(bytes)]
  const jfif = segments.find(segment => hasSignature(segment, APP0, 'JFIF\0'))
  const exif = createOrientationExif(orientation)
  return concatBytes([
    [0xff, SOI],
    // The two zeros set the size of the JFIF thumbnail.
    jfif ? createSegment(APP0, concatBytes([jfif.bytes.subarray(4, 16), [0, 0]])) : [],
    exif ? createSegment(APP1, concatBytes([encodeLatin1(EXIF_PREFIX), exif])) : [],
    ...segments.filter(affectsRendering).map(segment => segment.bytes),
  ])
}
