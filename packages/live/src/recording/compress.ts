/** Deflate + base64 codec that embeds a recording in a slide, so that the deck needs no extra file. */
import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate'

/** Size limit for an embedded recording, uncompressed. */
const MAX_RECORDING_BYTES = 2_000_000

export function compressRecording(text: string): string {
  return btoa(Array.from(deflateSync(strToU8(text), { level: 9, mem: 12 }), byte => String.fromCharCode(byte)).join(''))
}

/** @throws Error if the input is damaged */
export function decompressRecording(base64: string): string {
  const bytes = Uint8Array.from(atob(base64), char => char.charCodeAt(0))
  // Longer output is truncated, and the parser then drops the incomplete last line.
  return strFromU8(inflateSync(bytes, { out: new Uint8Array(MAX_RECORDING_BYTES) }))
}
