import type { Article } from '../article/article.ts'
import type { CompileOptions } from '../compile-options.ts'
import type { ImageLookup } from '../images/image-lookup.ts'
import type { LayoutVersion } from './layout-rules.ts'
import { adaptArticle } from '../adaptation/adapt-article.ts'
import { normalizeArticle } from '../article/normalize-article.ts'
import { readArticle } from '../article/read-article.ts'
import { isRemoteUrl } from '../images/remote-url.ts'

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
