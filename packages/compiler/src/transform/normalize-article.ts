import type { Article } from '../model/article.ts'
import type { ArticleTransform, NormalizeContext } from './article-transform.ts'
import { applyTransforms } from './article-transform.ts'
import { resolveCitations } from './citations/resolve-citations.ts'
import { CONTENT_TRANSFORMS } from './content-transforms.ts'
import { convertNotesToDirectives } from './directives/add-directives.ts'
import { extractDirectives } from './directives/extract-directives.ts'
import { resolveSentinels } from './directives/resolve-sentinels.ts'
import { keepExcessCells } from './keep-excess-cells.ts'
import { numberFigures } from './number-figures.ts'
import { resolvePossibleAuthors } from './resolve-possible-authors.ts'
import { resolveSpeakerNotes } from './resolve-speaker-notes.ts'
import { skipTableOfContents } from './skip-table-of-contents.ts'
import { titleLessonDivs } from './title-lesson-divs.ts'

/** The passes from a parsed article to a normalized one, in order. */
export const ARTICLE_TRANSFORMS: readonly ArticleTransform[] = [
  // First, so that no other pass reads a hidden section.
  extractDirectives,
  keepExcessCells,
  resolveCitations,
  numberFigures,
  ...CONTENT_TRANSFORMS,
  titleLessonDivs,
  resolveSpeakerNotes,
  // The offsets of key sentences are valid only once the text is final.
  resolveSentinels,
  resolvePossibleAuthors,
  skipTableOfContents,
  convertNotesToDirectives,
]

/** Prepares an article for slides and the reading view. */
export function normalizeArticle(article: Article, context: NormalizeContext): Article {
  return applyTransforms(article, ARTICLE_TRANSFORMS, context)
}
