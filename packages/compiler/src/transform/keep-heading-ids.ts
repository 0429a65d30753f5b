/** Releases read the placeholder in `## cp <source>` as HTML. URLs, links and deck configs rely on the ID, `cp`. */
import type { Heading, Root, RootContent } from 'mdast'
import type { Article } from '../model/article.ts'
import type { NormalizeContext } from './article-transform.ts'
import { createReporter } from '../model/diagnostics.ts'
import { getSlugText } from '../model/headings.ts'
import { ALLOWED_ELEMENTS } from '../text/html-elements.ts'
import { applyTransforms } from './article-transform.ts'
import { CONTENT_TRANSFORMS } from './content-transforms.ts'
import { RE_TAG } from './html/sanitize-html.ts'

/** Removes the placeholders that releases lost. */
export function removePlaceholders(text: string): string {
  return text.replace(RE_TAG, (tag, name: string) => (ALLOWED_ELEMENTS.has(name.toLowerCase()) ? '' : tag))
}

function listHeadings({ children }: Root): Heading[] {
  return children.filter(block => block.type === 'heading')
}

function unescapeHeading(block: RootContent): RootContent {
  return block.type === 'heading' && block.data?.unescaped ? { ...block, children: block.data.unescaped } : block
}

/** Gives each marked heading its released ID. */
export function keepHeadingIds(article: Article, context: NormalizeContext): Article {
  const { tree, file } = article
  if (!tree.children.some(({ data }) => data?.unescaped)) return article

  const releasedTree = { ...tree, children: tree.children.map(unescapeHeading) }
  const unescapedArticle = { ...article, tree: releasedTree, report: createReporter(file) }
  const released = applyTransforms(unescapedArticle, CONTENT_TRANSFORMS, context)
  const texts = new Map(listHeadings(released.tree).map(heading => [heading.data?.unescaped, getSlugText(heading)]))

  const children = tree.children.map((block): RootContent => {
    if (block.type !== 'heading' || !block.data?.unescaped) return block

    const { unescaped, ...data } = block.data
    return { ...block, data: { ...data, slugText: texts.get(unescaped) } }
  })
  return { ...article, tree: { ...tree, children } }
}
