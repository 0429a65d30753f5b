import { ArticleError } from '../model/diagnostics.ts'

export type TextEncoding = 'utf-8' | 'utf-16le' | 'utf-16be' | 'windows-1252'
export interface DecodedText {
  text: string
  encoding: TextEncoding
}

/** Bytes 0x80 to 0x9F. Some Node releases decode them as Latin-1 control characters, so `TextDecoder` is not used. */
const WINDOWS_1252 = '€\uFFFD‚ƒ„…†‡ˆ‰Š‹Œ\uFFFDŽ\uFFFD\uFFFD‘’“”•–—˜™š›œ\uFFFDžŸ'
/** Binary data, a stray UTF-16 mark, and Cyrillic, Greek, Polish or East Asian text, all read as Windows-1252. */
const RE_NOT_WESTERN = /[\0\uFFFD]|ÿþ|þÿ|[\xC0-\xFF]{4}|[a-z][³¹¿±¶¼][a-z]|(?:[‚ƒ].){3}/

function decodeWindows1252(bytes: Uint8Array): string | undefined {
  const nonAscii = new TextDecoder().decode(bytes).replaceAll(/\p{ASCII}+/gu, '')
  // A UTF-8 file with a few damaged bytes must not be reinterpreted.
  if (nonAscii.replaceAll('\uFFFD', '').length * 2 >= nonAscii.length) return undefined
  const text = Array.from(bytes, byte => WINDOWS_1252[byte - 0x80] ?? String.fromCharCode(byte)).join('')
  return RE_NOT_WESTERN.test(text) ? undefined : text
}

function readByteOrderMark([first, second, third]: Uint8Array): TextEncoding | undefined {
  if (first === 0xff && second === 0xfe) return 'utf-16le'
  if (first === 0xfe && second === 0xff) return 'utf-16be'
  return first === 0xef && second === 0xbb && third === 0xbf ? 'utf-8' : undefined
}

/**
 * Decodes a text file for the CLI and the web editor: UTF-8, UTF-16 with a byte order mark, or Windows-1252.
 * Windows-1252 is a guess, so callers should report it.
 * @throws {ArticleError} for any other encoding, with the line of the first invalid byte
 */
export function decodeText(bytes: Uint8Array, file: string): DecodedText {
  const declared = readByteOrderMark(bytes)
  const encoding = declared ?? 'utf-8'
  try {
    return { text: new TextDecoder(encoding, { fatal: true }).decode(bytes), encoding }
  } catch {
    const text = declared ? undefined : decodeWindows1252(bytes)
    if (text !== undefined) return { text, encoding: 'windows-1252' }
    const [valid = ''] = new TextDecoder(encoding).decode(bytes).split('\uFFFD', 1)
    throw new ArticleError(file, valid.split('\n').length, 'unsupported text encoding. Save the file as UTF-8')
  }
}

/** Decodes a file that an article includes. It is never written back, so invalid bytes can show as U+FFFD. */
export function decodeIncludedText(bytes: Uint8Array): string {
  try {
    return decodeText(bytes, '').text
  } catch {
    return new TextDecoder().decode(bytes)
  }
}
