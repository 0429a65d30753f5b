/** Text as letters that an address takes as they are, and back. */
import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate'
import { dictionary } from './beginnings.ts'

/** Letters of a text to be unpacked: a longer one isn't ours, and could become very large. */
const most = 50_000

function toLetters(bytes: Uint8Array) {
  return btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(''))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '')
}

function fromLetters(text: string): Uint8Array {
  if (text.length > most)
    throw new RangeError('This is too long for a link')
  return Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), letter => letter.charCodeAt(0))
}

/** Four signs by which a text that was cut or mistyped is known (FNV-1a, 24 bits). */
function checkOf(text: string): string {
  let hash = 0x811C9DC5
  for (const letter of text)
    hash = Math.imul(hash ^ letter.charCodeAt(0), 0x01000193) >>> 0
  return toLetters(Uint8Array.of(hash >>> 16, hash >>> 8, hash))
}

/** The first format: of the browsers' own packing. @throws Error for what isn't whole */
export async function unpackFirst(text: string): Promise<string> {
  return strFromU8(inflateSync(fromLetters(text)))
}

export async function pack(text: string): Promise<string> {
  const letters = toLetters(deflateSync(strToU8(text), { level: 9, mem: 12, dictionary: await dictionary() }))
  return checkOf(letters) + letters
}

/** @throws Error for what isn't whole */
export async function unpack(text: string): Promise<string> {
  const letters = text.slice(4)
  if (checkOf(letters) !== text.slice(0, 4))
    throw new RangeError('This isn’t a whole link')
  return strFromU8(inflateSync(fromLetters(letters), { dictionary: await dictionary() }))
}
