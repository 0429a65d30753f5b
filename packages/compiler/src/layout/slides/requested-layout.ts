import type { RootContent } from 'mdast'
import type { SlideConfig } from '../../model/deck-config.ts'
import type { Section } from '../../model/section.ts'
import type { Slide } from '../../model/slide.ts'
import type { SlideContext } from './create-slide.ts'
import { isImageBlock } from '../../model/blocks.ts'
import { sortByOrder } from '../../model/slide.ts'
import { LAYOUTS, placeBlocks, resolveLayout } from '../layouts/registry.ts'
import { selectLead } from '../selection/excerpts.ts'
import { createSlide, getLineSpan } from './create-slide.ts'

/**
 * Creates a section's single slide in the layout that the author requested. Undefined if the content doesn't suit it.
 */
export function createRequestedSlide(
  section: Section,
  config: SlideConfig,
  blocks: RootContent[],
  context: SlideContext,
): Slide | undefined {
  const createSlideWith = (part: Partial<Slide>) =>
    createSlide(section, config, part, getLineSpan(blocks, section, context))
  if (config.picture === 'beside') return createImageTextSlide(blocks, context, createSlideWith)
  const pick = config.layout && LAYOUTS[resolveLayout(config.layout)].pick
  const picked = pick?.({ blocks, language: context.language, selectText: () => selectLead(blocks, context) })
  return picked && placeBlocks(createSlideWith({ notes: picked.notes }), picked.shown)
}

/** Puts the surrounding text and list next to one image. */
function createImageTextSlide(
  blocks: RootContent[],
  context: SlideContext,
  createSlideWith: (part: Partial<Slide>) => Slide,
): Slide | undefined {
  const image = blocks.find(isImageBlock)
  const list = blocks.find(block => block.type === 'list')
  const lead = selectLead(
    blocks.filter(block => block !== image && block !== list),
    context,
  )
  const body = sortByOrder([...lead.shown, ...(list ? [list] : [])])
  return image && body.length > 0
    ? createSlideWith({ layout: 'picture-text', body, slots: [{ name: 'picture', nodes: [image] }], notes: lead.notes })
    : undefined
}
