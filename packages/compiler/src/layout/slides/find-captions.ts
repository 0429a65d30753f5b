import type { List, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { Illustration } from '../../model/illustration-types.ts'
import { isCaptionList } from '../../model/blocks.ts'
import { getStartLine } from '../../model/nodes.ts'

/** Returns the list that captions a slide's illustration. Warns about one that can't, or that has the wrong length. */
export function findCaptionList(
  blocks: RootContent[],
  illustration: Illustration | undefined,
  article: Pick<Article, 'bodyLine' | 'report'>,
): List | undefined {
  const lists = blocks.filter(isCaptionList)
  const counts = illustration?.captionCounts
  const used = counts && lists.shift()
  for (const list of lists) {
    const reason = used
      ? 'this slide already has captions. Merge the lists'
      : 'only a drawing right above, or a component or a diagram with "%% captions" in deck.config.ts, shows them. Remove the directive'
    article.report.warn(
      getStartLine(list, article),
      `slide: captions has no effect: ${reason}`,
      'directive-not-applied',
    )
  }
  if (used) checkCaptionCount(used, counts, article)
  return used
}

/** Warns unless the list has one of the valid lengths, if there are any. */
export function checkCaptionCount(list: List, counts: number[], article: Pick<Article, 'bodyLine' | 'report'>): void {
  const { length } = list.children
  if (counts.length === 0 || counts.includes(length)) return

  const fix = length < counts[0]! ? 'Add' : 'Remove'
  const message = `this slide needs ${counts[0]} caption${counts[0] === 1 ? '' : 's'}, but the list has ${length}. ${fix} an item`
  article.report.warn(getStartLine(list, article), message, 'caption-count')
}
