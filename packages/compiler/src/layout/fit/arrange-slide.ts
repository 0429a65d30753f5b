import type { Json, LayoutName } from '../../model/deck-config.ts'
import type { Slide } from '../../model/slide.ts'
import type { Arrangement, SlideSpace } from '../layouts/definition.ts'
import { isProse } from '../../model/blocks.ts'
import { parseContent } from '../layouts/content.ts'
import { isShrunkByText } from '../layouts/images.ts'
import { getPlacedBlocks, getRole, LAYOUT_NAMES, LAYOUTS } from '../layouts/registry.ts'
import { getAvailableHeight, getMeasuredTitle } from './fit-title.ts'

/** Whether a slide's content was placed by a config or by the author's columns and pauses, and must stay as it is. */
export function hasFixedLayout({ body, slots, props }: Slide): boolean {
  return (
    props.gallery !== undefined ||
    slots.some(({ name, markup }) => name !== 'picture' || markup) ||
    body.some(({ data }) => data?.startsClick)
  )
}

export function getSlideSpace(slide: Slide, language: string): SlideSpace {
  return {
    title: getMeasuredTitle(slide),
    height: getAvailableHeight(slide),
    footnoteHeight: slide.footnoteHeight ?? 0,
    language,
    isRequested: false,
    isVerbatim: slide.isVerbatim,
  }
}

function getFootnoteHeight(slide: Slide, layout: LayoutName): number {
  return (LAYOUTS[layout].hasSideTitle ? slide.sideFootnoteHeight : slide.footnoteHeight) ?? 0
}

/** Whether a slide's text leaves its image too little room. */
export function shrinksImage(slide: Slide, language: string): boolean {
  const isAutomatic = !hasFixedLayout(slide) && !slide.config.layout && !slide.config.picture
  return isAutomatic && isShrunkByText(parseContent(getPlacedBlocks(slide)), getSlideSpace(slide, language))
}

/** Whether only the pauses in the text beside an image fix the layout, so that the image can still move. */
function hasPausedText(slide: Slide): boolean {
  return slide.layout === 'picture-text' && !slide.isVerbatim && !hasFixedLayout({ ...slide, body: [] })
}

/** Lists the layouts to try. A fallback layout that the author requested has no rivals. */
function listCandidates(slide: Slide, requested: LayoutName | undefined): LayoutName[] {
  if (hasFixedLayout(slide)) return hasPausedText(slide) ? [slide.layout] : []
  // The minimap needs the corner of the standard frame.
  if (slide.layout === requested || slide.config.actor || slide.config.picture) return [slide.layout]
  const names = LAYOUT_NAMES.filter(layout => getRole({ layout }) === getRole(slide))
  return requested && names.includes(requested) ? [requested, ...names] : names
}

/** Gives a slide the first layout that shows all its content. Returns undefined if there is none. */
export function arrangeSlide(slide: Slide, language: string): Slide | undefined {
  const content = parseContent(getPlacedBlocks(slide))
  const space = getSlideSpace(slide, language)
  const requested = slide.config.layout
  for (const layout of listCandidates(slide, requested)) {
    const isRequested = layout === requested || slide.config.picture !== undefined
    const footnoteHeight = getFootnoteHeight(slide, layout)
    const arrangement = LAYOUTS[layout].arrange?.(content, { ...space, isRequested, footnoteHeight })
    if (arrangement) return applyArrangement({ ...slide, layout }, arrangement)
  }
  return undefined
}

/** Returns undefined if the layout can't show all of the slide's content. */
function arrangeInLayout(slide: Slide, layout: LayoutName, space: SlideSpace): Slide | undefined {
  const footnoteHeight = getFootnoteHeight(slide, layout)
  const arrangement = LAYOUTS[layout].arrange?.(parseContent(getPlacedBlocks(slide)), { ...space, footnoteHeight })
  return arrangement && applyArrangement({ ...slide, layout }, arrangement)
}

function applyArrangement(slide: Slide, { sizes, body = slide.body, props }: Arrangement): Slide {
  const { size, columns, formulaScale, sideWidth, pictureAt, ...kept } = slide.props
  const lengths = Object.entries(sizes).map(([name, px]): [string, Json] => [`${name}Size`, px])
  return { ...slide, body, props: { ...kept, ...Object.fromEntries(lengths), ...props } }
}

/** The layouts for text alone. The first gives the item's name more weight. */
const TEXT_LAYOUTS = ['long-list', 'statement'] as const

function isTextItem({ listKey, isArranged, body, slots, config }: Slide): boolean {
  const isAutomatic = isArranged === true && !config.layout && !config.actor && slots.length === 0
  return listKey !== undefined && isAutomatic && body.length > 0 && body.every(isProse)
}

/** Arranges slides in the first layout that shows them all. Returns none if they already agree, or if none does. */
function arrangeAlike(slides: Slide[], language: string): Slide[] {
  if (new Set(slides.map(slide => arrangeSlide(slide, language)?.layout)).size === 1) return []

  for (const layout of TEXT_LAYOUTS) {
    const arranged = slides.flatMap(
      slide =>
        arrangeInLayout(slide, layout, { ...getSlideSpace(slide, language), isRequested: true, minRows: 1 }) ?? [],
    )
    if (arranged.length < slides.length) continue

    const textSize = Math.min(...arranged.map(({ props }) => Number(props.textSize)))
    return arranged.map(slide => ({ ...slide, props: { ...slide.props, textSize } }))
  }

  return []
}

/** Gives the slides of one list's items the same layout. Returns the arranged slide for each that it handles. */
export function arrangeListItems(slides: Slide[], language: string): Map<Slide, Slide> {
  const lists = new Map<Slide['listKey'], Slide[]>()
  for (const slide of slides.filter(isTextItem)) lists.set(slide.listKey, [...(lists.get(slide.listKey) ?? []), slide])

  return new Map(
    [...lists.values()].flatMap(items => arrangeAlike(items, language).map((slide, index) => [items[index]!, slide])),
  )
}
