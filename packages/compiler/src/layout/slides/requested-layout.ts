import type { RootContent } from 'mdast'
import type { Slide, Slot } from '../../model/slide.ts'
import type { SectionInput } from './section-input.ts'
import { isImageBlock } from '../../model/blocks.ts'
import { sortByOrder } from '../../model/slide.ts'
import { LAYOUTS, placeBlocks, resolveLayout } from '../layouts/registry.ts'
import { selectLead } from '../selection/excerpts.ts'
import { createSlideFrom } from './section-input.ts'

/** Creates a section's single slide in the layout that the author requested. Undefined if the content doesn't suit it. */
export function createRequestedSlide(blocks: RootContent[], input: SectionInput): Slide | undefined {
  const { config, illustration, context } = input
  if (illustration) return undefined
  if (config.picture === 'beside') return createImageTextSlide(blocks, input)

  const pick = config.layout && LAYOUTS[resolveLayout(config.layout)].pick
  const picked = pick?.({ blocks, language: context.language, selectText: () => selectLead(blocks, context) })
  return picked && placeBlocks(createSlideFrom(blocks, input, { notes: picked.notes }), picked.shown)
}

/** Puts the surrounding text and list next to one image. */
function createImageTextSlide(blocks: RootContent[], input: SectionInput): Slide | undefined {
  const image = blocks.find(isImageBlock)
  const list = blocks.find(block => block.type === 'list')
  const text = blocks.filter(block => block !== image && block !== list)

  const { shown, notes } = selectLead(text, input.context)
  const body = sortByOrder(list ? [...shown, list] : shown)
  if (!image || body.length === 0) return undefined

  const slots: Slot[] = [{ name: 'picture', nodes: [image] }]
  return createSlideFrom(blocks, input, { layout: 'picture-text', body, slots, notes })
}
