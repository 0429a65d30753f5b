import type { RootContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import type { FitContext } from '../fit/context.ts'
import { isLabel, isProse } from '../../model/blocks.ts'
import { createReporter } from '../../model/diagnostics.ts'
import { createParagraph, sortByOrder } from '../../model/slide.ts'
import { listSentences } from '../../text/prose/list-sentences.ts'
import { fitSlide, fitsOnOneSlide } from '../fit/fit-slide.ts'
import { excludeExcerpts } from './excerpts.ts'
import { needsPrevious } from './sentence-runs.ts'

/** Keeps only the last sentence of an automatic caption if the rest would split its figure or displace the caption. */
export function shortenCaption(slide: Slide, context: FitContext): Slide {
  const { language } = context
  const caption = slide.body
    .filter(isProse)
    .filter(
      block => block.data?.leadsToFigure && !block.data.isPinned && block.data.passage === undefined && !isLabel(block),
    )
  const sentences = caption.flatMap(block => listSentences(block, language))
  const last = sentences.at(-1)
  const isOneFigure = slide.body.filter(block => !isProse(block)).length === 1
  if (!last || sentences.length === 1 || needsPrevious(last) || !isOneFigure || fitsOnOneSlide(slide, language))
    return slide
  const ending = last.opensParagraph ? last.block : createParagraph(last.nodes, last.block, true)
  const moved: RootContent[] = caption.filter(block => block !== ending)
  const shorter = {
    ...slide,
    body: slide.body.flatMap(block => (block === last.block ? [ending] : moved.includes(block) ? [] : [block])),
    notes: sortByOrder([...slide.notes, ...excludeExcerpts(moved)]),
  }
  const silent = { ...context, report: createReporter('') }
  const [before, after] = [fitSlide(slide, silent), fitSlide(shorter, silent)]
  return after.length < before.length || !before[0]?.body.some(isProse) ? shorter : slide
}
