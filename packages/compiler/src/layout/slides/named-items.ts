import type { Heading, List, RootContent } from 'mdast'
import type { NamedItem } from '../../model/blocks.ts'
import type { SlideConfig } from '../../model/deck-config.ts'
import type { Section } from '../../model/section.ts'
import type { Slide, Slot } from '../../model/slide.ts'
import type { SlideContext } from './create-slide.ts'
import { stripNameMarkup } from '../../model/blocks.ts'
import { createText, mergeTextNodes, toPlainText } from '../../model/nodes.ts'
import { createParagraph, isParagraph, sortByOrder } from '../../model/slide.ts'
import { removePlaceholders } from '../../transform/keep-heading-ids.ts'
import { placeBlocks } from '../layouts/registry.ts'
import { selectLead } from '../selection/excerpts.ts'
import { createSlide, getLineSpan, getSlideConfig } from './create-slide.ts'
import { selectDescription } from '../selection/select-text.ts'

/** Items longer than this on average, in characters, are each worth a slide. */
const LONG_DESCRIPTION = 160
const MAX_NAMED_SLIDES = 12

/** Creates a slide that compares two named items. Plain ones stay a list, which becomes two cards. */
export function createComparisonSlide(
  content: RootContent[],
  items: NamedItem[],
  list: List,
  config: SlideConfig,
  context: SlideContext,
  createSlideWith: (part: Partial<Slide>) => Slide,
): Slide {
  const lead = selectLead(content, context, config)
  const names = items.map(({ name }) => toPlainText(name).toLowerCase())
  const kind =
    config.kind ??
    (/^(?:wrong|faux)\b/.test(names[0]!) && /^(?:right|juste|vrai)\b/.test(names[1]!) ? 'wrong-right' : undefined)
  if (kind !== 'wrong-right' && items.every(({ rest }) => rest.length === 0))
    return placeBlocks(createSlideWith({ notes: lead.notes }), sortByOrder([...lead.shown, list]))
  const slots = items.map((item, i): Slot => {
    const heading: Heading = {
      type: 'heading',
      depth: 2,
      children: list.ordered
        ? mergeTextNodes([createText(`${(list.start ?? 1) + i}. `), ...stripNameMarkup(item.name)])
        : stripNameMarkup(item.name),
      position: item.item.children[0]?.position,
    }
    return {
      name: i === 0 ? 'left' : 'right',
      nodes: [heading, ...getDescription(item, list.data?.order), ...item.rest],
    }
  })
  return createSlideWith({
    layout: 'comparison',
    body: lead.shown,
    slots,
    notes: lead.notes,
    props: kind ? { kind } : {},
  })
}

function getDescription({ description, item }: NamedItem, order?: number): RootContent[] {
  const from = item.children.find(isParagraph)
  const block = createParagraph(description, from)
  return description.length > 0 ? [{ ...block, data: { ...block.data, order, keys: from?.data?.keys } }] : []
}

/** Whether each item of a name–description list gets a slide: the deck config has an entry for one, or they're long. */
export function needsSlidePerItem(
  section: Section,
  items: NamedItem[],
  config: SlideConfig,
  { deckConfig: deck }: SlideContext,
): boolean {
  if (config.items === false || items.length > MAX_NAMED_SLIDES) return false
  const configured = Object.keys(deck?.slides ?? {}).some(key => key.startsWith(`${section.id}/`))
  const lengths = items.map(({ description }) => toPlainText(description).length)
  return configured || lengths.reduce((sum, length) => sum + length, 0) > LONG_DESCRIPTION * items.length
}

/** An overview of the names, then a slide for each. */
export function createNamedItemSlides(
  section: Section,
  content: RootContent[],
  items: NamedItem[],
  context: SlideContext,
  createSlideWith: (part: Partial<Slide>) => Slide,
): Slide[] {
  const lead = selectLead(content, context)
  const overview: List = {
    type: 'list',
    spread: false,
    children: items.map(({ name }) => ({
      type: 'listItem',
      spread: false,
      data: { excerpt: true },
      children: [{ type: 'paragraph', children: stripNameMarkup(name), data: { excerpt: true } }],
    })),
    data: { excerpt: true },
  }
  const inner = { ...section, above: [...section.above, toPlainText(section.title)], level: section.level + 1 }
  const slides = items.map((item): Slide => {
    const id = getItemId(section, item, context)
    const config = getSlideConfig(context, id)
    const illustration = context.illustrations.get(id)
    const rest = item.rest.map(block => ({ ...block, data: { ...block.data, order: 1 } }) as RootContent)
    const span = getLineSpan([item.item as unknown as RootContent], section, context)
    const { shown, notes } = selectDescription(getDescription(item), context)
    const slide = createSlide(
      inner,
      config,
      {
        layout: config.layout ?? (illustration ? 'picture-text' : 'name'),
        id,
        listKey: getItemId(section, items[0]!, context),
        title: stripNameMarkup(item.name),
        body: [...shown, ...rest],
        notes,
        slots: illustration ? [{ name: 'picture', nodes: [], markup: illustration.markup }] : [],
        cues: illustration?.cues ?? [],
        props: illustration?.props ?? {},
      },
      span,
    )
    return slide
  })
  return [createSlideWith({ layout: 'names', body: [...lead.shown, overview], notes: lead.notes }), ...slides]
}

/** A released deck config names the item `cp <source>` without its placeholder. */
function getItemId(section: Section, { name }: NamedItem, { deckConfig }: SlideContext): string {
  const text = toPlainText(stripNameMarkup(name))
  const releasedId = `${section.id}/${slugifyName(removePlaceholders(text))}`
  return deckConfig?.slides?.[releasedId] ? releasedId : `${section.id}/${slugifyName(text)}`
}

/** "cluster etcd" → "cluster-etcd": the part of a slide key after the heading id. */
function slugifyName(name: string): string {
  return (
    name
      .toLowerCase()
      .replace(/[^\p{L}\p{N}]+/gu, '-')
      .replace(/^-|-$/g, '') || 'item'
  )
}
