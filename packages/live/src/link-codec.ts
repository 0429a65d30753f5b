/** Deflate + base64url codec for URL fragments. */
import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate'
import { getDeflateDictionary } from './link-baselines.ts'

/** Podium never creates longer input, and it could inflate to a huge size. */
const MAX_ENCODED_LENGTH = 50_000

function toBase64Url(bytes: Uint8Array) {
  return btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(''))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '')
}

export function fromBase64Url(text: string): Uint8Array {
  if (text.length > MAX_ENCODED_LENGTH) throw new RangeError('The link is too long')
  return Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), char => char.charCodeAt(0))
}

/** A four-character checksum (24 bits of FNV-1a) that detects truncated or mistyped links. */
function computeChecksum(text: string): string {
  let hash = 0x811c9dc5
  for (const char of text) hash = Math.imul(hash ^ char.charCodeAt(0), 0x01000193) >>> 0
  return toBase64Url(Uint8Array.of(hash >>> 16, hash >>> 8, hash))
}

export async function compressLink(text: string): Promise<string> {
  const encoded = toBase64Url(
    deflateSync(strToU8(text), { level: 9, mem: 12, dictionary: await getDeflateDictionary() }),
  )
  return computeChecksum(encoded) + encoded
}

/** @throws Error if the input is damaged */
export async function decompressLink(text: string): Promise<string> {
  const encoded = text.slice(4)
  if (computeChecksum(encoded) !== text.slice(0, 4)) throw new RangeError('The link is incomplete')
  return strFromU8(inflateSync(fromBase64Url(encoded), { dictionary: await getDeflateDictionary() }))
}
