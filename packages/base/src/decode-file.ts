import { readFileSync } from 'node:fs'
import { ArticleError, decodeText, formatDiagnostic } from '#compiler/utils'
import { getErrorCode, UserError } from './errors.ts'
import { toDisplayPath } from './paths.ts'

const ERROR_CODE = 'ERR_INVALID_ENCODING'

export const isEncodingError = (error: unknown): boolean => getErrorCode(error) === ERROR_CODE

/** @throws UserError for invalid bytes, because callers take the line of an `ArticleError` for their article's */
export function decodeFile(bytes: Uint8Array, path: string, encoding?: string): string {
  try {
    return decodeText(bytes, toDisplayPath(path), encoding)
  } catch (error) {
    if (!(error instanceof ArticleError)) throw error
    throw Object.assign(new UserError(formatDiagnostic(error)), { code: ERROR_CODE })
  }
}

/** Reads a file that Vite or Slidev may read too. They don't know UTF-16. */
export function readUtf8File(path: string): string {
  return decodeFile(readFileSync(path), path, 'utf-8')
}
