import { concatBytes, readLatin1 } from './bytes.ts'

const HEADER_SIZE = 13
const EXTENSION = 0x21
const IMAGE = 0x2c
const TRAILER = 0x3b
const GRAPHIC_CONTROL = 0xf9
const APPLICATION = 0xff
/** Loop counts and the color profile. */
const RENDERING_APPLICATIONS = new Set(['NETSCAPE2.0', 'ANIMEXTS1.0', 'ICCRGBG1012'])

export const isGif = (bytes: Uint8Array): boolean => /^GIF8[79]a$/.test(readLatin1(bytes, 0, 6))

function getColorTableSize(flags = 0): number {
  return flags & 0x80 ? 3 << ((flags & 7) + 1) : 0
}

function skipSubBlocks(bytes: Uint8Array, start: number): number {
  let offset = start
  for (let size = bytes[offset]; size; size = bytes[offset]) offset += size + 1
  return offset + 1
}

function affectsRendering(extension: Uint8Array): boolean {
  return (
    extension[1] === GRAPHIC_CONTROL ||
    (extension[1] === APPLICATION && RENDERING_APPLICATIONS.has(readLatin1(extension, 3, 11)))
  )
}

export function stripGif(bytes: Uint8Array): Uint8Array {
  let offset = HEADER_SIZE + getColorTableSize(bytes[10])
  const parts = [bytes.subarray(0, offset)]
  while (offset < bytes.length && bytes[offset] !== TRAILER) {
    const start = offset
    if (bytes[start] === IMAGE) {
      offset = skipSubBlocks(bytes, start + 11 + getColorTableSize(bytes[start + 9]))
      parts.push(bytes.subarray(start, offset))
    } else if (bytes[start] === EXTENSION) {
      offset = skipSubBlocks(bytes, start + 2)
      if (affectsRendering(bytes.subarray(start, offset))) parts.push(bytes.subarray(start, offset))
    } else {
      // Some encoders pad between blocks.
      offset++
    }
  }
  return concatBytes([...parts, [TRAILER]])
}
