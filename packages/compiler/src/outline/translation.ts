/** Outlines in another language than their article. */
import type { Article } from '../model/article.ts'
import type { CitedArticle } from './cited-article.ts'
import { toPlainText } from '../model/nodes.ts'
import { findNodes } from '../model/tree.ts'
import { listStems } from '../text/prose/words.ts'

/** Regional variants, such as `en` and `en-GB`, share their names and quotations. */
export function isSameLanguage(a: string, b: string): boolean {
  return a.split('-')[0] === b.split('-')[0]
}

/** An article whose language is unknown has the outline's, if it has most of the outline's words. */
export function resolveArticleLanguage(cited: CitedArticle, { tree }: Article, language: string): string {
  if (cited.isLanguageKnown || isSameLanguage(cited.language, language)) return cited.language

  const prose = findNodes(tree, 'text').map(node => toPlainText(node))
  const stems = [...listStems(prose.join(' ').replace(/\d/g, ' '))]
  const known = listStems(cited.blocks.map(({ text }) => text).join(' '))
  return stems.filter(stem => known.has(stem)).length > stems.length / 2 ? language : cited.language
}

/** Describes what the check of a translation leaves to its author. */
export function describeTranslation(language: string, articleLanguage: string, labels: string[]): string {
  const reason = `the slides are in "${language}" and the article is in "${articleLanguage}"`
  const list = labels.length > 0 ? `: ${[...new Set(labels)].join(', ')}` : ''
  return `${reason}, so compare names, quotations and numbers in words yourself${list}`
}
