import type { Blockquote, Paragraph, RootContent, Table } from 'mdast'
import { isCaption, isCredit, isImageBlock, isNotesOnly, isProse, RE_PLAIN_CREDIT } from '../../model/blocks.ts'
import { fillMergedCells } from '../../model/merged-cells.ts'
import { createText, toPlainText, withData } from '../../model/nodes.ts'
import { findNodes, rewriteTree } from '../../model/tree.ts'
import { getAltText, replaceImagesWithAlt } from '../../transform/images/alt-text.ts'
import { canShrink, sizeCellImages } from '../layouts/cell-images.ts'
import { containsImage, splitIntoGalleries } from '../layouts/gallery.ts'
import { skipBlock } from '../selection/skip-boilerplate.ts'
import { createImageBlock, splitImages } from './split-images.ts'
import { splitList, splitOffLeadingItems } from './split-list.ts'

type BlockPass = (blocks: RootContent[]) => RootContent[]

const NORMALIZE_PASSES: readonly BlockPass[] = [
  splitBlocks,
  splitOffLeadingItems,
  markPlainCredits,
  moveCaptionsUp,
  numberBlocks,
  // Before `skipCredits`, because an image takes nothing from a skipped block.
  describeImages,
  skipCredits,
]

/** Reshapes a section's blocks so that each is one paragraph or one figure, with its `order`. */
export function normalizeBlocks(blocks: RootContent[]): RootContent[] {
  return NORMALIZE_PASSES.reduce((current, pass) => pass(current), blocks)
}

/** Replaces images with text, because notes can't show them. */
export function toNoteBlock(block: RootContent): RootContent {
  return { ...replaceImagesWithAlt(block), data: block.data } as RootContent
}

function splitBlocks(blocks: RootContent[]): RootContent[] {
  return blocks.flatMap((block, at) => (isPlot(block, blocks[at - 1]) ? [block] : keepPause(block, splitBlock(block))))
}

function splitBlock(block: RootContent): RootContent[] {
  if (['thematicBreak', 'html', 'yaml', 'definition'].includes(block.type)) return []
  if (isNotesOnly(block)) return [toNoteBlock(block)]

  switch (block.type) {
    case 'paragraph':
      return splitImages(block)
    case 'heading':
      return [{ ...block, type: 'paragraph', children: [{ type: 'strong', children: block.children }] } as Paragraph]
    case 'blockquote':
      return splitQuote(block)
    case 'list':
      return splitList(block, splitBlock)
    case 'table':
      return splitIntoGalleries(block) ?? splitTable(block)
    case 'code':
    case 'math':
      return [block]
    default: {
      const text = toPlainText(block)
      return text === '' ? [] : [{ type: 'paragraph', children: [createText(text)], position: block.position }]
    }
  }
}

/** Unwraps a quote that has more than prose. */
function splitQuote(quote: Blockquote): RootContent[] {
  const isProseOnly = quote.children.every(child => child.type === 'paragraph' && !containsImage(child))
  if (!isProseOnly) return quote.children.flatMap(splitBlock)

  return toPlainText(quote) === '' ? [] : [quote]
}

/** Keeps a table's images in their cells, and moves its drawings and videos below it. */
function splitTable(table: Table): RootContent[] {
  const moved = findNodes(table, 'image').filter(image => !canShrink(image))
  const shown = rewriteTree(sizeCellImages(table), {
    enter: node => (node.type === 'image' && !canShrink(node) ? createText(getAltText(node)) : undefined),
  })

  const isEmpty = toPlainText(shown) === '' && !containsImage(shown)
  return [...(isEmpty ? [] : [fillMergedCells(shown)]), ...moved.map(image => createImageBlock(image, table))]
}

/** A pause belongs before the first of the blocks that `original` became. */
function keepPause(original: RootContent, blocks: RootContent[]): RootContent[] {
  const follows = original.data?.follows
  return follows ? blocks.map((block, at) => withData(block, { follows: at === 0 ? follows : undefined })) : blocks
}

/** An image in the column beside a code block is its output, and stays in that column. */
function isPlot(block: RootContent, previous: RootContent | undefined): boolean {
  const [side, previousSide] = [block.data?.side, previous?.data?.side]
  return (
    isImageBlock(block) &&
    previous?.type === 'code' &&
    side?.at === 1 &&
    previousSide?.at === 0 &&
    side.group === previousSide.group
  )
}

/** Marks a line such as "Source: …" below an image, or below its caption, as a caption. */
function markPlainCredits(blocks: RootContent[]): RootContent[] {
  return blocks.map((block, at) => {
    if (!isProse(block) || block.data?.follows || block.data?.keys || block.data?.describesNext) return block

    const above = blocks.slice(Math.max(0, at - 2), at).findLast(other => isCredit(other) || !isCaption(other))
    const isCreditLine = above && isImageBlock(above) && !above.data?.side && RE_PLAIN_CREDIT.test(toPlainText(block))
    return isCreditLine ? withData(block, { caption: true }) : block
  })
}

/** Moves a caption before its image or table, so that it appears on that slide and not on the next. */
function moveCaptionsUp(blocks: RootContent[]): RootContent[] {
  const isCaptionAt = (at: number) => {
    const [above, block] = [blocks[at - 1], blocks[at]]
    return (
      above !== undefined &&
      block !== undefined &&
      isCaption(block) &&
      !block.data?.describesNext &&
      !isPlot(above, blocks[at - 2]) &&
      (isImageBlock(above) || (above.type === 'table' && block.data?.caption === true))
    )
  }

  const moved: RootContent[] = []
  for (const [at, block] of blocks.entries()) {
    const isCreditBelowCaption = isCaptionAt(at - 1) && isCredit(block) && !block.data?.describesNext
    if (isCaptionAt(at) || isCreditBelowCaption) moved.splice(-1, 0, block)
    else moved.push(block)
  }
  return moved
}

function numberBlocks(blocks: RootContent[]): RootContent[] {
  return blocks.map((block, order) => withData(block, { order }))
}

/** Records what the paragraph above an image says about it. */
function describeImages(blocks: RootContent[]): RootContent[] {
  return blocks.map((block, at) => {
    const above = blocks[at - 1]
    if (!isImageBlock(block) || !isProse(above)) return block
    if (isCredit(above))
      return withData(block, { credit: above.children, hasCaption: blocks[at - 2]?.data?.isFigureLabel })

    return above.data?.isFigureLabel ? withData(block, { hasCaption: true }) : block
  })
}

/** A credit appears at the foot of its image's slide instead. */
function skipCredits(blocks: RootContent[]): RootContent[] {
  return blocks.map(block => (isCredit(block) ? skipBlock(block) : block))
}
