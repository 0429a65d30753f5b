import type { Outline } from '#compiler/outline'
import type { LoadedBase } from './base-article.ts'
import type { LoadedArticle } from './cited-article.ts'
import type { ArticleSource } from './project-config.ts'
import { readOutline } from '#compiler/outline'
import { loadBaseArticle } from './base-article.ts'
import { loadCitedArticle, resolveCitedArticle } from './cited-article.ts'
import { readSource } from './read-source.ts'

/** An article or an outline, with the article that it extends or cites. */
export interface DeckSources extends ArticleSource {
  /** The Markdown to compile. */
  source: string
  /** Warnings about its encoding or its import. */
  sourceWarnings: string[]
  /** The images inside an imported document, by name. */
  embedded?: Map<string, Uint8Array>
  outline?: Outline
  extended?: LoadedBase
  citedArticle?: ArticleSource
  /** The content of `citedArticle`. */
  cited?: LoadedArticle
}

export async function loadDeckSources(
  { article, path, config }: ArticleSource,
  language?: string,
): Promise<DeckSources> {
  const { source: text, sourceWarnings, embedded } = await readSource(path, article)
  const outline = readOutline(text, article)
  const source = outline?.markdown ?? text
  const extended = outline ? undefined : await loadBaseArticle(source, { article, config }, language)
  const citedArticle = outline && (await resolveCitedArticle(outline, { article, path }))
  const cited = citedArticle && (await loadCitedArticle(citedArticle, { language }))
  return {
    article,
    path,
    config: extended?.config ?? config,
    source,
    sourceWarnings,
    embedded,
    outline,
    extended,
    citedArticle,
    cited,
  }
}
