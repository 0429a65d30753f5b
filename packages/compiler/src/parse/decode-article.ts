import { ArticleError } from '../model/diagnostics.ts'
import { decodeText, getEncoding } from './decode-text.ts'
import { extractEmbeddedImages } from './embedded-images.ts'

/** Size limit for the text, without embedded images: parsing slows down beyond it. */
export const MAX_ARTICLE_BYTES = 1_000_000
/** Size limit with embedded images. */
const MAX_FILE_BYTES = 50_000_000

/** Word documents are ZIP files too. */
const ZIP_SIGNATURE = [...'PK\u0003\u0004'].map(char => char.charCodeAt(0))
const ZIP_ERROR_MESSAGE = 'this is a ZIP archive: unpack it, or rename it to .docx if it is a Word document'

/**
 * Decodes an article's bytes.
 * @throws {ArticleError} when there are too many, or when `decodeText` doesn't support their encoding.
 */
export function decodeArticle(bytes: Uint8Array, file: string): string {
  if (ZIP_SIGNATURE.every((byte, at) => bytes[at] === byte)) throw new ArticleError(file, 1, ZIP_ERROR_MESSAGE)
  if (bytes.length > MAX_FILE_BYTES) {
    const fix = 'split it, or save its images as files'
    throw new ArticleError(file, 1, `the article has ${bytes.length} bytes, more than ${MAX_FILE_BYTES}: ${fix}`)
  }

  const text = decodeText(bytes, file)
  const urls = bytes.length > MAX_ARTICLE_BYTES ? extractEmbeddedImages(text).urls : []
  const size = bytes.length - urls.reduce((sum, url) => sum + url.length, 0) * (getEncoding(bytes) === 'utf-8' ? 1 : 2)
  if (size > MAX_ARTICLE_BYTES) {
    const fix = 'split it into several articles'
    throw new ArticleError(file, 1, `the article has ${size} bytes, more than ${MAX_ARTICLE_BYTES}: ${fix}`)
  }

  return text
}
