/** `slide: captions for ID` ties a list to the picture that it was written for. */
import type { List, RootContent } from 'mdast'
import type { Article } from '../model/article.ts'
import type { DeckEntry } from '../model/deck-config.ts'
import { isCaptionList } from '../model/blocks.ts'
import { listCaptionIds } from '../model/caption-ids.ts'
import { getHeadingId } from '../model/headings.ts'
import { getStartLine } from '../model/nodes.ts'

export interface CaptionTarget {
  sectionId: string
  captionId: string
  list: List
}

export function listCaptionTargets({ tree }: Article): CaptionTarget[] {
  return tree.children.flatMap((block, index) => {
    if (block.type !== 'list' || !block.data?.captionsFor) return []

    const heading = tree.children.slice(0, index).findLast(node => node.type === 'heading')
    return heading ? [{ sectionId: getHeadingId(heading), captionId: block.data.captionsFor, list: block }] : []
  })
}

function hasOtherPicture({ sectionId, captionId }: CaptionTarget, deckConfig: DeckEntry | undefined): boolean {
  const ids = listCaptionIds(deckConfig?.slides?.[sectionId] ?? {})
  return ids.length > 0 && !ids.includes(captionId)
}

/** Removes each list whose section shows another picture, because it would caption the wrong steps. */
export function removeMismatchedCaptions(article: Article, deckConfig: DeckEntry | undefined): Article {
  const mismatched = listCaptionTargets(article).filter(target => hasOtherPicture(target, deckConfig))
  const lists = new Set<RootContent>(mismatched.map(({ list }) => list).filter(isCaptionList))
  if (lists.size === 0) return article

  for (const { captionId, list } of mismatched.filter(({ list }) => lists.has(list))) {
    const message = `the captions for ${captionId} are left out, because this slide shows another picture. Check the ID, and the slide's component in deck.config.ts`
    article.report.notify(getStartLine(list, article), message, 'directive-not-applied')
  }

  const children = article.tree.children.filter(block => !lists.has(block))
  return { ...article, tree: { ...article.tree, children } }
}
