import { concatBytes, createView, encodeUint32, readLatin1 } from './bytes.ts'

const PLAYBACK_CHUNKS = new Set(['fmt ', 'fact', 'data'])

export function isWav(bytes: Uint8Array): boolean {
  return readLatin1(bytes, 0, 4) === 'RIFF' && readLatin1(bytes, 8, 4) === 'WAVE'
}

export function stripWav(bytes: Uint8Array): Uint8Array {
  const parts = [bytes.subarray(0, 12)]
  for (let offset = 12; offset + 8 <= bytes.length;) {
    const type = readLatin1(bytes, offset, 4)
    const size = createView(bytes).getUint32(offset + 4, true)
    // A recorder that streams its output leaves the size of the samples at zero.
    const end = type === 'data' && size === 0 ? bytes.length : offset + 8 + size + (size % 2)
    if (PLAYBACK_CHUNKS.has(type)) parts.push(bytes.subarray(offset, end))
    offset = end
  }
  const result = concatBytes(parts)
  result.set(encodeUint32(result.length - 8, true), 4)
  return result
}
