import { ArticleError } from '../model/diagnostics.ts'

export const ENCODING_PROBLEM = 'unsupported text encoding. Save the file as UTF-8'

/** Text is UTF-8, unless it starts with a byte order mark for UTF-16, which PowerShell's `>` writes. */
export function getEncoding([first, second]: Uint8Array): string {
  if (first === 0xff && second === 0xfe) return 'utf-16le'
  return first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8'
}

/** Turns invalid bytes into U+FFFD. Use it only to search a file, never for text that is shown or saved. */
export function decodeForSearch(bytes: Uint8Array, encoding = getEncoding(bytes)): string {
  return new TextDecoder(encoding).decode(bytes)
}

/**
 * Decodes a user's text file, without its byte order mark.
 * @throws {ArticleError} with the line of the first invalid byte
 */
export function decodeText(bytes: Uint8Array, file: string, encoding = getEncoding(bytes)): string {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes)
  } catch {
    const [valid = ''] = decodeForSearch(bytes, encoding).split('\uFFFD', 1)
    throw new ArticleError(file, valid.split('\n').length, ENCODING_PROBLEM)
  }
}
