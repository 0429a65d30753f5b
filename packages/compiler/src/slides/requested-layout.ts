import type { Blockquote, List, RootContent } from 'mdast'
import type { SlideConfig } from '../deck-config.ts'
import type { Section } from '../sections/section.ts'
import type { Slide } from '../slide.ts'
import type { SlideContext } from './create-slide.ts'
import { getBlockKind, isImageBlock } from '../markdown/blocks.ts'
import { selectLead } from '../prose/excerpts.ts'
import { flattenInline, sliceInline, splitSentences } from '../prose/split-sentences.ts'
import { createParagraph, isParagraph, sortByOrder } from '../slide.ts'
import { createSlide, getLineSpan } from './create-slide.ts'

/**
 * Creates a section's single slide in the layout that the author requested. Undefined if the content doesn't suit it.
 */
export function createRequestedSlide(
  section: Section,
  plan: SlideConfig,
  blocks: RootContent[],
  context: SlideContext,
): Slide | undefined {
  const createSlideWith = (part: Partial<Slide>) =>
    createSlide(section, plan, part, getLineSpan(blocks, section, context))
  const getOtherBlocks = (shown: RootContent[]) => blocks.filter(block => !shown.includes(block))
  if (plan.picture === 'beside') return createImageTextSlide(blocks, context, createSlideWith)
  const quote = blocks.find((block): block is Blockquote => block.type === 'blockquote')
  if (plan.layout === 'quote' && quote)
    return createSlideWith({ layout: 'quote', body: [quote], notes: getOtherBlocks([quote]) })
  const lead = selectLead(blocks, context)
  const [shown] = lead.shown
  if (!shown || !isParagraph(shown)) return undefined
  switch (plan.layout) {
    case 'statement':
      return createSlideWith({ body: [shown], notes: lead.notes })
    case 'quote':
      return createSlideWith({
        layout: 'quote',
        body: [{ type: 'blockquote', children: [shown], data: shown.data }],
        notes: lead.notes,
      })
    case 'bullets':
      return blocks.every(block => ['prose', 'aside'].includes(getBlockKind(block)))
        ? createSentenceListSlide(blocks, context, createSlideWith)
        : undefined
    default:
      return undefined
  }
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

/** A bullet for each sentence. */
function createSentenceListSlide(
  blocks: RootContent[],
  { language }: SlideContext,
  createSlideWith: (part: Partial<Slide>) => Slide,
): Slide {
  const prose = blocks.filter(block => isParagraph(block) && getBlockKind(block) === 'prose').filter(isParagraph)
  const items = prose.flatMap(block =>
    splitSentences(flattenInline(block.children), language).map(({ start, end }) =>
      createParagraph(sliceInline(block.children, start, end), block),
    ),
  )
  const list: List = {
    type: 'list',
    spread: false,
    children: items.map(item => ({ type: 'listItem', spread: false, children: [item] })),
    data: { order: 0 },
  }
  return createSlideWith({
    layout: 'bullets',
    body: [list],
    notes: blocks.filter(block => !prose.includes(block as (typeof prose)[number])),
  })
}
