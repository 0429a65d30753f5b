import type { Blockquote } from 'mdast'
import type { Slide } from '../slide.ts'
import type { FitContext } from './context.ts'
import { columns, indents, posterQuote, quote as quoteType } from '../measure/geometry.ts'
import { blocksHeight } from '../measure/heights.ts'
import { inOrder } from '../slide.ts'
import { plainText } from '../tree.ts'
import { fitLead } from './list.ts'
import { asPoster, posterSize } from './poster.ts'
import { roomOf } from './title.ts'
import { condense, SPARE, withSize } from './words.ts'

/**
 * How a paragraph begins that says whose words these are.
 * The layout looks for the same (src/components/reader/quotation.ts).
 */
export const RE_BY = /^\s*(?:[—–―]|--?)\s*(?=\p{L})/u

/** Fits a quote: the smaller type, then its key sentences with the whole in the notes. */
export function fitQuote(slide: Slide, context: FitContext): Slide[] {
  const quote = slide.body.find((block): block is Blockquote => block.type === 'blockquote')
  if (!quote)
    return [slide]
  const room = roomOf(slide)
  const lead = fitLead(slide.body.filter(block => block !== quote), room, context)
  const notes = inOrder([...slide.notes, ...lead.moved])
  const width = columns.full - indents.quote - 3
  const poster = lead.shown.length === 0 ? posterOf(quote, room) : undefined
  if (poster)
    return [asPoster({ ...slide, body: [quote], notes }, poster)]
  for (const size of ['large', 'normal', 'small'] as const) {
    const spare = size === 'large' ? SPARE : 0
    if (lead.height + blocksHeight(quote.children, width, quoteType, size) + spare <= room)
      return [withSize({ ...slide, body: [...lead.shown, quote], notes }, size)]
  }
  const { shown } = condense(quote.children, context.language, blocks =>
    lead.height + blocksHeight(blocks, width, quoteType, 'normal') <= room)
  context.report.warn(slide.source.first, 'quote shortened on its slide; the whole of it is in the notes')
  const short: Blockquote = {
    ...quote,
    children: shown as Blockquote['children'],
    data: { ...quote.data, excerpt: true },
  }
  return [{ ...slide, body: [...lead.shown, short], notes: inOrder([...notes, quote]) }]
}

/** The size in px at which a short quotation fills its slide, with who said it below. */
function posterOf({ children }: Blockquote, room: number): number | undefined {
  const { indent, by: { size, above } } = posterQuote
  const last = children.at(-1)!
  const by = children.length > 1 && RE_BY.test(plainText(last)) ? last : undefined
  const width = columns.full - indent
  const below = by ? blocksHeight([by], width, { size, small: size, lineHeight: 1.4 }, 'normal') + above : 0
  return posterSize(by ? children.slice(0, -1) : children, width, room - below)
}
