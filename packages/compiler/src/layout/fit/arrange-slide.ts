import type { Json, LayoutName } from '../../model/deck-config.ts'
import type { Slide } from '../../model/slide.ts'
import type { Arrangement, SlideSpace } from '../layouts/definition.ts'
import { parseContent } from '../layouts/content.ts'
import { getPlacedBlocks, getRole, LAYOUT_NAMES, LAYOUTS, resolveLayout } from '../layouts/registry.ts'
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

/** Lists the layouts to try. A fallback layout that the author requested has no rivals. */
function listCandidates(slide: Slide, requested: LayoutName | undefined): LayoutName[] {
  // The minimap needs the corner of the standard frame.
  if (slide.layout === requested || slide.config.actor || slide.config.picture) return [slide.layout]
  const names = LAYOUT_NAMES.filter(layout => getRole({ layout }) === getRole(slide))
  return requested && names.includes(requested) ? [requested, ...names] : names
}

/** Gives a slide the first layout that shows all its content. Returns undefined if there is none. */
export function arrangeSlide(slide: Slide, language: string): Slide | undefined {
  if (hasFixedLayout(slide)) return undefined
  const content = parseContent(getPlacedBlocks(slide))
  const space = getSlideSpace(slide, language)
  const requested = slide.config.layout && resolveLayout(slide.config.layout)
  for (const layout of listCandidates(slide, requested)) {
    const isRequested = layout === requested || slide.config.picture !== undefined
    const arrangement = LAYOUTS[layout].arrange?.(content, { ...space, isRequested })
    if (arrangement) return applyArrangement({ ...slide, layout }, arrangement)
  }
  return undefined
}

/** Returns undefined if the layout can't show all of the slide's content. */
export function arrangeInLayout(slide: Slide, layout: LayoutName, space: SlideSpace): Slide | undefined {
  const arrangement = LAYOUTS[layout].arrange?.(parseContent(getPlacedBlocks(slide)), space)
  return arrangement && applyArrangement({ ...slide, layout }, arrangement)
}

function applyArrangement(slide: Slide, { sizes, body = slide.body, props }: Arrangement): Slide {
  const { size, columns, formulaScale, ...kept } = slide.props
  const lengths = Object.entries(sizes).map(([name, px]): [string, Json] => [`${name}Size`, px])
  return { ...slide, body, props: { ...kept, ...Object.fromEntries(lengths), ...props } }
}
