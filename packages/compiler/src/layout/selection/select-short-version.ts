import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import { completeSelection } from './complete-selection.ts'

/** With `short`, keeps the slides marked so, and those that come with them. */
export function selectShortVersion(slides: Slide[], { options }: TransformContext): Slide[] {
  if (!options.short) return slides

  const marked = slides.filter(({ config }) => config.short)
  return completeSelection(marked, slides)
}
