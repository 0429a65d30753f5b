import type { Article } from '../model/article.ts'
import type { RenderedDiagrams } from '../model/compile-options.ts'
import type { ImageLookup } from '../model/image-lookup.ts'

/** What the passes of `normalizeArticle` know besides the article. */
export interface NormalizeContext {
  language: string
  findImage?: ImageLookup
  diagrams: RenderedDiagrams
}

export type ArticleTransform = (article: Article, context: NormalizeContext) => Article

export function applyTransforms(
  article: Article,
  transforms: readonly ArticleTransform[],
  context: NormalizeContext,
): Article {
  return transforms.reduce((current, transform) => transform(current, context), article)
}
