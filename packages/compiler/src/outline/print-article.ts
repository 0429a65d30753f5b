import type { CitedArticle } from './cited-article.ts'
import { TITLE_DEPTH } from './cited-article.ts'
import { printMarkdown } from './print-markdown.ts'

/** Prints the article's public text for a prompt. */
export function printArticle({ title, meta, blocks, imagePaths }: CitedArticle): string {
  const body = blocks.flatMap(({ node, depth }) => {
    const text = printMarkdown(node, { imagePaths, keepsAllLinks: true, keepsTitles: true })
    if (depth === undefined) return text || []
    return depth === TITLE_DEPTH ? [] : `${'#'.repeat(depth)} ${text}`
  })
  const byline = [
    `Title: ${title}`,
    meta.description && `Summary: ${meta.description}`,
    meta.authors.length > 0 && `By: ${meta.authors.join(', ')}`,
  ]
  return [byline.filter(Boolean).join('\n'), ...body].join('\n\n').replace(/<(?=\/?article>)/gi, '&lt;')
}
