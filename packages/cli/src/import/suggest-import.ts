/** Tells how to use a file or URL that isn't an article. Every command loads this, so it must import no reader. */
import { ArticleError } from '#compiler/utils'
import { needsImport } from '#formats/files'
import { quoteArgument } from '../format-shell-command.ts'

export function formatImportAdvice(source: string): string {
  return `Convert it to Markdown first, with: podium import ${quoteArgument(source)}`
}

/** The format in which to save a file that no reader takes. */
export function suggestFormat(path: string): string | undefined {
  if (/\.(?:ppt|pps|odp|key)$/i.test(path)) return '.pptx'
  return /\.(?:doc|pages)$/i.test(path) ? '.docx' : undefined
}

/** Returns undefined if the file may be an article. */
export function suggestImport(path: string): string | undefined {
  if (needsImport(path)) return formatImportAdvice(path)

  const format = suggestFormat(path)
  return format && `Save it as ${format}, and convert that with "podium import"`
}

/** @throws {ArticleError} if only `podium import` can read the file */
export function assertCanBeArticle(file: string): void {
  const advice = suggestImport(file)
  if (advice) throw new ArticleError(file, 1, `this file is not an article. ${advice}`)
}
