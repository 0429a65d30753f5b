import type { List, ListItem, RootContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import type { SizeName } from '../../text/measure/heights.ts'
import type { FitContext } from './context.ts'
import type { Sliceable } from './list-slices.ts'
import { withData } from '../../model/nodes.ts'
import { getLineOffsetOfBody, sortByOrder } from '../../model/slide.ts'
import { sum } from '../../model/sum.ts'
import { body, columns, gaps } from '../../text/measure/geometry.ts'
import { getItemGap, measureListItem } from '../../text/measure/heights.ts'
import { ITEM_LENGTH_CAPS, shortenItem, shortenNestedItem } from '../selection/shorten-list-item.ts'
import { fitLead, fitText, reportShortened, setSlideSize, SPARE_HEIGHT } from './fit-text.ts'
import { getAvailableHeight } from './fit-title.ts'
import { createPartSlicer, toSliceableItem, toSliceableList } from './list-slices.ts'
import { splitEvenly } from './split-evenly.ts'

/** Minimum number of items for a two-column list. */
const MIN_FOR_COLUMNS = 6
/** Sizes to try when there is spare space. */
const LARGER_SIZES = ['huge', 'large', 'medium'] as const

/** Fits a list by trying, in order: one column, two columns, a smaller font, and splitting it into even parts. */
export function fitList(slide: Slide, context: FitContext): Slide[] {
  const list = slide.body.find((block): block is List => block.type === 'list')
  if (!list) return [slide]
  const availableHeight = getAvailableHeight(slide)
  const lead = fitLead(slide, availableHeight, context, list)
  const { shown, getNotes } = fitItems(list, availableHeight - lead.height, context, slide)
  const items = shown.slice(0, shown.count).children
  const measureItems = createItemMeasurer()
  const sumHeights = (parts: number[], size: SizeName = 'normal') =>
    sum(parts) + Math.max(0, parts.length - 1) * getItemGap(size)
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
    if (above + sumHeights(measureItems(items, size), size) + SPARE_HEIGHT <= availableHeight)
      return [setSlideSize(createSlide(items), size)]
  }
  if (above + sumHeights(measureItems(items, 'normal')) <= availableHeight) return [createSlide(items)]
  if (fitsInColumns(items, availableHeight - above))
    return [{ ...createSlide(items), props: { ...slide.props, columns: 2 } }]
  if (above + sumHeights(measureItems(items, 'small'), 'small') <= availableHeight)
    return [setSlideSize(createSlide(items), 'small')]

  const measurePart = (from: number, to: number, size: SizeName) =>
    (from === 0 ? above : 0) + sumHeights(measureItems(shown.slice(from, to).children, size), size)
  const measureRange = (from: number, to: number) => measurePart(from, to, 'normal')
  const parts = splitEvenly(shown.count, (from, to) => measureRange(from, to) <= availableHeight, measureRange)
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

/** Returns a function that measures items at full width. The split tries each in many ranges, so it has a cache. */
function createItemMeasurer(): (items: ListItem[], size: SizeName) => number[] {
  const cache = new WeakMap<ListItem, Partial<Record<SizeName, number>>>()

  function measureItem(item: ListItem, size: SizeName): number {
    const heights = cache.get(item) ?? {}
    cache.set(item, heights)
    return (heights[size] ??= measureListItem(item, columns.full, body, size))
  }

  return (items, size) => items.map(item => measureItem(item, size))
}

/** Returns the paragraph of a single-item list, which needs no bullet. */
function unwrapSingleItem(list: List, [only, ...others]: ListItem[]): RootContent | undefined {
  const [block, ...more] = only?.children ?? []
  const isPlain = others.length + more.length === 0 && !list.ordered && typeof only?.checked !== 'boolean'
  return isPlain && block?.type === 'paragraph' ? withData(block, { order: list.data?.order }) : undefined
}

function getItemsSource(slide: Slide, list: List): Slide['source'] {
  const above = getLineOffsetOfBody(slide)
  const first = list.children[0]?.position?.start.line
  const last = list.children.at(-1)?.position?.end.line
  return first && last ? { first: first + above, last: last + above } : slide.source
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
  const sliceNotes = createPartSlicer(notes)
  return {
    shown: toSliceableList(list, shown),
    getNotes: (from, to) =>
      sliceNotes(from, to).flatMap(({ index, value }) => {
        const start = list.ordered ? (list.start ?? 1) + index : undefined
        return value ? [{ ...list, start, children: [value], data: { order: list.data?.order } }] : []
      }),
  }
}

function fitsItem(item: ListItem, availableHeight: number): boolean {
  return measureListItem(item, columns.full, body, 'normal') <= availableHeight
}

function fitWholeItem(item: ListItem, availableHeight: number, context: FitContext, slide: Slide): FittedItem {
  const short = shortenItem(item, context.language, some => fitsItem(some, availableHeight))
  const shown = { count: 1, slice: () => short }
  if (short === item) return { shown }

  if (item.children.length > 1) {
    const line = item.position ? item.position.start.line + getLineOffsetOfBody(slide) : slide.source.first
    reportShortened('list item', line, context)
  }
  return { shown, whole: { count: 1, slice: () => item } }
}

/** Cuts an item whose sublists are taller than a slide. Returns undefined if a child can't fit below its parents. */
function fitTallParent(item: ListItem, availableHeight: number, { language }: FitContext): FittedItem | undefined {
  const fits = (some: ListItem) => fitsItem(some, availableHeight)
  if (!item.children.some(child => child.type === 'list') || fits(item)) return undefined
  const whole = toSliceableItem(item, fits)
  for (const cap of ITEM_LENGTH_CAPS) {
    const slice = (from: number, to: number) => {
      const full = whole.slice(from, to)
      const short = shortenNestedItem(full, cap, language)
      return short === full ? full : withData(short, { excerpt: true })
    }
    if (Array.from({ length: whole.count }).every((_, at) => fits(slice(at, at + 1))))
      return { shown: { count: whole.count, slice }, whole }
  }
  return undefined
}

function fitsInColumns(items: ListItem[], availableHeight: number): boolean {
  if (items.length < MIN_FOR_COLUMNS || items.some(item => item.children.length > 1)) return false
  const heights = items.map(item => measureListItem(item, columns.half, body, 'normal') + gaps.item)
  const line = body.size * body.lineHeight
  return (
    heights.every(height => height <= 2 * line + gaps.item + 1) &&
    sum(heights) / 2 + Math.max(...heights) <= availableHeight
  )
}
