import type { RootContent } from 'mdast'
import type { Article } from '../article.ts'
import { keptOff } from './parts.ts'

/**
 * Marks the blocks that `slide: skip` keeps to the presenter, before anything is made of them: no quiz, no task,
 * no drawing, and no picture that would lie in the site.
 */
export function withPrivate(article: Article): Article {
  if (!article.marks.some(({ skip }) => skip))
    return article
  let heading = -1
  const children = article.tree.children.map((block) => {
    if (block.type === 'heading') {
      heading = block.position?.start.offset ?? heading
      return block
    }
    const mark = keptOff(block, article.marks)
    const isPrivate = mark?.skip === true && mark.offset > heading
    return isPrivate ? { ...block, data: { ...block.data, skipped: true, private: true } } as RootContent : block
  })
  return { ...article, tree: { ...article.tree, children } }
}
