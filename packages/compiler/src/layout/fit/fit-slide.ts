import type { RootContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import type { FitStrategy } from '../layouts/definition.ts'
import type { FitContext, Refitter } from './context.ts'
import { isImageBlock, isText } from '../../model/blocks.ts'
import { createReporter } from '../../model/diagnostics.ts'
import { toPlainText } from '../../model/nodes.ts'
import { isIllustrated } from '../../model/slide.ts'
import { parseContent, toCaptionedFigure } from '../layouts/content.ts'
import { measureClosing } from '../layouts/measure.ts'
import { getPlacedBlocks, getRole, LAYOUTS, placeBlocks } from '../layouts/registry.ts'
import { arrangeSlide, hasFixedLayout } from './arrange-slide.ts'
import { fitCode, hasPartDirective } from './fit-code.ts'
import { fitComparison } from './fit-comparison.ts'
import { fitList } from './fit-list.ts'
import { fitQuote } from './fit-quote.ts'
import { fitStack, tryFitDiagramStack, tryFitStack } from './fit-stacked-blocks.ts'
import { fitTable } from './fit-table.ts'
import { fitText, setSlideSize } from './fit-text.ts'
import { fitTitle } from './fit-title.ts'

const FITTERS: Record<FitStrategy, (slide: Slide, context: FitContext, refit: Refitter) => Slide[]> = {
  text: fitText,
  list: fitList,
  code: fitCode,
  table: fitTable,
  quote: fitQuote,
  comparison: fitComparison,
  stack: fitStack,
}

/**
 * Returns the slides that a slide's content needs. They keep their blocks and their fallback layout, because a later
 * step may change their titles. `applyLayouts` then arranges those that are marked `isArranged`.
 */
export function fitSlide(input: Slide, context: FitContext): Slide[] {
  const slide = fitTitle(toFallbackLayout(input), context)
  // Stacked blocks were merged because they fit, and must not be split for the sake of a caption.
  const mustBeWhole = slide.isVerbatim || (input.layout !== slide.layout && LAYOUTS[input.layout].fit === 'stack')
  const whole = mustBeWhole ? fitWhole(slide, context.language, true) : undefined
  if (whole) return [whole]
  return slide.isVerbatim ? [setSlideSize(slide, 'small')] : fitContent(slide, context)
}

/** Whether a slide shows all its content without being split or shortened. */
export function fitsOnOneSlide(slide: Slide, language: string): boolean {
  return fitWhole(fitTitle(toFallbackLayout(slide), { language, report: createReporter('') }), language) !== undefined
}

/**
 * Puts blocks on a slide, in their order. The slide gets the fallback layout for their kind; the final one is chosen
 * once its title is known.
 * @returns the slide, and whether it shows the blocks without being split or shortened
 */
export function layOutBlocks(slide: Slide, blocks: RootContent[], language: string): { slide: Slide; fits: boolean } {
  const placed = placeBlocks(slide, blocks)
  return { slide: placed, fits: fitsOnOneSlide(placed, language) }
}

/** Replaces a layout that was only requested, or that no longer suits the content, with the one that can fit it. */
function toFallbackLayout(slide: Slide): Slide {
  const { fit, slot } = LAYOUTS[slide.layout]
  if (getRole(slide) !== 'content') return slide
  if (isIllustrated(slide)) return slot && fit ? slide : { ...slide, layout: 'picture' }
  const hasImage = slide.slots.length > 0 && slide.slots.every(({ nodes }) => nodes.every(isImageBlock))
  if (hasFixedLayout(slide)) return slide
  const isPlacedBesideImage = hasImage && slot && fit && (slide.config.picture || !slide.body.every(isText))
  const placed = isPlacedBesideImage ? slide : placeBlocks(slide, toCaptionedFigure(getPlacedBlocks(slide)))
  const requested = slide.config.layout
  const [own, other] = [LAYOUTS[placed.layout], requested && LAYOUTS[requested]]
  const isEquivalent = requested && other?.matches && other.fit === own.fit && other.slot === own.slot
  return isEquivalent ? { ...placed, layout: requested } : placed
}

function hasRoomForImage(slide: Slide, language: string): boolean {
  const arranged = arrangeSlide(slide, language)
  return arranged !== undefined && LAYOUTS[arranged.layout].placesImage === true
}

function fitWhole(slide: Slide, language: string, canStack = slide.isVerbatim): Slide | undefined {
  if (slide.body.some(isImageBlock) && !hasRoomForImage(slide, language))
    return slide.isVerbatim ? tryFitDiagramStack(slide) : undefined

  const [only, ...others] = fitContent(slide, { language, report: createReporter('') })
  const getText = (some: Slide) => toPlainText(getPlacedBlocks(some)).replaceAll(/\s/g, '')
  if (only && others.length === 0 && getText(only) === getText(slide)) return only
  return canStack && getRole(slide) === 'content' && slide.slots.length === 0
    ? tryFitStack({ ...slide, layout: 'stack' })
    : undefined
}

function fitContent(slide: Slide, context: FitContext): Slide[] {
  const { language } = context
  if (!hasPartDirective(slide, context) && arrangeSlide(slide, language)) return [{ ...slide, isArranged: true }]
  const parts = fitInFallbackLayout(slide, context)
  // The parts of one figure look alike. Those of a stack have been fitted one by one.
  const layouts = new Set(parts.map(part => (part.isArranged ? undefined : arrangeSlide(part, language)?.layout)))
  return layouts.size === 1 && !layouts.has(undefined) ? parts.map(part => ({ ...part, isArranged: true })) : parts
}

/** Shrinks, splits or shortens a slide's content. A closing line goes below the last part. */
export function fitInFallbackLayout(input: Slide, context: FitContext): Slide[] {
  const slide = { ...input, isArranged: false }
  const { fit = 'stack', hasCaption } = LAYOUTS[slide.layout]
  const { closing } = parseContent(hasCaption ? slide.body : [])
  const refit = (part: Slide) => fitContent(toFallbackLayout(part), context)
  if (closing.length === 0) return FITTERS[fit](slide, context, refit)
  const body = slide.body.slice(0, -closing.length)
  return FITTERS[fit]({ ...slide, body, reservedHeight: measureClosing(closing) }, context, refit).map(
    (part, i, parts) =>
      i === parts.length - 1
        ? {
            ...part,
            reservedHeight: 0,
            body: [...part.body, ...closing],
            source: { ...part.source, last: slide.source.last },
          }
        : { ...part, reservedHeight: 0 },
  )
}
