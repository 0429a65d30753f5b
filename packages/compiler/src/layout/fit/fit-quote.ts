import type { Blockquote, Paragraph, RootContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import type { FitContext } from './context.ts'
import { isParagraph, sortByOrder } from '../../model/slide.ts'
import { body as bodyType, columns } from '../../text/measure/geometry.ts'
import { measureBlocks } from '../../text/measure/heights.ts'
import { flattenInline, sliceInline, splitSentences } from '../../text/prose/split-sentences.ts'
import { parseContent } from '../layouts/content.ts'
import { arrangeQuote, parseQuote } from '../layouts/quote.ts'
import { condense } from '../selection/shorten-text.ts'
import { getSlideSpace } from './arrange-slide.ts'
import { fitLead, reportShortened } from './fit-text.ts'
import { getAvailableHeight } from './fit-title.ts'
import { splitEvenly } from './split-evenly.ts'

/** A quotation that needs more slides is shortened instead. */
const MAX_PARTS = 4
const MAX_SENTENCES = 40
/** A closing line may need one more line in the quotation's narrower column. */
const CLOSING_ALLOWANCE = 34

/** Splits a quotation that is too long between its sentences, or else shortens it. */
export function fitQuote(slide: Slide, context: FitContext): Slide[] {
  const quote = slide.body.find((block): block is Blockquote => block.type === 'blockquote')
  if (!quote) return [slide]
  const lead = fitLead(slide, getAvailableHeight(slide), context, quote)
  const notes = sortByOrder([...slide.notes, ...lead.moved])
  const { paragraphs, attribution } = parseQuote(quote)
  const space = getSlideSpace(slide, context.language)
  const reserved = slide.reservedHeight ? slide.reservedHeight + CLOSING_ALLOWANCE : 0
  const createBody = (children: Paragraph[], hasLead: boolean): RootContent[] => [
    ...(hasLead ? lead.shown : []),
    { ...quote, children: [...children, ...attribution] },
  ]
  const fits = (body: RootContent[]) => arrangeQuote(parseContent(body), space, reserved) !== undefined

  const sentences = paragraphs.flatMap(block =>
    splitSentences(flattenInline(block.children), context.language).map(range => ({ block, ...range })),
  )
  const createPart = (from: number, to: number) => {
    const some = sentences.slice(from, to)
    const slice = (block: Paragraph): Paragraph[] => {
      const [first, last] = [some.find(each => each.block === block), some.findLast(each => each.block === block)]
      return first && last ? [{ ...block, children: sliceInline(block.children, first.start, last.end) }] : []
    }
    return createBody(paragraphs.flatMap(slice), from === 0)
  }
  const fitsPart = (from: number, to: number) => fits(createPart(from, to))
  const measurePart = (from: number, to: number) => measureBlocks(createPart(from, to), columns.full, bodyType, 'huge')
  const ranges = sentences.length > MAX_SENTENCES ? [] : splitEvenly(sentences.length, fitsPart, measurePart)
  const parts = ranges.map(([from, to]) => createPart(from, to))
  if (parts.length > 0 && parts.length <= MAX_PARTS && parts.every(fits))
    return parts.map((body, i) => ({ ...slide, body, notes: i === 0 ? notes : [] }))

  const createExcerpt = (blocks: RootContent[]): RootContent[] => [
    ...lead.shown,
    { ...quote, children: blocks.filter(isParagraph), data: { ...quote.data, excerpt: true } },
  ]
  const { shown } = condense(paragraphs, context.language, blocks => fits(createExcerpt([...blocks, ...attribution])))
  const short =
    shown.length > 0
      ? [...shown, ...attribution]
      : condense(paragraphs, context.language, blocks => fits(createExcerpt(blocks))).shown
  reportShortened('quote', slide.source.first, context)
  return [{ ...slide, body: createExcerpt(short), notes: sortByOrder([...notes, quote]) }]
}
