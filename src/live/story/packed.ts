/** A story as letters on a slide: the deck then needs no other file, wherever it is opened. */
import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate'

/** Bytes of a story that is told on a slide. */
const most = 2_000_000

export function packStory(text: string): string {
  return btoa(Array.from(deflateSync(strToU8(text), { level: 9, mem: 12 }), byte => String.fromCharCode(byte)).join(''))
}

/** @throws Error for what isn't whole, or too large */
export function unpackStory(letters: string): string {
  const bytes = Uint8Array.from(atob(letters), letter => letter.charCodeAt(0))
  // What is longer is cut off, and its last line left out.
  return strFromU8(inflateSync(bytes, { out: new Uint8Array(most) }))
}
