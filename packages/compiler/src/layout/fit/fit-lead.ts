import type { RootContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import type { FitContext } from './context.ts'
import { isParagraph } from '../../model/slide.ts'
import { measureCaption } from '../layouts/measure.ts'
import { condense } from '../selection/shorten-text.ts'

/** Share of the available height that the text above a figure may take. */
const MAX_LEAD_SHARE = 0.4

/** The text above a figure. */
export interface Lead {
  shown: RootContent[]
  /** For the notes. */
  moved: RootContent[]
  height: number
}

/** Fits the blocks of a slide's body, other than its figure, into their share of the height. */
export function fitLead({ body }: Slide, availableHeight: number, context: FitContext, figure?: RootContent): Lead {
  const blocks = body.filter(block => block !== figure)
  if (blocks.length === 0) return { shown: [], moved: [], height: 0 }

  const measure = (some: RootContent[]) => measureCaption(some.filter(isParagraph))
  const { shown, moved } = condense(blocks, context.language, some => measure(some) <= availableHeight * MAX_LEAD_SHARE)
  return { shown, moved, height: measure(shown) }
}
