import type { ArticleSource } from '../deck/project-config.ts'
import type { CompiledDeck } from '../deck/types.ts'

/** Returns the article that an outline cites, if it is published too. */
export function getPublishedSource({
  citedArticle,
  outline,
}: Pick<CompiledDeck, 'citedArticle' | 'outline'>): ArticleSource | undefined {
  return outline?.standalone ? undefined : citedArticle
}
