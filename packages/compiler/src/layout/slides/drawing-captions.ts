import type { List, RootContent } from 'mdast'
import type { ImageBlock } from '../../model/blocks.ts'
import type { Slide } from '../../model/slide.ts'
import type { SlideContext } from './create-slide.ts'
import { isImageBlock } from '../../model/blocks.ts'
import { getLineRange, withData } from '../../model/nodes.ts'
import { getSlideBlocks, overlaps } from '../../model/slide.ts'
import { findDrawingCaptions, readCaptionCues } from './captions.ts'
import { checkCaptionCount } from './find-captions.ts'

function isHidden(block: RootContent, { article, hiddenLines = [] }: SlideContext): boolean {
  const lines = getLineRange(block, article)
  return hiddenLines.some(extent => overlaps(extent, lines))
}

function addCaptionList(block: ImageBlock, list: List, { article }: SlideContext): RootContent {
  const [image] = block.children
  checkCaptionCount(list, [image.data!.svgDrawing!.clicks + 1], article)

  // The block spans the list's lines, so that hiding its slide hides the captions too.
  const position = block.position && { ...block.position, end: (list.position ?? block.position).end }
  return { ...block, position, children: [withData(image, { captionList: list })] }
}

/** Moves each caption list into the drawing above it. */
export function attachDrawingCaptions(blocks: RootContent[], context: SlideContext): RootContent[] {
  const attached = new Set<RootContent>()

  return blocks.flatMap((block, index) => {
    if (attached.has(block)) return []
    const list = findDrawingCaptions(block, blocks[index + 1])
    if (!list || !isImageBlock(block) || isHidden(block, context) !== isHidden(list, context)) return [block]

    attached.add(list)
    return [addCaptionList(block, list, context)]
  })
}

function listDrawingCaptions(slide: Slide): List[] {
  return getSlideBlocks(slide)
    .filter(isImageBlock)
    .flatMap(({ children }) => children[0].data?.captionList ?? [])
}

export function addDrawingCues(slides: Slide[]): Slide[] {
  return slides.map(slide => {
    // A second drawing's opening caption has no click.
    const cues = listDrawingCaptions(slide).flatMap((list, index) => readCaptionCues(list).slice(index > 0 ? 1 : 0))
    return cues.length > 0 ? { ...slide, cues } : slide
  })
}
