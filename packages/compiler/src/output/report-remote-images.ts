import type { Nodes, RootContent } from 'mdast'
import type { Article } from '../model/article.ts'
import type { ImageLookup, RemoteImage } from '../model/image-lookup.ts'
import { CONTINUE, SKIP, visit } from 'unist-util-visit'
import { locateLine } from '../model/article.ts'
import { getStartLine } from '../model/nodes.ts'
import { isRemoteUrl, normalizeRemoteUrl } from '../model/remote-url.ts'
import { hasNode } from '../model/tree.ts'
import { truncateUrl } from '../transform/images/resolve-images.ts'
import { createPublicFilter, listAnswers } from '../transform/public-content.ts'

function findPlaceholders(block: RootContent): { node: Nodes; url: string }[] {
  if (!hasNode(block, ({ data }) => data?.remoteImages !== undefined)) return []

  const placeholders: { node: Nodes; url: string }[] = []
  visit(block, node => {
    if (!node.data?.remoteImages) return CONTINUE
    placeholders.push(...node.data.remoteImages.map(url => ({ node, url })))
    return SKIP
  })
  return placeholders
}

function listBlocksBelow(heading: RootContent, blocks: RootContent[]): RootContent[] {
  if (heading.type !== 'heading') return []
  const rest = blocks.slice(blocks.indexOf(heading) + 1)
  const end = rest.findIndex(block => block.type === 'heading' && block.depth <= heading.depth)
  return end < 0 ? rest : rest.slice(0, end)
}

function reportImage(article: Article, node: Nodes, url: string): RemoteImage {
  const line = getStartLine(node, article)
  const fix = 'run with --download-images, or save it beside the article'
  article.report.warn(line, `remote image ${truncateUrl(url)} becomes a link: ${fix}`, 'remote-image')
  return { url, ...locateLine(article, line) }
}

/** Reports the public remote images that have no copy, and returns them. */
export function reportRemoteImages(article: Article): RemoteImage[] {
  const filterBlocks = createPublicFilter(article)
  const { children } = article.tree
  // The filter keeps the heading of a section whose text is all private, but no output shows it.
  const blocks = children.filter(block => {
    const content = findPlaceholders(block).length > 0 ? listBlocksBelow(block, children) : []
    return content.length === 0 || filterBlocks(content).length > 0
  })

  return [...filterBlocks(blocks), ...listAnswers(article)]
    .flatMap(findPlaceholders)
    .map(({ node, url }) => reportImage(article, node, url))
}

/** Wraps the lookup of the cover's image and the logo, to collect those that are remote and have no copy. */
export function trackFrontMatterImages(
  { file, meta }: Article,
  findImage?: ImageLookup,
): { find?: ImageLookup; missing: RemoteImage[] } {
  const missing: RemoteImage[] = []
  if (!findImage) return { missing }

  const logo = meta.look?.logo
  const find: ImageLookup = url => {
    const found = findImage(url)
    const line = url === logo?.address ? logo.line : 1
    if ('problem' in found && isRemoteUrl(url)) missing.push({ url: normalizeRemoteUrl(url), file, line })
    return found
  }
  return { find, missing }
}
