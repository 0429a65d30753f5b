import type { List, ListItem, Paragraph, RootContent } from 'mdast'
import type { FlowBlock, Slide } from '../../model/slide.ts'
import type { SizeName } from '../../text/measure/heights.ts'
import type { FitContext } from './context.ts'
import type { Sliceable } from './list-slices.ts'
import { getItemMarker } from '../../model/list-markers.ts'
import { createText, mergeTextNodes } from '../../model/nodes.ts'
import { getLineOffsetOfBody, isParagraph, sortByOrder } from '../../model/slide.ts'
import { body, columns, gaps } from '../../text/measure/geometry.ts'
import { getItemGap, measureListItem } from '../../text/measure/heights.ts'
import { flattenInline } from '../../text/prose/split-sentences.ts'
import { measureCaption } from '../layouts/measure.ts'
import { KEY_SENTENCE_CAP } from '../selection/key-sentence.ts'
import { sliceParts, toSliceableItem, toSliceableList } from './list-slices.ts'
import { condense, excerptParagraph } from '../selection/shorten-text.ts'
import { fitText, setSlideSize, SPARE_HEIGHT } from './fit-text.ts'
import { getAvailableHeight } from './fit-title.ts'

/** Lengths to which an item's text is shortened, in turn, until it fits. */
const LENGTH_CAPS = [KEY_SENTENCE_CAP, 120, 60, 20]
/** More items than this never fit on a slide, so they aren't measured. */
const MAX_PIECES = 20
/** Minimum number of items for a two-column list. */
const MIN_FOR_COLUMNS = 6
/** Sizes to try when there is spare space. */
const LARGER_SIZES = ['huge', 'large', 'medium'] as const

/** Fits a list by trying, in order: one column, two columns, a smaller font, and splitting it into even parts. */
export function fitList(slide: Slide, context: FitContext): Slide[] {
  const list = slide.body.find((block): block is List => block.type === 'list')
  if (!list) return [slide]
  const availableHeight = getAvailableHeight(slide)
  const lead = fitLead(
    slide.body.filter(block => block !== list),
    availableHeight,
    context,
  )
  const { shown, getNotes } = fitItems(list, availableHeight - lead.height, context, slide)
  const items = shown.slice(0, shown.count).children
  const measureItems = (width: number, size: SizeName, some = items) =>
    some.map(item => measureListItem(item, width, body, size))
  const sumHeights = (parts: number[], size: SizeName = 'normal') =>
    parts.reduce((sum, height) => sum + height, 0) + Math.max(0, parts.length - 1) * getItemGap(size)
  const notes = sortByOrder([...slide.notes, ...lead.moved, ...getNotes(0, shown.count)])
  const createSlide = (children: ListItem[]): Slide => ({
    ...slide,
    body: [...lead.shown, { ...list, children }],
    notes,
  })
  const above = lead.height

  const only =
    lead.shown.length === 0 && !slide.config.layout && !slide.reservedHeight ? unwrapSingleItem(list, items) : undefined
  if (only) return fitText({ ...slide, layout: 'statement', body: [only], notes }, context)
  // Choices below an illustration have their own size.
  for (const size of LARGER_SIZES.slice(slide.slots.length > 0 ? 1 : 0)) {
    if (above + sumHeights(measureItems(columns.full, size), size) + SPARE_HEIGHT <= availableHeight)
      return [setSlideSize(createSlide(items), size)]
  }
  if (above + sumHeights(measureItems(columns.full, 'normal')) <= availableHeight) return [createSlide(items)]
  if (fitsInColumns(items, availableHeight - above))
    return [{ ...createSlide(items), props: { ...slide.props, columns: 2 } }]
  if (above + sumHeights(measureItems(columns.full, 'small'), 'small') <= availableHeight)
    return [setSlideSize(createSlide(items), 'small')]

  const measurePart = (from: number, to: number, size: SizeName) =>
    (from === 0 ? above : 0) + sumHeights(measureItems(columns.full, size, shown.slice(from, to).children), size)
  const parts = splitEvenly(
    shown.count,
    (from, to) => to - from <= MAX_PIECES && measurePart(from, to, 'normal') <= availableHeight,
  )
  return parts.map(([from, to], i): Slide => {
    const partNotes = getNotes(from, to)
    const part = shown.slice(from, to)
    const itemsSource = getItemsSource(slide, part)
    const firstSource = parts.length > 1 ? { ...slide.source, last: itemsSource.last } : slide.source
    return setSlideSize(
      {
        ...slide,
        source: i > 0 ? itemsSource : firstSource,
        body: [...(i === 0 ? lead.shown : []), part],
        notes: i === 0 ? sortByOrder([...slide.notes, ...lead.moved, ...partNotes]) : partNotes,
      },
      LARGER_SIZES.find(size => measurePart(from, to, size) + SPARE_HEIGHT <= availableHeight) ?? 'normal',
    )
  })
}

/** Returns the paragraph of a single-item list, which needs no bullet. */
function unwrapSingleItem(list: List, [only, ...others]: ListItem[]): RootContent | undefined {
  const [block, ...more] = only?.children ?? []
  const isPlain = others.length + more.length === 0 && !list.ordered && typeof only?.checked !== 'boolean'
  return isPlain && block?.type === 'paragraph'
    ? { ...block, data: { ...block.data, order: list.data?.order } }
    : undefined
}

function getItemsSource(slide: Slide, list: List): Slide['source'] {
  const above = getLineOffsetOfBody(slide)
  const first = list.children[0]?.position?.start.line
  const last = list.children.at(-1)?.position?.end.line
  return first && last ? { first: first + above, last: last + above } : slide.source
}

/** Share of the available height that the text above a figure may take. */
const MAX_LEAD_SHARE = 0.4

/** Fits the text above a figure into its share of the height. */
export function fitLead(
  blocks: RootContent[],
  availableHeight: number,
  context: FitContext,
): { shown: RootContent[]; moved: RootContent[]; height: number } {
  if (blocks.length === 0) return { shown: [], moved: [], height: 0 }
  const { shown, moved } = condense(
    blocks,
    context.language,
    some => measureCaption(some.filter(isParagraph)) <= availableHeight * MAX_LEAD_SHARE,
  )
  return { shown, moved, height: measureCaption(shown.filter(isParagraph)) }
}

/** An item as it is shown, and in full if that differs. */
interface FittedItem {
  shown: Sliceable<ListItem>
  whole?: Sliceable<ListItem>
}

/** Cuts a list into pieces that fit on a slide. An item that doesn't is shortened, and kept for the notes. */
function fitItems(
  list: List,
  availableHeight: number,
  context: FitContext,
  slide: Slide,
): { shown: Sliceable<List>; getNotes: (from: number, to: number) => List[] } {
  const items = list.children.map(
    item => fitTallParent(item, availableHeight, context) ?? fitWholeItem(item, availableHeight, context, slide),
  )
  const shown = items.map(item => item.shown)
  const notes = items.map(({ shown, whole }): Sliceable<ListItem | undefined> => ({
    count: shown.count,
    slice: (from, to) => (shown.slice(from, to).data?.excerpt ? whole?.slice(from, to) : undefined),
  }))
  return {
    shown: toSliceableList(list, shown),
    getNotes: (from, to) =>
      sliceParts(notes, from, to).flatMap(({ index, value }) => {
        const start = list.ordered ? (list.start ?? 1) + index : undefined
        return value ? [{ ...list, start, children: [value], data: { order: list.data?.order } }] : []
      }),
  }
}

function fitWholeItem(
  item: ListItem,
  availableHeight: number,
  { language, report }: FitContext,
  slide: Slide,
): FittedItem {
  const short = restoreMarker(excerptItem(item, availableHeight, language), getItemMarker(item))
  const shown = { count: 1, slice: () => short }
  if (short === item) return { shown }
  if (item.children.length > 1)
    report.warn(
      item.position ? item.position.start.line + getLineOffsetOfBody(slide) : slide.source.first,
      'list item shortened on its slide; the full text is in presenter mode',
      'text-shortened',
    )
  return { shown, whole: { count: 1, slice: () => item } }
}

/** Cuts an item whose sublists are taller than a slide. Returns undefined if a child can't fit below its parents. */
function fitTallParent(item: ListItem, availableHeight: number, { language }: FitContext): FittedItem | undefined {
  const fits = (some: ListItem) => measureListItem(some, columns.full, body, 'normal') <= availableHeight
  if (!item.children.some(child => child.type === 'list') || fits(item)) return undefined
  const whole = toSliceableItem(item, fits)
  for (const cap of LENGTH_CAPS) {
    const slice = (from: number, to: number) => {
      const full = whole.slice(from, to)
      const short = shortenNestedItem(full, cap, language)
      return short === full ? full : { ...short, data: { ...short.data, excerpt: true } }
    }
    if (Array.from({ length: whole.count }).every((_, at) => fits(slice(at, at + 1))))
      return { shown: { count: whole.count, slice }, whole }
  }
  return undefined
}

/** Shortens the long paragraphs at every level. Returns the same item if there are none. */
function shortenNestedItem(item: ListItem, cap: number, language: string): ListItem {
  const children = item.children.map((child): FlowBlock => {
    if (child.type === 'paragraph')
      return flattenInline(child.children).length > cap ? excerptParagraph(child, cap, language) : child
    if (child.type !== 'list') return child
    const inner = child.children.map(sub => shortenNestedItem(sub, cap, language))
    return inner.every((sub, at) => sub === child.children[at]) ? child : { ...child, children: inner }
  })
  return children.every((child, at) => child === item.children[at])
    ? item
    : restoreMarker({ ...item, children }, getItemMarker(item))
}

/** A key sentence from the middle of an item lacks the item's letter. */
function restoreMarker(item: ListItem, marker: string | undefined): ListItem {
  const [head, ...rest] = item.children
  if (!marker || getItemMarker(item) === marker || head?.type !== 'paragraph') return item
  return {
    ...item,
    children: [{ ...head, children: mergeTextNodes([createText(`${marker} `), ...head.children]) }, ...rest],
  }
}

function excerptItem(item: ListItem, availableHeight: number, language: string): ListItem {
  const [head] = item.children
  if (head?.type !== 'paragraph') return item
  if (measureListItem(item, columns.full, body, 'normal') <= availableHeight) return item
  const shortenParagraph = (content: Paragraph, cap: number): Paragraph =>
    flattenInline(content.children).length > cap
      ? excerptParagraph(content, cap, language)
      : { ...content, data: { ...content.data, excerpt: true } }
  for (const cap of LENGTH_CAPS) {
    const candidate: ListItem = {
      ...item,
      data: { ...item.data, excerpt: true },
      children: [shortenParagraph(head, cap)],
    }
    if (measureListItem(candidate, columns.full, body, 'normal') <= availableHeight) return candidate
  }
  return { ...item, data: { ...item.data, excerpt: true }, children: [excerptParagraph(head, 20, language)] }
}

function fitsInColumns(items: ListItem[], availableHeight: number): boolean {
  if (items.length < MIN_FOR_COLUMNS || items.some(item => item.children.length > 1)) return false
  const heights = items.map(item => measureListItem(item, columns.half, body, 'normal') + gaps.item)
  const line = body.size * body.lineHeight
  return (
    heights.every(height => height <= 2 * line + gaps.item + 1) &&
    heights.reduce((sum, height) => sum + height, 0) / 2 + Math.max(...heights) <= availableHeight
  )
}

/**
 * Splits `count` items into the fewest parts that all fit, as evenly as possible (13 → 5, 4, 4). Range ends are
 * exclusive. A part with one item always counts as fitting.
 */
export function splitEvenly(count: number, fits: (from: number, to: number) => boolean): [number, number][] {
  for (let parts = 1; parts < count; parts++) {
    const ranges = createEvenRanges(count, parts)
    if (ranges.every(([from, to]) => to - from === 1 || fits(from, to))) return ranges
  }
  return createEvenRanges(count, Math.max(count, 1))
}

function createEvenRanges(count: number, parts: number): [number, number][] {
  const size = Math.floor(count / parts)
  const larger = count % parts
  let from = 0
  return Array.from({ length: parts }, (_, i): [number, number] => {
    const to = from + size + (i < larger ? 1 : 0)
    const range: [number, number] = [from, to]
    from = to
    return range
  })
}
