import type { RootContent } from 'mdast'
import type { Slide, Slot } from '../../model/slide.ts'
import type { SectionInput } from './create-slide.ts'
import { isImageBlock, isNotesOnly, isText, stripNameMarkup } from '../../model/blocks.ts'
import { sortByOrder } from '../../model/slide.ts'
import { getRequestedLayout, placeBlocks } from '../layouts/registry.ts'
import { selectLead } from '../selection/excerpts.ts'
import { createSlideFrom } from './create-slide.ts'

/** Creates a section's single slide in the layout that the author requested. Undefined if the content doesn't suit it. */
export function createRequestedSlide(blocks: RootContent[], input: SectionInput): Slide | undefined {
  const { config, illustration, context } = input
  if (illustration) return undefined
  if (config.picture === 'beside') return createImageTextSlide(blocks, input)

  const { joinsImage, pick } = getRequestedLayout(config) ?? {}
  if (joinsImage) return createSideBySideSlide(blocks, input)

  const picked = pick?.({ blocks, language: context.language, selectText: () => selectLead(blocks, context) })
  return picked && placeBlocks(createSlideFrom(blocks, input, { notes: picked.notes }), picked.shown)
}

/** Keeps a section's only image on one slide with its code or list, and with a selection of its text. */
function createSideBySideSlide(blocks: RootContent[], input: SectionInput): Slide | undefined {
  const figures: RootContent[] = blocks.filter(block => !isText(block) && !isNotesOnly(block))
  if (figures.length > 2 || figures.filter(isImageBlock).length !== 1) return undefined

  const text = blocks.filter(block => !figures.includes(block))
  const { shown, notes } = selectLead(text, input.context)
  return placeBlocks(createSlideFrom(blocks, input, { notes }), sortByOrder([...shown, ...figures]))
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

/** With `columns`, puts two code blocks on one slide, each under its preceding text: side by side or stacked. */
export function createCodePairSlide(blocks: RootContent[], input: SectionInput): Slide | undefined {
  const { columns } = input.config
  if (columns === undefined) return undefined

  const [first, second, third] = blocks.flatMap((block, at) => (block.type === 'code' ? [at] : []))
  if (first === undefined || second !== first + 2 || third !== undefined) return undefined

  const part = columns === 1 ? stackPair(blocks, second) : placeSideBySide(blocks, first, second, input)
  return createSlideFrom(blocks, input, part)
}

function stackPair(blocks: RootContent[], last: number): Partial<Slide> {
  return {
    layout: 'code',
    body: blocks.filter((block, at) => at <= last && !isNotesOnly(block)),
    notes: blocks.filter((block, at) => at > last || isNotesOnly(block)),
  }
}

function placeSideBySide(
  blocks: RootContent[],
  left: number,
  right: number,
  { config, context }: SectionInput,
): Partial<Slide> {
  const others = blocks.filter((_, at) => at < left - 1 || at > right)
  const { shown, notes } = selectLead(others, context, config)

  return {
    layout: 'comparison',
    body: shown,
    slots: [
      { name: 'left', nodes: createColumn(blocks[left - 1], blocks[left]!) },
      { name: 'right', nodes: createColumn(blocks[right - 1], blocks[right]!) },
    ],
    notes,
    props: config.kind ? { kind: config.kind } : {},
  }
}

function createColumn(caption: RootContent | undefined, code: RootContent): RootContent[] {
  if (caption?.type !== 'paragraph') return [code]
  return [{ type: 'heading', depth: 2, children: stripNameMarkup(caption.children) }, code]
}
