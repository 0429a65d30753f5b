import type { PhrasingContent, RootContent } from 'mdast'
import type { InlineMath } from '../formulas/settle.ts'
import type { Size } from '../measure/heights.ts'
import type { Slide } from '../slide.ts'
import type { FitContext } from './context.ts'
import { isLabel, isLeadIn, isOpen } from '../blocks.ts'
import { body, columns, gaps } from '../measure/geometry.ts'
import { blocksHeight, px } from '../measure/heights.ts'
import { inOrder, isParagraph, paragraph, partsOf } from '../slide.ts'
import { fitCode } from './code.ts'
import { fitTable } from './table.ts'
import { roomOf } from './title.ts'
import { condense, fitWords, SPARE, withSize } from './words.ts'

/** A formula is set smaller down to this share of its size; beyond it, it breaks into lines where it can. */
const LEAST_SCALE = 0.7
/** Of the widths that a formula's boxes come to, a browser may need a little more. */
const SLACK = 0.97
/** Share of the room that words may have above a formula that is too large for a slide. */
const MOST_WORDS = 0.4
const sizes: readonly Size[] = ['large', 'medium', 'normal', 'small']

/** Blocks of any kind one below the other, at the largest type at which all of them fit; nothing where they don't. */
export function stacked(slide: Slide, from: Size = 'large'): Slide | undefined {
  const room = roomOf(slide)
  const tried = sizes.slice(sizes.indexOf(from))
  for (const [size, breaks] of [
    ...tried.map(size => [size, false] as const),
    ...tried.slice(-2).map(size => [size, true] as const),
  ]) {
    const width = columns.full / px(body, size)
    const blocks = breaks ? slide.body.map(block => inLines(block, width)) : slide.body
    const scale = scaleOf(blocks, width)
    const spare = size === 'large' || size === 'medium' ? SPARE : 0
    if (scale >= LEAST_SCALE * SLACK && blocksHeight(blocks, columns.full, body, size) + spare <= room)
      return withSize(scaled({ ...slide, body: blocks }, scale), size)
  }
  return undefined
}

/**
 * Fits blocks one below the other:
 * the smaller type, then on several slides, then shorter words with the whole in the notes. No figure is left out.
 */
export function fitStack(slide: Slide, context: FitContext): Slide[] {
  if (slide.body.length === 1 && isParagraph(slide.body[0]!))
    return fitWords({ ...slide, layout: 'statement' }, context)
  if (slide.body.length === 1 && slide.body[0]!.type === 'code')
    return fitCode({ ...slide, layout: 'code' }, context)
  const whole = stacked(slide)
  if (whole)
    return [whole]
  const end = endOfFirst(slide)
  if (end > 0)
    return partsOf(slide, [slide.body.slice(0, end), slide.body.slice(end)]).flatMap(part => fitStack(part, context))
  if (slide.body.some(({ type }) => type === 'code'))
    return fitCode({ ...slide, layout: 'code' }, context)
  if (slide.body.some(({ type }) => type === 'table'))
    return fitTable({ ...slide, layout: 'table' }, context)
  const width = columns.full / body.small
  const isFormula = ({ type }: RootContent) => type === 'math'
  const formulas = slide.body.filter(isFormula)
  const room = roomOf(slide)
  const { shown, moved } = condense(
    slide.body.filter(block => !isFormula(block)).map(block => inLines(block, width)),
    context.language,
    some => blocksHeight(some, columns.full, body, 'small') <= (formulas.length > 0 ? room * MOST_WORDS : room),
  )
  if (moved.length > 0)
    context.report.warn(slide.source.first, 'text shortened on its slide; the whole of it is in the notes')
  const blocks = inOrder([...formulas, ...shown])
  const left = room - blocksHeight(shown, columns.full, body, 'small') - gaps.block * formulas.length
  const scale = Math.min(
    scaleOf(blocks, width),
    formulas.length > 0 ? left / blocksHeight(formulas, columns.full, body, 'small') : 1,
  )
  return [withSize(scaled({ ...slide, body: blocks, notes: inOrder([...slide.notes, ...moved]) }, scale), 'small')]
}

/**
 * Where blocks that are too many for a slide are parted:
 * as much as fits stands on the first one, and words stay with the figure that they lead to.
 */
function endOfFirst(slide: Slide): number {
  const ends = slide.body.flatMap((block, i) => i > 0 && !leadsTo(slide.body[i - 1]!, block) ? [i] : [])
  return ends.findLast(end => stacked({ ...slide, body: slide.body.slice(0, end) })) ?? ends[0] ?? 0
}

/** Whether words belong to what stands below them: a formula ends the sentence that it stands in. */
function leadsTo(block: RootContent, next: RootContent): boolean {
  return isLeadIn(block) || isLabel(block) || block.data?.leads === true || (next.type === 'math' && isOpen(block))
}

/** How much smaller the formulas must be, all of them alike, for the widest to stand on one line. `width`: in em. */
function scaleOf(blocks: RootContent[], width: number): number {
  return Math.min(1, ...blocks.map(block => block.type === 'math' ? SLACK * width / block.data.width : 1))
}

function scaled(slide: Slide, scale: number): Slide {
  return scale < 1 ? { ...slide, props: { ...slide.props, formulaScale: Math.floor(scale * 100) / 100 } } : slide
}

/**
 * A formula that is much too wide becomes running text, which KaTeX breaks after its relations;
 * a matrix stays as it is.
 */
function inLines(block: RootContent, width: number): RootContent {
  if (block.type !== 'math' || block.data.width * LEAST_SCALE <= width || /\\begin\{|\\\\/.test(block.value))
    return block
  const formula: InlineMath = { ...block, type: 'inlineMath', value: `\\displaystyle ${block.value}` }
  return paragraph([formula] as PhrasingContent[], block)
}
