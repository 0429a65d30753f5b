import type { Image, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { ImageLookup } from '../../model/image-lookup.ts'
import { createReporter } from '../../model/diagnostics.ts'
import { getStartLine } from '../../model/nodes.ts'
import { findNodes } from '../../model/tree.ts'
import { applyTransforms } from '../../transform/article-transform.ts'
import { removeDarkVariants } from '../../transform/images/dark-variants.ts'
import { ARTICLE_TRANSFORMS } from '../../transform/normalize-article.ts'
import { listPublicBlocks } from '../../transform/public-content.ts'

export interface ReplacedImage {
  image: Image
  /** The first line of its block. */
  line: number
}

interface ReplacedImageOptions {
  language: string
  findImage: ImageLookup
}

/** Repeats each image in a paragraph of its own, where no pass takes it for a variant or a badge of its neighbour. */
function repeatImages(article: Article): Article {
  const children = article.tree.children.flatMap((block): RootContent[] => [
    block,
    ...findNodes(block, 'image').map((image): RootContent => ({
      type: 'paragraph',
      children: [{ ...image }],
      position: image.position ?? block.position,
      data: block.data,
    })),
  ])
  return { ...article, tree: { ...article.tree, children } }
}

/**
 * Lists the dark variants of public images, which only 0.8.0 showed. Its prompt offered them, so outlines use them.
 * @param original the article before normalization
 * @param blocks its normalized blocks
 */
export function listReplacedImages(
  original: Article,
  blocks: RootContent[],
  { language, findImage }: ReplacedImageOptions,
): ReplacedImage[] {
  const transforms = ARTICLE_TRANSFORMS.map(transform => (transform === removeDarkVariants ? repeatImages : transform))
  const shown = new Set(findNodes(blocks, 'image').map(({ url }) => url))

  const unreported = { ...original, report: createReporter(original.file) }
  const article = applyTransforms(unreported, transforms, { language, findImage, diagrams: new Map() })

  return listPublicBlocks(article).flatMap(block =>
    findNodes(block, 'image')
      .filter(({ url }) => !shown.has(url))
      .map(image => ({ image, line: getStartLine(block, article) })),
  )
}
