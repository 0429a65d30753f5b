import type { Nodes } from 'mdast'
import type { LinkTargets } from '../../model/deck.ts'
import type { PublicFilter } from '../../transform/public-content.ts'
import type { ArticleStructure } from '../sections/build-structure.ts'
import { findNodes } from '../../model/tree.ts'
import { toExternalUrl } from './resolve-links.ts'

/** Maps the anchors of an article's public sections to their passages in the reading view. */
export function mapAnchorsToPassages(
  { sections, coverAnchors }: Pick<ArticleStructure, 'sections' | 'coverAnchors'>,
  filterBlocks: PublicFilter,
): Map<string, string> {
  return new Map([
    ...coverAnchors.map(anchor => [anchor, 'top'] as const),
    ...sections
      .filter(({ blocks, hasChildren }) => hasChildren || blocks.length === 0 || filterBlocks(blocks).length > 0)
      .flatMap(({ id, anchors }) => [id, ...anchors].map(anchor => [anchor, id] as const)),
  ])
}

/** Adds each anchor's slide. Without one, a link opens the cover. */
export function mapLinkTargets(
  passages: ReadonlyMap<string, string>,
  findSlide: (passage: string) => string | undefined,
): LinkTargets {
  return new Map([...passages].map(([anchor, passage]) => [anchor, { slide: findSlide(passage) ?? '', passage }]))
}

/** Lists the links that lead neither to the web nor to an anchor of the article. */
export function listRelativeLinks(node: Nodes): string[] {
  const urls = findNodes(node, 'link').map(({ url }) => url)
  return urls.filter(url => /^[^#]/.test(url) && !toExternalUrl(url))
}
