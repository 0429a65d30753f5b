import { createView, readLatin1 } from './bytes.ts'

const ID3V1_SIZE = 128
const ID3V2_HEADER_SIZE = 10
const APE_FOOTER_SIZE = 32

/** Recognises an ID3v2 tag, or the sync word of an MPEG Layer III frame. */
export function isMp3(bytes: Uint8Array): boolean {
  return readLatin1(bytes, 0, 3) === 'ID3' || (bytes[0] === 0xff && ((bytes[1] ?? 0) & 0xe6) === 0xe2)
}

function measureLeadingTag(bytes: Uint8Array): number {
  if (readLatin1(bytes, 0, 3) !== 'ID3') return 0
  const hasFooter = ((bytes[5] ?? 0) & 0x10) !== 0
  const size = bytes.subarray(6, ID3V2_HEADER_SIZE).reduce((value, byte) => value * 128 + byte, 0)
  return size + ID3V2_HEADER_SIZE * (hasFooter ? 2 : 1)
}

function measureTrailingTag(bytes: Uint8Array): number {
  const footer = bytes.subarray(-APE_FOOTER_SIZE)
  if (footer.length === APE_FOOTER_SIZE && readLatin1(footer, 0, 8) === 'APETAGEX') {
    const hasHeader = createView(footer).getInt32(20, true) < 0
    return createView(footer).getUint32(12, true) + (hasHeader ? APE_FOOTER_SIZE : 0)
  }
  return readLatin1(bytes.subarray(-ID3V1_SIZE), 0, 3) === 'TAG' ? ID3V1_SIZE : 0
}

/** Cuts off the ID3 and APE tags at both ends. */
export function stripMp3(original: Uint8Array): Uint8Array {
  let bytes = original
  while (measureLeadingTag(bytes) > 0) bytes = bytes.subarray(measureLeadingTag(bytes))
  while (measureTrailingTag(bytes) > 0) bytes = bytes.subarray(0, -measureTrailingTag(bytes))
  return bytes
}
