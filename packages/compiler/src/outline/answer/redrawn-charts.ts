/** Nothing can check a redrawn chart, so the audience and the author must know of it. */
import type { Deck } from '../../model/deck.ts'
import type { Slide } from '../../model/slide.ts'
import type { CitedArticle } from '../cited-article.ts'
import { findNodes } from '../../model/tree.ts'
import { listDrawingParts } from '../count-minutes.ts'

export const MISSING_CREDIT =
  'a redrawn chart needs <!-- slide: credit Redrawn, approximate -->. If no value is read from a figure, credit its real source'

const RE_REDRAWN = /redr[ae]w|redessin|redibuj|redesenh|ridisegn|(?:nach|neu )gezeichnet|перерис|重绘|描き直/i
/** It isn't closed, and has no right angles or arcs. */
const RE_FREE_PATH = /^M[-\d .LCSQT]+$/
/** A connector has fewer. */
const MIN_COORDINATES = 20

function isDataLine(path: string): boolean {
  return RE_FREE_PATH.test(path) && path.split(/[^\d.]+/).length > MIN_COORDINATES
}

/** A line with many points counts too, because a model may forget the credit, or write it in any language. */
export function listRedrawnSlides({ slides }: Deck, { blocks }: CitedArticle): Slide[] {
  const hasFigure = blocks.some(({ node }) => findNodes(node, 'image').length > 0)
  const hasDataLine = (slide: Slide) => [...listDrawingParts(slide)].some(isDataLine)

  return slides.filter(slide => RE_REDRAWN.test(slide.config.credit ?? '') || (hasFigure && hasDataLine(slide)))
}

export function checkRedrawnCredits(deck: Deck, article: CitedArticle): { line: number; message: string }[] {
  const isMissing = (credit = '') => credit === '' || (/redrawn/i.test(credit) && !/approximate/i.test(credit))

  return listRedrawnSlides(deck, article)
    .filter(({ config }) => isMissing(config.credit))
    .map(({ source }) => ({ line: source.first, message: MISSING_CREDIT }))
}
