/** Decides which slide has what is written between a `---` and a heading. */
import type { RootContent } from 'mdast'
import { isImageBlock } from '../../model/blocks.ts'
import { parseHtmlComment } from '../../model/html-comments.ts'
import { findNodes } from '../../model/tree.ts'

/** A heading, and the images and notes between it and the `---` above it. */
interface PageStart {
  /** The heading's index. */
  index: number
  above: RootContent[]
}

/** The options with which Marp and Deckset place an image on its slide. */
const PLACEMENTS = new Set(['bg', 'left', 'right', 'fit', 'fill', 'original', 'filtered'])
const RE_HIDE = /\bhide\b/i

/** Whether a block is `---`, Slidev's slide separator. Other rules only separate paragraphs. */
export function isSlideBreak({ type, position }: RootContent, markdown: string): boolean {
  return type === 'thematicBreak' && position !== undefined && markdown.startsWith('---', position.start.offset)
}

/** A speaker note or an ordinary comment, as opposed to a `slide:` or `answer:` directive. */
function isNoteOrComment(block: RootContent): boolean {
  const comment = block.type === 'html' ? parseHtmlComment(block.value.trim()) : undefined
  return comment !== undefined && comment.kind !== 'slide' && comment.kind !== 'answer'
}

function listPageStarts(blocks: RootContent[], markdown: string): PageStart[] {
  return blocks.flatMap((block, index) => {
    if (block.type !== 'heading') return []

    let start = index
    while (start > 0 && (isImageBlock(blocks[start - 1]!) || isNoteOrComment(blocks[start - 1]!))) start--

    return start > 0 && isSlideBreak(blocks[start - 1]!, markdown) ? { index, above: blocks.slice(start, index) } : []
  })
}

/** Whether `---` is how the author starts a slide: it is above most headings that have no image above them. */
function isPaged(blocks: RootContent[], starts: PageStart[]): boolean {
  const headings = blocks.filter(({ type }) => type === 'heading').slice(1)
  const plainStarts = starts.filter(({ above }) => !above.some(isImageBlock))
  return plainStarts.length > Math.max(0, headings.length - starts.length)
}

function hasPlacedImage(blocks: RootContent[]): boolean {
  return findNodes(blocks, 'image').some(({ data }) => data?.options?.some(({ name }) => PLACEMENTS.has(name)))
}

/** Whether the heading at an index may have a `slide: hide`. */
function mayBeHidden(blocks: RootContent[], index: number): boolean {
  let end = index + 1
  while (end < blocks.length && blocks[end]!.type !== 'heading') end++

  return findNodes(blocks.slice(index, end), 'html').some(
    ({ value }) => value.includes('slide:') && RE_HIDE.test(value),
  )
}

/**
 * In a deck, images and notes between `---` and a heading belong to that heading: `![bg](pond.png)` in Marp. In an
 * article, such an image has the slide that `---` starts.
 */
export function moveHeadingsToSlideStart(
  blocks: RootContent[],
  markdown: string,
  isDeclaredDeck: boolean,
): RootContent[] {
  const starts = listPageStarts(blocks, markdown)
  const isDeck = isDeclaredDeck || isPaged(blocks, starts) || starts.some(({ above }) => hasPlacedImage(above))
  const result = [...blocks]

  for (const { index, above } of starts) {
    // A deck that isn't recognized must not publish the image of a hidden slide.
    if (!isDeck && above.some(isImageBlock) && !mayBeHidden(blocks, index)) continue

    // A note is assigned to a slide by its line, so it takes the heading's position.
    const heading = blocks[index]!
    const moved = above.map(block => (isNoteOrComment(block) ? { ...block, position: heading.position } : block))
    result.splice(index - above.length, above.length + 1, heading, ...moved)
  }

  return result
}
