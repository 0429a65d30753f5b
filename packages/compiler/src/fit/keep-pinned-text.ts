import type { Paragraph, RootContent } from 'mdast'
import type { Slide } from '../slide.ts'
import type { FitContext } from './context.ts'
import { createReporter } from '../diagnostics.ts'
import { getRole, placeBlocks } from '../layouts.ts'
import { toPlainText } from '../markdown/nodes.ts'
import { isProse } from '../prose/excerpts.ts'
import { flattenInline, sliceInline, splitSentences } from '../prose/split-sentences.ts'
import { splitSlide } from '../slide.ts'
import { fitSlide } from './fit-slide.ts'
import { getSlideBlocks } from './merge-slides.ts'

function isPinned(block: RootContent): block is Paragraph {
  return isProse(block) && block.data?.isPinned === true
}

function getLetters(blocks: RootContent[]): string {
  return toPlainText(blocks).replace(/[^\p{L}\p{N}]/gu, '')
}

/** Fits a slide. If that would cut text that the author asked for, the text gets as many slides as it needs. */
export function fitWithPinnedText(slide: Slide, context: FitContext): Slide[] {
  const pinned = slide.body.filter(isPinned)
  if (pinned.length === 0 || slide.isVerbatim || !['content', 'divider'].includes(getRole(slide)))
    return fitSlide(slide, context)
  const shown = getLetters(fitSlide(slide, { ...context, report: createReporter('') }).flatMap(getSlideBlocks))
  const parts = pinned.every(block => shown.includes(getLetters([block]))) ? [] : splitOffText(slide, context.language)
  return parts.length > 1 ? parts.flatMap(part => fitWithPinnedText(part, context)) : fitSlide(slide, context)
}

/** Separates the text from the figure or divider, or else halves it. */
function splitOffText(slide: Slide, language: string): Slide[] {
  const { body, slots } = slide
  const toText = (part: Slide): Slide => placeBlocks({ ...part, props: {}, cues: [] }, part.body)
  if (slots.length > 0 || getRole(slide) === 'divider')
    return [
      { ...slide, body: body.filter(block => !isProse(block)) },
      toText({ ...slide, body: body.filter(isProse), notes: [] }),
    ]
  const [only] = body
  const boundary = body.findIndex(block => isProse(block) !== isProse(only))
  const at = boundary < 0 ? Math.ceil(body.length / 2) : boundary
  const bodies = body.length === 1 && isProse(only) ? halve(only, language) : [body.slice(0, at), body.slice(at)]
  return splitSlide(slide, bodies).map(part => (part.body.every(isProse) ? toText(part) : part))
}

/** Splits a paragraph at the sentence nearest to its middle. */
function halve(block: Paragraph, language: string): Paragraph[][] {
  const flat = flattenInline(block.children)
  const sentences = splitSentences(flat, language)
  const at = Math.max(
    sentences.findLastIndex(({ start }) => start <= flat.length / 2),
    1,
  )
  const [before, after] = [sentences[at - 1], sentences[at]]
  if (!before || !after) return [[block]]
  return [
    [{ ...block, children: sliceInline(block.children, 0, before.end) }],
    [{ ...block, children: sliceInline(block.children, after.start, flat.length) }],
  ]
}
