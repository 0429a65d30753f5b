import type { Article } from '../../model/article.ts'
import type { PositionedDirective } from '../../model/directive.ts'

/** Adds generated directives to those of the author, in source order. */
export function addDirectives(article: Article, added: PositionedDirective[]): Article {
  return { ...article, directives: [...article.directives, ...added].sort((a, b) => a.offset - b.offset) }
}
