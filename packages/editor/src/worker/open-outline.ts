import type { CitedArticle, Outline } from '#compiler/outline'
import type { InputFiles } from './input-files.ts'
import { ArticleError } from '#compiler'
import { readCitedArticle, readOutline } from '#compiler/outline'
import { isDocument } from '#formats/files'

interface OpenedArticle {
  cited: CitedArticle
  citedText: string
}

/** The article changes only with the input files, so it isn't read again on every keystroke. */
const citedByFiles = new WeakMap<InputFiles, OpenedArticle>()

function readCited({ source, sourceLine }: Outline, file: string, files: InputFiles, missing: string): OpenedArticle {
  const cached = citedByFiles.get(files)
  if (cached?.cited.file === source) return cached

  let cause = missing
  const onRefusal = (refusal: string) => (cause = `can't be read. ${refusal}`)
  const findText = files.createTextLookup()
  // A document was converted to Markdown when it was opened.
  const text = findText(isDocument(source) ? source.replace(/\.\w+$/, '.md') : source, { onRefusal })
  if (text === undefined) throw new ArticleError(file, sourceLine, `${source} ${cause}`, 'source-not-found')

  try {
    const cited = readCitedArticle(text, {
      file: source,
      isImported: isDocument(source),
      findText,
      findImage: files.createImageLookup({}, missing),
      findPrivateImage: files.createImageLookup({}, missing),
      findFont: files.createFontLookup({}, missing),
    })
    const opened = { cited, citedText: text }
    if (!files.hasPendingCrops) citedByFiles.set(files, opened)
    return opened
  } catch (error) {
    if (!(error instanceof ArticleError)) throw error
    throw new ArticleError(file, sourceLine, `${source}:${error.line}: ${error.message}`, error.code)
  }
}

/**
 * Reads an outline, and its article from the input files.
 * @param text the open file
 * @param file its name
 * @param files the input files
 * @param missing the message for a missing file
 * @returns undefined if the file is an article
 * @throws {ArticleError} if the article is missing or invalid
 */
export function openOutline(
  text: string,
  file: string,
  files: InputFiles,
  missing: string,
): (OpenedArticle & { outline: Outline }) | undefined {
  const outline = readOutline(text, file)
  return outline && { outline, ...readCited(outline, file, files, missing) }
}
