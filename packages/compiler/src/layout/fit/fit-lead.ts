import type { RootContent } from 'mdast'
import type { FitContext } from './context.ts'
import { isParagraph } from '../../model/slide.ts'
import { measureCaption } from '../layouts/measure.ts'
import { condense } from '../selection/shorten-text.ts'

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
