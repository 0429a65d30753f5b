import type { EditedSlide } from '../../model/compile-options.ts'
import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import { createText } from '../../model/nodes.ts'
import { assignRouteAliases } from '../links/route-aliases.ts'
import { hyphenateAliases } from '../migrations/hyphenate-aliases.ts'
import { createEmptySlide } from '../slides/create-slide.ts'

/** Holds the place and the time of a slide that only the edited deck has. */
function createPlaceholder({ alias, title, minutes = 1, short, isEnding }: EditedSlide, previous: Slide): Slide {
  const slide = createEmptySlide(alias, [createText(title)], previous.source)
  return { ...slide, layout: isEnding ? 'end' : slide.layout, config: { isOwn: true, minutes, short } }
}

/** Gives the slides the order and times of a hand-edited deck, so that `--short` and `--minutes` select from those. */
export function followEditedDeck(slides: Slide[], context: TransformContext): Slide[] {
  const { editedSlides } = context.options
  if (!editedSlides) return slides

  const aliased = assignRouteAliases(slides)
  const byAlias = new Map(hyphenateAliases(aliased, context).map(({ alias }, index) => [alias, aliased[index]!]))

  // The cover has the headmatter, so it stays first.
  const result = aliased.slice(0, 1)
  for (const edited of editedSlides) {
    const slide = edited.isAdded ? createPlaceholder(edited, result.at(-1)!) : byAlias.get(edited.alias)
    // A later transform inserts the dividers and the custom slides.
    if (!slide) continue

    const config = { ...slide.config, short: edited.short }
    if (edited.minutes !== undefined) config.minutes = edited.minutes
    result[slide === aliased[0] ? 0 : result.length] = { ...slide, config }
  }
  return result
}
