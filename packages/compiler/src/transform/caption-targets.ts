/** `slide: captions for ID` ties a list to the picture that it was written for. */
import type { List, RootContent } from 'mdast'
import type { Article } from '../model/article.ts'
import type { DeckEntry } from '../model/deck-config.ts'
import { locateLine } from '../model/article.ts'
import { isCaptionList } from '../model/blocks.ts'
import { listCaptionIds } from '../model/caption-ids.ts'
import { getHeadingId } from '../model/headings.ts'
import { getStartLine, withData } from '../model/nodes.ts'

/** Groups the caption lists by their section's ID. */
function groupCaptionLists({ tree }: Article): Map<string, List[]> {
  const groups = new Map<string, List[]>()
  let sectionId: string | undefined

  for (const block of tree.children) {
    if (block.type === 'heading') sectionId = getHeadingId(block)
    if (sectionId !== undefined && isCaptionList(block))
      groups.set(sectionId, [...(groups.get(sectionId) ?? []), block])
  }
  return groups
}

function isForOtherPicture({ data }: List, pictureIds: string[]): boolean {
  return data?.captionsFor !== undefined && pictureIds.length > 0 && !pictureIds.includes(data.captionsFor)
}

/** Whether a list is from the article that `extends:` names, which its user can't edit. */
function isInherited(list: List, article: Article): boolean {
  return locateLine(article, getStartLine(list, article)).file !== article.file
}

/**
 * Finds the lists that were written for another picture than their slide's. The author's captions stay, with a warning,
 * unless the section has a list for today's picture too.
 */
export function resolveCaptionTargets(article: Article, deckConfig: DeckEntry | undefined): Article {
  const { report, tree } = article
  const replacements = new Map<RootContent, List[]>()

  for (const [sectionId, lists] of groupCaptionLists(article)) {
    const pictureIds = listCaptionIds(deckConfig?.slides?.[sectionId] ?? {})
    const mismatched = lists.filter(list => isForOtherPicture(list, pictureIds))
    const kept = mismatched.length === lists.length ? lists.find(list => !isInherited(list, article)) : undefined

    for (const list of mismatched) {
      const line = getStartLine(list, article)
      const writtenFor = list.data!.captionsFor
      if (list === kept) {
        const problem = `the picture of slide ${sectionId} has changed: these captions are for ${writtenFor}`
        report.warn(line, `${problem}. Check them, then write captions for ${pictureIds[0]}`, 'picture-changed')
        replacements.set(list, [withData(list, { hasOtherPicture: true })])
      } else {
        const problem = `the captions for ${writtenFor} are left out, because this slide shows another picture`
        report.notify(
          line,
          `${problem}. Check the ID, and the slide's component in deck.config.ts`,
          'directive-not-applied',
        )
        replacements.set(list, [])
      }
    }
  }
  if (replacements.size === 0) return article

  const children = tree.children.flatMap((block): RootContent[] => replacements.get(block) ?? [block])
  return { ...article, tree: { ...tree, children } }
}
