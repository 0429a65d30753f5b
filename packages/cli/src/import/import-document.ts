import type { ArticleSource } from '../deck/read-source.ts'
import { basename } from 'node:path'
import { isEncodingError } from '#base/text'
import { getMessages } from '#client/messages'
import { ArticleError, decodeArticle } from '#compiler'
import { formatImportWarning, SizeLimitError, unpack } from '#formats/documents'
import { isPandocDocument } from '#formats/files'
import { cropImage } from './crop-image.ts'
import { convertWithPandoc } from './pandoc.ts'

interface ConvertedDocument {
  /** The Markdown. */
  article: Uint8Array
  warnings: string[]
  /** The images, by name. */
  embedded: Map<string, Uint8Array>
}

async function convert(path: string, bytes: Uint8Array, location: string) {
  try {
    return isPandocDocument(path)
      ? await convertWithPandoc({ path, bytes }, location)
      : { ...(await unpack({ path, bytes }, { cropImage })), messages: [] }
  } catch (error) {
    if (error instanceof ArticleError || isEncodingError(error)) throw error
    const [reason] = (error as Error).message.split('\n')
    const problem =
      error instanceof SizeLimitError
        ? `${reason}: split it`
        : `the file can't be read (${reason}): open it in the program that wrote it and save it again, without a password`
    throw Object.assign(new ArticleError(path, 1, problem), { cause: error })
  }
}

/**
 * Converts a document to Markdown of any length and images, in memory.
 * @param file its name in diagnostics
 * @param bytes its content
 * @param path where it is, to find the files that it includes
 * @throws {ArticleError} if it can't be read
 */
export async function convertDocument(file: string, bytes: Uint8Array, path: string): Promise<ConvertedDocument> {
  const {
    files: [article, ...images],
    warnings,
    messages,
  } = await convert(file, bytes, path)
  const notices = warnings.map(warning => formatImportWarning(warning, 'this file', getMessages('editor', 'en')))
  return {
    article: article?.bytes ?? new Uint8Array(),
    warnings: [...notices, ...messages],
    embedded: new Map(images.map(image => [basename(image.path), image.bytes])),
  }
}

/** Converts a document to one article. */
export async function importDocument(file: string, bytes: Uint8Array, path = file): Promise<ArticleSource> {
  const { article, warnings, embedded } = await convertDocument(file, bytes, path)
  const sourceWarnings = warnings.map(message => `${file}: ${message}`)
  return { source: decodeArticle(article, file), sourceWarnings, embedded }
}
