import type { RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { Slide } from '../../model/slide.ts'
import { isNotesOnly } from '../../model/blocks.ts'
import { getLineRange, withData } from '../../model/nodes.ts'
import { overlaps } from '../../model/slide.ts'

/** Ends a slide wherever hidden text starts or ends, so that hiding it takes no other text along. */
export function breakAtHiddenText(
  blocks: RootContent[],
  extents: Slide['source'][],
  article: Pick<Article, 'bodyLine'>,
): RootContent[] {
  let wasHidden = false
  return blocks.map(block => {
    if (!block.position || isNotesOnly(block)) return block
    const lines = getLineRange(block, article)
    if (extents.some(extent => overlaps(extent, lines)) === wasHidden) return block
    wasHidden = !wasHidden
    return withData(block, { follows: 'break' })
  })
}
