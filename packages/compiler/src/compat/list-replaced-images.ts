import type { Image, RootContent } from 'mdast'
import type { Article } from '../model/article.ts'
import type { ImageLookup } from '../model/image-lookup.ts'
import type { PublicFilter } from '../transform/public-content.ts'
import { createReporter } from '../model/diagnostics.ts'
import { CURRENT_RULES } from '../model/layout-rules.ts'
import { getStartLine } from '../model/nodes.ts'
import { findNodes } from '../model/tree.ts'
import { normalizeArticle } from '../transform/normalize-article.ts'

export interface ReplacedImage {
  image: Image
  /** The first line of its block. */
  line: number
}

interface ReplacedImageOptions {
  language: string
  findImage: ImageLookup
  filterBlocks: PublicFilter['filterBlocks']
}

/**
 * Lists the public images that only 0.8.0 showed: dark variants, and local matches of images that are now downloaded.
 * Its prompt offered them, so outlines use them.
 * @param original the article before normalization
 * @param blocks its normalized blocks
 */
export function listReplacedImages(
  original: Article,
  blocks: RootContent[],
  { language, findImage, filterBlocks }: ReplacedImageOptions,
): ReplacedImage[] {
  const rules = { ...CURRENT_RULES, usesV09Layout: false }
  const report = createReporter(original.file)
  const released = normalizeArticle({ ...original, report }, { language, findImage, diagrams: new Map(), rules })
  const shown = new Set(blocks.flatMap(block => findNodes(block, 'image')).map(({ url }) => url))

  return filterBlocks(released.tree.children).flatMap(block =>
    findNodes(block, 'image')
      .filter(({ url }) => !shown.has(url))
      .map(image => ({ image, line: getStartLine(block, released) })),
  )
}
