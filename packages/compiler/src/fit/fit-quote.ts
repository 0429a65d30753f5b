import type { Blockquote } from 'mdast'
import type { Slide } from '../slide.ts'
import type { FitContext } from './context.ts'
import { toPlainText } from '../markdown/nodes.ts'
import { columns, indents, posterQuote, quote as quoteType } from '../measure/geometry.ts'
import { measureBlocks } from '../measure/heights.ts'
import { sortByOrder } from '../slide.ts'
import { fitLead } from './list.ts'
import { applyPosterSize, findPosterSize } from './poster-font-size.ts'
import { condense } from './shorten-text.ts'
import { setSlideSize, SPARE_HEIGHT } from './text.ts'
import { getAvailableHeight } from './title.ts'

/**
 * The start of an attribution paragraph.
 * The layout uses the same pattern (src/components/reader/mark-quote-attribution.ts).
 */
export const RE_ATTRIBUTION = /^\s*(?:[—–―]|--?)\s*(?=\p{L})/u

/** Fits a quote by reducing the font size, then showing its key sentences and moving the full text to the notes. */
export function fitQuote(slide: Slide, context: FitContext): Slide[] {
  const quote = slide.body.find((block): block is Blockquote => block.type === 'blockquote')
  if (!quote) return [slide]
  const availableHeight = getAvailableHeight(slide)
  const lead = fitLead(
    slide.body.filter(block => block !== quote),
    availableHeight,
    context,
  )
  const notes = sortByOrder([...slide.notes, ...lead.moved])
  const width = columns.full - indents.quote - 3
  const poster = lead.shown.length === 0 ? findQuotePosterSize(quote, availableHeight) : undefined
  if (poster) return [applyPosterSize({ ...slide, body: [quote], notes }, poster)]
  for (const size of ['large', 'normal', 'small'] as const) {
    const spare = size === 'large' ? SPARE_HEIGHT : 0
    if (lead.height + measureBlocks(quote.children, width, quoteType, size) + spare <= availableHeight)
      return [setSlideSize({ ...slide, body: [...lead.shown, quote], notes }, size)]
  }
  const { shown } = condense(
    quote.children,
    context.language,
    blocks => lead.height + measureBlocks(blocks, width, quoteType, 'normal') <= availableHeight,
  )
  context.report.warn(
    slide.source.first,
    'quote shortened on its slide; the full text is in the notes',
    'text-shortened',
  )
  const short: Blockquote = {
    ...quote,
    children: shown as Blockquote['children'],
    data: { ...quote.data, excerpt: true },
  }
  return [{ ...slide, body: [...lead.shown, short], notes: sortByOrder([...notes, quote]) }]
}

/** Finds the font size in px at which a short quote and its attribution fill the slide. */
function findQuotePosterSize({ children }: Blockquote, availableHeight: number): number | undefined {
  const {
    indent,
    by: { size, above },
  } = posterQuote
  const last = children.at(-1)!
  const attribution = children.length > 1 && RE_ATTRIBUTION.test(toPlainText(last)) ? last : undefined
  const width = columns.full - indent
  const below = attribution
    ? measureBlocks([attribution], width, { size, small: size, lineHeight: 1.4 }, 'normal') + above
    : 0
  return findPosterSize(attribution ? children.slice(0, -1) : children, width, availableHeight - below)
}
