import type { RootContent } from 'mdast'
import type { Article } from '../model/article.ts'

/**
 * In release 79d6fb1c, a quiz with a tick but no written answer was a paragraph and a list, which could share a slide with
 * the text around them. Removes the headings that `expandQuizzes` adds for such a quiz.
 */
export function restoreChecklists(article: Article): Article {
  const isChecklist = (block: RootContent | undefined) => block?.type === 'list' && block.data?.isChecklist

  const children = article.tree.children.flatMap((block, index, blocks): RootContent[] => {
    if (block.type !== 'heading') return [block]

    const next = blocks[index + 1]
    if (isChecklist(next)) return [{ type: 'paragraph', children: block.children, position: block.position }]

    const isRepeated = block.position?.start.offset === next?.position?.start.offset
    return isRepeated && isChecklist(blocks[index - 1]) ? [] : [block]
  })

  return { ...article, tree: { ...article.tree, children } }
}
