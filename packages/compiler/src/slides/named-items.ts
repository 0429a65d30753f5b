import type { Heading, List, Paragraph, PhrasingContent, RootContent } from 'mdast'
import type { SlideConfig } from '../deck-config.ts'
import type { NamedItem } from '../markdown/blocks.ts'
import type { Section } from '../sections/section.ts'
import type { Slide, Slot } from '../slide.ts'
import type { SlideContext } from './create-slide.ts'
import { createText, mergeTextNodes, toPlainText } from '../markdown/nodes.ts'
import { excerptParagraphs, selectLead } from '../prose/excerpts.ts'
import { isShort } from '../prose/key-sentence.ts'
import { createParagraph, sortByOrder } from '../slide.ts'
import { createSlide, getLineSpan, getSlideConfig } from './create-slide.ts'

/** Items longer than this on average, in characters, are each worth a slide. */
const LONG_DESCRIPTION = 160
const MAX_NAMED_SLIDES = 12

/** Creates a slide that compares two named items. */
export function createComparisonSlide(
  content: RootContent[],
  items: NamedItem[],
  list: List,
  plan: SlideConfig,
  context: SlideContext,
  createSlideWith: (part: Partial<Slide>) => Slide,
): Slide {
  const lead = selectLead(content, context, plan)
  const names = items.map(({ name }) => toPlainText(name).toLowerCase())
  const kind =
    plan.kind ??
    (/^(?:wrong|faux)\b/.test(names[0]!) && /^(?:right|juste|vrai)\b/.test(names[1]!) ? 'wrong-right' : undefined)
  const notes = [...lead.notes]
  const slots = items.map((item, i): Slot => {
    const { shown, notes: long } = excerptItem(item, list, context)
    notes.push(...long)
    const heading: Heading = {
      type: 'heading',
      depth: 2,
      children: list.ordered
        ? mergeTextNodes([createText(`${(list.start ?? 1) + i}. `), ...stripNameMarkup(item.name)])
        : stripNameMarkup(item.name),
      position: item.item.children[0]?.position,
    }
    return { name: i === 0 ? 'left' : 'right', nodes: [heading, ...shown, ...item.rest] }
  })
  return createSlideWith({
    layout: 'comparison',
    body: lead.shown,
    slots,
    notes: sortByOrder(notes),
    props: kind ? { kind } : {},
  })
}

function excerptItem(item: NamedItem, list: List, context: SlideContext) {
  const from = { ...item.item.children[0]!, data: { order: list.data?.order } } as RootContent
  return excerptParagraphs(item.description.length > 0 ? [createParagraph(item.description, from)] : [], context)
}

/** Removes a name's bold formatting and trailing colon. */
export function stripNameMarkup(name: PhrasingContent[]): PhrasingContent[] {
  const [only] = name
  const content = only?.type === 'strong' ? only.children : name
  const last = content.at(-1)
  return last?.type === 'text'
    ? [...content.slice(0, -1), { ...last, value: last.value.replace(/\s*:\s*$/, '') }]
    : content
}

/** Whether each item of a name–description list gets a slide: the deck config has an entry for one, or they're long. */
export function needsSlidePerItem(
  section: Section,
  items: NamedItem[],
  plan: SlideConfig,
  { plan: deck }: SlideContext,
): boolean {
  if (plan.items === false || items.length > MAX_NAMED_SLIDES) return false
  const planned = Object.keys(deck?.slides ?? {}).some(key => key.startsWith(`${section.id}/`))
  const lengths = items.map(({ description }) => toPlainText(description).length)
  return planned || lengths.reduce((sum, length) => sum + length, 0) > LONG_DESCRIPTION * items.length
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
      children: [
        { type: 'paragraph', children: [{ type: 'strong', children: stripNameMarkup(name) }], data: { excerpt: true } },
      ],
    })),
    data: { excerpt: true },
  }
  const inner = { ...section, above: [...section.above, toPlainText(section.title)], level: section.level + 1 }
  const slides = items.map((item): Slide => {
    const id = `${section.id}/${slugifyName(item)}`
    const config = getSlideConfig(context, id)
    const from = item.item.children[0] as RootContent
    const content = createParagraph(item.description, from)
    // The first sentence defines the name, so it is the key sentence.
    const description =
      isShort(item.description) || (from as Paragraph).data?.keys !== undefined
        ? content
        : { ...content, data: { ...content.data, keys: [0] } }
    const { shown, notes } = excerptParagraphs(item.description.length > 0 ? [description] : [], context)
    const illustration = context.illustrations.get(id)
    const rest = item.rest.map(block => ({ ...block, data: { ...block.data, order: 1 } }) as RootContent)
    const span = getLineSpan([item.item as unknown as RootContent], section, context)
    const slide = createSlide(
      inner,
      config,
      {
        layout: config.layout ?? 'name',
        id,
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
  const names = items.map((item, i) => ({ id: slides[i]!.id, name: toPlainText(stripNameMarkup(item.name)) }))
  return [
    createSlideWith({ layout: 'names', body: [...lead.shown, overview], notes: lead.notes, props: { names } }),
    ...slides,
  ]
}

/** "cluster etcd" → "cluster-etcd": the part of a slide key after the heading id. */
function slugifyName({ name }: NamedItem): string {
  return (
    toPlainText(stripNameMarkup(name))
      .toLowerCase()
      .replace(/[^\p{L}\p{N}]+/gu, '-')
      .replace(/^-|-$/g, '') || 'item'
  )
}
