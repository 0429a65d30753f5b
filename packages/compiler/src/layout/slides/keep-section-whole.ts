/** With `density: slides`, the author has decided where slides start, so a section is split only if it is too tall. */
import type { RootContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import type { SlideContext } from './create-slide.ts'
import { isImageBlock, isNotesOnly } from '../../model/blocks.ts'
import { withData } from '../../model/nodes.ts'
import { getMinFormulaWidth } from '../../text/math/wrap-formula.ts'
import { body, columns } from '../../text/measure/geometry.ts'
import { arrangeSlide } from '../fit/arrange-slide.ts'
import { fitsBeside } from '../fit/fit-comparison.ts'
import { fitsOnOneSlide } from '../fit/fit-slide.ts'
import { keepInOneStack } from '../fit/fit-stacked-blocks.ts'
import { getAvailableHeight } from '../fit/fit-title.ts'
import { parseContent, toCaptionedFigure } from '../layouts/content.ts'
import { measureCaption, measureClosing } from '../layouts/measure.ts'
import { placeBlocks } from '../layouts/registry.ts'

/** In px. The labels of a smaller plot can't be read. */
const MIN_IMAGE_HEIGHT = 220

function suitsTextColumn(block: RootContent): boolean {
  if (block.type === 'math') return getMinFormulaWidth(block.data) * body.size <= columns.text
  return block.type === 'paragraph' || block.type === 'list'
}

/** Puts one image with its text, lists and narrow formulas. Any of them can appear on a click. */
function placeWithText(slide: Slide, blocks: RootContent[]): Slide | undefined {
  const images = blocks.filter(isImageBlock)
  const text = blocks.filter(block => !isImageBlock(block))
  if (images.length > 1 || !text.every(suitsTextColumn)) return undefined

  return { ...slide, layout: 'picture-text', body: text, slots: [{ name: 'picture', nodes: images }] }
}

/** Puts the text before and after in a caption and a closing line, and the blocks between them beside the image. */
function placeBesideImage(slide: Slide, blocks: RootContent[]): Slide | undefined {
  const content = parseContent(blocks)
  // Without other blocks, the text itself goes beside the image.
  const { lead, figures, closing } = content.figure ? { lead: [], figures: blocks, closing: [] } : content
  const [images, others] = [figures.filter(isImageBlock), figures.filter(block => !isImageBlock(block))]
  // A column can't appear on a click.
  if (images.length > 1 || others.length === 0 || figures.some(({ data }) => data?.startsClick)) return undefined
  if (others.some(({ type }) => type === 'table')) return undefined
  // A single bullet is a caption, which leaves a wide image the whole width.
  const [first] = figures
  if (first?.type === 'list' && first.children.length === 1 && closing.length === 0) {
    const captioned = toCaptionedFigure(blocks.with(lead.length, withData(first, { leads: true })))
    if (parseContent(captioned).figure) return placeBlocks(slide, captioned)
  }
  const beside: Slide = {
    ...slide,
    layout: 'comparison',
    body: [...lead, ...closing],
    slots: [
      { name: 'left', nodes: others },
      { name: 'right', nodes: images },
    ],
    props: closing.length > 0 ? { closing: closing.length } : {},
  }
  const rest = { ...beside, body: lead, slots: beside.slots.slice(0, 1), reservedHeight: measureClosing(closing) }
  const hasRoom = getAvailableHeight(rest) - measureCaption(lead) >= MIN_IMAGE_HEIGHT
  return hasRoom && fitsBeside(rest, true) ? beside : undefined
}

/**
 * Returns one slide with all of a section's blocks, or undefined if they don't fit.
 * @param empty the section's slide, without content
 * @param blocks the section's blocks
 * @param context the article
 */
export function keepSectionWhole(empty: Slide, blocks: RootContent[], context: SlideContext): Slide | undefined {
  const { first, last } = empty.source
  const isTargeted = context.article.slideDirectives.some(({ line }) => line >= first && line <= last)
  if (isTargeted || blocks.some(({ data }) => data?.follows && data.follows !== 'pause')) return undefined
  const slide = { ...empty, notes: blocks.filter(isNotesOnly) }
  const shown = blocks
    .filter(block => !isNotesOnly(block))
    .map((block, at) => {
      const startsClick = at > 0 && block.data?.follows === 'pause'
      return withData(block, { startsClick, isPinned: true })
    })
  return keepOnOneSlide(slide, shown, context.language)
}

/** Returns undefined if the blocks don't fit. */
export function keepOnOneSlide(slide: Slide, blocks: RootContent[], language: string): Slide | undefined {
  if (!blocks.some(isImageBlock)) return keepInOneStack(slide, blocks)

  const withText = placeWithText(slide, blocks)
  if (withText && arrangeSlide(withText, language)) return withText

  return [placeBesideImage(slide, blocks), withText].find(placed => placed && fitsOnOneSlide(placed, language))
}
