/** WebM. Its seek index holds file offsets, so metadata elements become Void elements of the same size. */
import { encodeUint32, readLatin1 } from './bytes.ts'

/** Segment, Info, Tags and Attachments. The seek index points at them, so only their children are erased. */
const PARENT_IDS = new Set([0x18538067, 0x1549a966, 0x1254c367, 0x1941a469])
/** Tag, AttachedFile, Title, DateUTC, SegmentFilename, Void, and the CRC-32 that would no longer match. */
const METADATA_IDS = new Set([0x7373, 0x61a7, 0x7ba9, 0x4461, 0x7384, 0xec, 0xbf])
const VOID_ID = 0xec

export function isWebm(bytes: Uint8Array): boolean {
  return readLatin1(bytes, 0, 4) === '\x1A\x45\xDF\xA3'
}

/** Returns the bytes of a variable-length integer. The leading zeros of the first one give its length. */
function readVint(bytes: Uint8Array, offset: number): number[] {
  return [...bytes.subarray(offset, offset + Math.clz32(bytes[offset] ?? 0) - 23)]
}

const toNumber = (digits: number[]): number => digits.reduce((value, digit) => value * 256 + digit, 0)

function eraseElement(element: Uint8Array): void {
  element.fill(0)
  element.set(element.length < 9 ? [VOID_ID, 0x80 | (element.length - 2)] : [VOID_ID, 1])
  if (element.length >= 9) element.set(encodeUint32(element.length - 9), 5)
}

export function stripWebm(original: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(original)
  for (let start = 0; start < bytes.length;) {
    const id = readVint(bytes, start)
    const [first, ...rest] = readVint(bytes, start + id.length)
    if (first === undefined) break
    const mask = 0x7f >> rest.length
    const body = start + id.length + 1 + rest.length
    const end = body + toNumber([first & mask, ...rest])
    // Screen recorders write clusters before they know their size.
    const hasUnknownSize = (first & mask) === mask && rest.every(byte => byte === 0xff)
    const isParent = hasUnknownSize || PARENT_IDS.has(toNumber(id))
    if (!isParent && METADATA_IDS.has(toNumber(id))) eraseElement(bytes.subarray(start, end))
    start = isParent ? body : end
  }
  return bytes
}
