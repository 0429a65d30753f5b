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

/** Publishes `possibleAuthors`. If the article has other authors, these may be its reviewers, and stay private. */
export function resolvePossibleAuthors(article: Article): Article {
  const { possibleAuthors, ...meta } = article.meta
  if (!possibleAuthors) return article

  const { names, key, line } = possibleAuthors
  if (meta.authors.length === 0 && !hasByline(article)) return { ...article, meta: { ...meta, authors: names } }

  const problem = `front matter: ${key} is left out: the article has a byline or an author`
  article.report.notify(line, `${problem}. To publish it, write author instead`, 'frontmatter-value')
  return { ...article, meta }
}
