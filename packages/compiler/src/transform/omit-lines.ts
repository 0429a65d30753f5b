import type { RootContent } from 'mdast'
import type { Article } from '../model/article.ts'
import type { OmittedLines } from '../model/compile-options.ts'
import { getHeadingId } from '../model/headings.ts'
import { getStartLine } from '../model/nodes.ts'

/** Takes a normalized article. Removing lines any earlier could remove a marker that hides other text. */
export function omitLines(article: Article, ranges: readonly OmittedLines[] = []): Article {
  if (ranges.length === 0) return article

  const isOmitted = (line: number) => ranges.some(({ first, last }) => first <= line && line <= last)

  function filterBlocks(blocks: RootContent[]): RootContent[] {
    let isAfterOmitted = false
    return blocks.filter(block => {
      const isInRange = block.position !== undefined && isOmitted(getStartLine(block, article))
      // A footnote or a generated block belongs to the block before it.
      if (block.position && !block.data?.footnote) isAfterOmitted = isInRange
      return !isInRange && !isAfterOmitted
    })
  }

  const omittedIds = article.tree.children.flatMap(block =>
    block.type === 'heading' && isOmitted(getStartLine(block, article)) ? getHeadingId(block) : [],
  )
  return {
    ...article,
    hiddenIds: new Set([...article.hiddenIds, ...omittedIds]),
    tree: { ...article.tree, children: filterBlocks(article.tree.children) },
    directives: article.directives.filter(({ line }) => !isOmitted(line)),
    slideDirectives: article.slideDirectives.filter(({ line }) => !isOmitted(line)),
    speakerNotes: filterBlocks(article.speakerNotes),
  }
}
