/** Ogg audio and video. Comments are overwritten in place, so that pages keep their size. */
import { concatBytes, createView, encodeLatin1, readLatin1 } from './bytes.ts'

interface OggPage {
  bytes: Uint8Array
  /** Segment sizes. One below 255 ends a packet. */
  sizes: Uint8Array
}

const HEADER_SIZE = 27
const SERIAL_OFFSET = 14
const CHECKSUM_OFFSET = 22
/** Vorbis, Theora and Opus. FLAC's comment packet has a four-byte block header instead. */
const COMMENT_SIGNATURES = ['\x03vorbis', '\x81theora', 'OpusTags']

export function isOgg(bytes: Uint8Array): boolean {
  return readLatin1(bytes, 0, 4) === 'OggS'
}

/** Groups the pages by logical stream. */
function readStreams(bytes: Uint8Array): OggPage[][] {
  const streams = new Map<number, OggPage[]>()
  for (let start = 0; start + HEADER_SIZE <= bytes.length && isOgg(bytes.subarray(start));) {
    const sizes = bytes.subarray(start + HEADER_SIZE).subarray(0, bytes[start + HEADER_SIZE - 1])
    const end = sizes.reduce((sum, size) => sum + size, start + HEADER_SIZE + sizes.length)
    const serial = createView(bytes).getUint32(start + SERIAL_OFFSET)
    const pages = streams.get(serial) ?? []
    pages.push({ bytes: bytes.subarray(start, end), sizes })
    streams.set(serial, pages)
    start = end
  }
  return [...streams.values()]
}

/** The comments are a stream's second packet, which can span pages. */
function findCommentSegments(pages: OggPage[]): { page: OggPage; data: Uint8Array }[] {
  const segments = []
  let packet = 0
  for (const page of pages) {
    let offset = HEADER_SIZE + page.sizes.length
    for (const size of page.sizes) {
      if (packet === 1) segments.push({ page, data: page.bytes.subarray(offset, offset + size) })
      offset += size
      if (size < 255 && ++packet > 1) return segments
    }
  }
  return segments
}

function blankComments(packet: Uint8Array): void {
  const isFlac = ((packet[0] ?? 0) & 0x7f) === 4
  const start = isFlac ? 4 : COMMENT_SIGNATURES.find(text => readLatin1(packet, 0, text.length) === text)?.length
  if (start === undefined || start + 4 > packet.length) return
  const view = createView(packet)
  // Skips the encoder's name and the comment count.
  for (let offset = start + 8 + view.getUint32(start, true); offset + 4 <= packet.length;) {
    const comment = packet.subarray(offset + 4, offset + 4 + view.getUint32(offset, true))
    comment.fill(0x20).set(encodeLatin1('X=').subarray(0, comment.length))
    offset += 4 + comment.length
  }
}

/** Ogg's CRC-32 isn't zlib's: it is unreflected and starts at zero. */
function updateChecksum({ bytes }: OggPage): void {
  let crc = 0
  for (const byte of bytes.fill(0, CHECKSUM_OFFSET, CHECKSUM_OFFSET + 4)) {
    crc ^= byte << 24
    for (let bit = 0; bit < 8; bit++) crc = (crc << 1) ^ (crc < 0 ? 0x04c11db7 : 0)
  }
  createView(bytes).setInt32(CHECKSUM_OFFSET, crc, true)
}

export function stripOgg(original: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(original)
  for (const segments of readStreams(bytes).map(findCommentSegments)) {
    const packet = concatBytes(segments.map(({ data }) => data))
    blankComments(packet)
    let offset = 0
    for (const { data } of segments) {
      data.set(packet.subarray(offset, offset + data.length))
      offset += data.length
    }
    new Set(segments.map(({ page }) => page)).forEach(updateChecksum)
  }
  return bytes
}
