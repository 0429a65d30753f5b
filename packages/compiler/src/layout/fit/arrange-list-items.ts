import type { Slide } from '../../model/slide.ts'
import { isProse } from '../../model/blocks.ts'
import { arrangeInLayout, arrangeSlide, getSlideSpace } from './arrange-slide.ts'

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
