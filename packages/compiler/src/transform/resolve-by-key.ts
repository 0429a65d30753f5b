import type { Article } from '../model/article.ts'
import { isNotesOnly } from '../model/blocks.ts'
import { toPlainText } from '../model/nodes.ts'
import { startsLikeByline } from '../text/prose/names.ts'

const OPENING_PARAGRAPHS = 3

function hasByline({ tree }: Article): boolean {
  return tree.children
    .filter(block => block.type === 'paragraph' && !isNotesOnly(block))
    .slice(0, OPENING_PARAGRAPHS)
    .some(block => startsLikeByline(toPlainText(block)))
}

/** Makes authors of the names in `by:`. If the article has other authors, they may be its reviewers, and stay private. */
export function resolveByKey(article: Article): Article {
  const { by, ...meta } = article.meta
  if (!by) return article
  if (meta.authors.length === 0 && !hasByline(article)) return { ...article, meta: { ...meta, authors: by.names } }

  const message =
    'front matter: by is left out: the article has a byline or an author. To publish it, rename it to author'
  article.report.notify(by.line, message, 'frontmatter-value')
  return { ...article, meta }
}
