import type { Heading, List, ListItem, RootContent } from 'mdast'
import type { NamedItem } from '../../model/blocks.ts'
import type { Section } from '../../model/section.ts'
import type { Slide, Slot } from '../../model/slide.ts'
import type { GroupInput, SectionInput } from './create-slide.ts'
import { isProse, parseNamedItems, stripNameMarkup } from '../../model/blocks.ts'
import { createText, mergeTextNodes, toPlainText, withData } from '../../model/nodes.ts'
import { mergeCredits } from '../../model/slide-credits.ts'
import { createParagraph, isParagraph, sortByOrder } from '../../model/slide.ts'
import { announcesStatements } from '../../text/prose/sentence-links.ts'
import { placeBlocks } from '../layouts/registry.ts'
import { selectLead } from '../selection/excerpts.ts'
import { selectDescription } from '../selection/select-text.ts'
import { createSlide, getLineSpan, getSlideConfig } from './create-slide.ts'

/** Items longer than this on average, in characters, are each worth a slide. */
const LONG_DESCRIPTION = 160
const MAX_NAMED_SLIDES = 12

/** Builds a comparison of two name–description items, or a slide for each of several long ones. */
export function buildNamedItems(list: RootContent, input: GroupInput): Slide[] | undefined {
  if (list.type !== 'list' || input.config.layout) return undefined

  const items = parseNamedItems(list)
  if (!items || items.length < 2) return undefined
  if (items.length === 2) return [createComparisonSlide(items, list, input)]

  return needsSlidePerItem(items, list, input) ? createNamedItemSlides(items, input) : undefined
}

/** Plain items stay a list, which becomes two cards. */
function createComparisonSlide(items: NamedItem[], list: List, input: GroupInput): Slide {
  const { text, config, context, createGroupSlide } = input
  const { shown, notes } = selectLead(text, context, config)
  const kind = config.kind ?? (isWrongAndRight(items) ? 'wrong-right' : undefined)

  if (kind !== 'wrong-right' && items.every(({ rest }) => rest.length === 0))
    return placeBlocks(createGroupSlide({ notes }), sortByOrder([...shown, list]))

  const slots = items.map((item, index) => createSide(item, index, list))
  return createGroupSlide({ layout: 'comparison', body: shown, slots, notes, props: kind ? { kind } : {} })
}

function isWrongAndRight(items: NamedItem[]): boolean {
  const [left = '', right = ''] = items.map(({ name }) => toPlainText(name).toLowerCase())
  return /^(?:wrong|faux)\b/.test(left) && /^(?:right|juste|vrai)\b/.test(right)
}

function createSide(item: NamedItem, index: number, list: List): Slot {
  const name = stripNameMarkup(item.name)
  const children = list.ordered ? mergeTextNodes([createText(`${(list.start ?? 1) + index}. `), ...name]) : name
  const heading: Heading = { type: 'heading', depth: 2, children, position: item.item.children[0]?.position }

  return {
    name: index === 0 ? 'left' : 'right',
    nodes: [heading, ...getDescription(item, list.data?.order), ...item.rest],
  }
}

function getDescription({ description, item }: NamedItem, order?: number): RootContent[] {
  const from = item.children.find(isParagraph)
  const block = createParagraph(description, from)
  return description.length > 0 ? [withData(block, { order, keys: from?.data?.keys })] : []
}

/** Whether each item of a name–description list gets a slide: the deck config has an entry for one, or they're long. */
function needsSlidePerItem(items: NamedItem[], list: List, { text, section, config, context }: GroupInput): boolean {
  if (config.items === false || items.length > MAX_NAMED_SLIDES) return false
  if (Object.keys(context.deckConfig?.slides ?? {}).some(key => key.startsWith(`${section.id}/`))) return true

  // The overview would show this lead-in above names alone.
  const leadIn = text.filter(isProse).findLast(({ data }) => (data?.order ?? 0) < (list.data?.order ?? 0))
  if (leadIn && announcesStatements(toPlainText(leadIn))) return false

  const lengths = items.map(({ description }) => toPlainText(description).length)
  return lengths.reduce((sum, length) => sum + length, 0) > LONG_DESCRIPTION * items.length
}

/** An overview of the names, then a slide for each. */
function createNamedItemSlides(items: NamedItem[], input: GroupInput): Slide[] {
  const { text, section, context, createGroupSlide } = input
  const { shown, notes } = selectLead(text, context)
  const overview = createGroupSlide({
    layout: 'cards',
    isOverview: true,
    body: [...shown, createNameList(items)],
    notes,
  })

  const listKey = getItemId(section, items[0]!)
  return [overview, ...items.map(item => createItemSlide(item, listKey, input))]
}

function createNameList(items: NamedItem[]): List {
  const children = items.map(({ name }): ListItem => ({
    type: 'listItem',
    spread: false,
    data: { excerpt: true },
    children: [{ type: 'paragraph', children: stripNameMarkup(name), data: { excerpt: true } }],
  }))
  return { type: 'list', spread: false, children, data: { excerpt: true } }
}

function createItemSlide(item: NamedItem, listKey: string, { section, context }: SectionInput): Slide {
  const id = getItemId(section, item)
  const config = { ...mergeCredits([section.config]), ...getSlideConfig(context, id) }
  const illustration = context.illustrations.get(id)
  const { shown, notes } = selectDescription(getDescription(item), context)

  const part: Partial<Slide> = {
    layout: config.layout ?? (illustration ? 'picture-text' : 'statement'),
    id,
    listKey,
    title: stripNameMarkup(item.name),
    section: [...section.above, toPlainText(section.title)],
    body: [...shown, ...item.rest.map(block => withData(block, { order: 1 }))],
    notes,
    slots: illustration ? [{ name: 'picture', nodes: [], markup: illustration.markup }] : [],
    cues: illustration?.cues ?? [],
    cuesWithScript: illustration?.cuesWithScript,
    props: illustration?.props ?? {},
  }
  return createSlide(section, config, part, getLineSpan([item.item], section, context))
}

function getItemId(section: Section, { name }: NamedItem): string {
  return `${section.id}/${slugifyName(toPlainText(stripNameMarkup(name)))}`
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
