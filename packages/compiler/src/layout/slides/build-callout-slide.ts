import type { PositionedDirective } from '../../model/directive.ts'
import type { Slide } from '../../model/slide.ts'
import type { BlockGroup } from '../selection/group-blocks.ts'
import type { SectionInput, SlideContext } from './create-slide.ts'
import { isNotesOnly } from '../../model/blocks.ts'
import { getStartLine } from '../../model/nodes.ts'
import { sortByOrder } from '../../model/slide.ts'
import { isCalloutList } from '../../text/code/callout-markers.ts'
import { arrangeSlide } from '../fit/arrange-slide.ts'
import { placeBlocks } from '../layouts/registry.ts'
import { selectLead } from '../selection/excerpts.ts'
import { createSlideFrom } from './create-slide.ts'

/** These directives would move other content if code and its list became one slide. */
export function dependsOnSlideBreaks({ text, together, nthSlide = 1 }: PositionedDirective): boolean {
  return Boolean(text || together) || nthSlide > 1
}

/** A directive targets a slide until the next one starts. */
function needsOwnSlides({ source }: Slide, following: BlockGroup | undefined, { article }: SlideContext): boolean {
  const start = following?.figure ?? following?.prose[0]
  const end = start ? getStartLine(start, article) : Infinity
  return article.slideDirectives.filter(dependsOnSlideBreaks).some(({ line }) => line >= source.first && line < end)
}

/**
 * Puts the code of one group and the callouts of the next on one slide. Returns undefined for other groups, or if the
 * two don't fit.
 */
export function buildCalloutSlide([group, next, following]: BlockGroup[], input: SectionInput): Slide | undefined {
  if (!group || !next) return undefined

  const { config, context } = input
  const { figure: code } = group
  const { figure: list } = next
  const between = [...group.after, ...next.prose]
  if (config.layout || code?.type !== 'code' || !isCalloutList(list, code) || !between.every(isNotesOnly))
    return undefined

  const text = [...group.prose, ...between, ...next.after]
  const { shown, notes } = selectLead(text, context, config)
  const slide = createSlideFrom([...text, code, list], input, { notes })

  // A later pass moves the text to a slide of its own if it leaves too little room.
  const fits = arrangeSlide(placeBlocks({ ...slide, isPart: true }, [code, list]), context.language) !== undefined
  if (!fits || needsOwnSlides(slide, following, context)) return undefined

  return placeBlocks(slide, sortByOrder([...shown, code, list]))
}
