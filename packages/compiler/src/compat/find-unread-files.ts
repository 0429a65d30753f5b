/**
 * 0.9.0 didn't read some files, such as a `.mov` or the one that a fence names, so its bundle can't tell whether they are
 * on a hidden slide. They are hidden if any other part of their section is.
 */
import type { Article } from '../model/article.ts'
import type { HiddenParts } from '../model/hidden-parts.ts'
import type { Leaf } from './leaves.ts'
import { listLineIds } from './leaves.ts'

function groupBySection(leaves: Leaf[]): Leaf[][] {
  const sections: Leaf[][] = [[]]
  for (const leaf of leaves) {
    if (leaf.block.type === 'heading') sections.push([])
    sections.at(-1)!.push(leaf)
  }
  return sections
}

export function findUnreadFiles(leaves: Leaf[], article: Article, parts: HiddenParts): Leaf[] {
  const readUrls = new Set(parts.mediaUrls)
  const hiddenLines = new Set([...parts.deck.content, ...parts.headingsWithoutSlide])
  const directives = article.slideDirectives.filter(({ hide }) => hide)

  // Without a lookup, no medium is published.
  const isUnread = ({ node: { data } }: Leaf) =>
    data?.isNewlyRead || (parts.mediaUrls && data?.mediaUrls?.some(url => !readUrls.has(url)))
  const hasHiddenPart = (section: Leaf[]) =>
    section.some(leaf => listLineIds(article, leaf).some(line => hiddenLines.has(line))) ||
    directives.some(({ line }) => section[0]!.first <= line && section.some(({ last }) => line <= last))

  return groupBySection(leaves)
    .filter(section => section.some(isUnread) && hasHiddenPart(section))
    .flatMap(section => section.filter(isUnread))
}
