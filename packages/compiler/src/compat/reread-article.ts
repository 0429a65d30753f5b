import type { Article } from '../model/article.ts'
import type { CompileOptions } from '../model/compile-options.ts'
import type { ImageLookup } from '../model/image-lookup.ts'
import type { LayoutVersion } from '../model/layout-rules.ts'
import { isRemoteUrl } from '../model/remote-url.ts'
import { readArticle } from '../parse/read-article.ts'
import { adaptArticle } from '../transform/adaptation/adapt-article.ts'
import { normalizeArticle } from '../transform/normalize-article.ts'

function ignoreDownloads(findImage: ImageLookup): ImageLookup {
  return (url, source) => (isRemoteUrl(url) ? { problem: 'is remote' } : findImage(url, source))
}

/** Reads and normalizes an article as another version does. */
export function rereadArticle(
  source: string,
  options: CompileOptions,
  language: string,
  { rules, usesDownloads }: LayoutVersion,
): Article {
  const { file, findText, deckConfig, diagrams = new Map() } = options
  const findImage = usesDownloads ? options.findImage : options.findImage && ignoreDownloads(options.findImage)

  const parsed = readArticle(source, file, findText, deckConfig?.slides, rules)
  const normalized = normalizeArticle(parsed, { language, findImage, diagrams, rules })

  return adaptArticle(normalized, language, options).article
}
