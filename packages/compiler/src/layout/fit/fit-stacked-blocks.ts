import type { RootContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import type { SizeName } from '../../text/measure/heights.ts'
import type { FitContext, Refitter } from './context.ts'
import { isImageBlock, isLabel, isLeadIn, isUnfinishedSentence } from '../../model/blocks.ts'
import { createParagraph, sortByOrder, splitSlide } from '../../model/slide.ts'
import { getMinFormulaWidth } from '../../text/math/wrap-formula.ts'
import { body, code, columns, gaps, MIN_DRAWING_SCALE } from '../../text/measure/geometry.ts'
import { fitsWithoutWrapping, getFontSize, hasCrowdedTable, measureBlocks } from '../../text/measure/heights.ts'
import { excludeExcerpts } from '../selection/excerpts.ts'
import { condense, explainsFormula, isAuthorsChoice } from '../selection/shorten-text.ts'
import { reportShortened, setSlideSize, SPARE_HEIGHT } from './fit-text.ts'
import { getAvailableHeight } from './fit-title.ts'
import { splitFormula } from './split-formula.ts'

/** Smallest scale for a formula. */
const MIN_FORMULA_SCALE = 0.7
/** A formula that would need a smaller scale for its height is split between its rows. */
const MIN_UNSPLIT_SCALE = 0.9
/** In em. A wider formula would be smaller than body text on one line, so it wraps if there is room. */
const MAX_LINE_WIDTH = columns.full / body.size
/** Browsers may need slightly more width than KaTeX's boxes report. */
const WIDTH_SAFETY_FACTOR = 0.97
/** Share of the height that text may take above an oversized formula. */
const MAX_TEXT_SHARE = 0.4
const sizes: readonly SizeName[] = ['huge', 'large', 'medium', 'normal', 'small']

/** Whether a stack has only code, none of which wraps at the largest size. */
function isShortCode(slide: Slide): boolean {
  const size = getFontSize(code, 'huge')
  return slide.body.every(block => block.type === 'code' && fitsWithoutWrapping(block, columns.full, size))
}

/** Stacks blocks at the largest size at which all fit. Returns undefined if they don't. */
export function tryFitStack(slide: Slide, from: SizeName = isShortCode(slide) ? 'huge' : 'large'): Slide | undefined {
  const availableHeight = getAvailableHeight(slide)
  const tried = sizes.slice(sizes.indexOf(from))
  const unwrapped = slide.body.map(preventWrapping)
  const formulas = slide.body.filter(block => block.type === 'math')
  const isWide = formulas.some(({ data }) => data.width > MAX_LINE_WIDTH)

  for (const [size, blocks] of [
    ...(isWide ? tried.map(size => [size, slide.body] as const) : []),
    ...tried.map(size => [size, unwrapped] as const),
    ...(slide.props.size === 'dense' ? [['dense', unwrapped] as const] : []),
  ]) {
    if (size !== 'small' && size !== 'dense' && hasCrowdedTable(slide.body, columns.full, size)) continue
    const width = columns.full / getFontSize(body, size)
    const scale = getFormulaScale(blocks, width)
    const spare = ['normal', 'small', 'dense'].includes(size) ? 0 : SPARE_HEIGHT
    // A slide of its own wouldn't make this formula any larger.
    const mustShrink = size === 'small' && blocks !== unwrapped && formulas.length === 1
    if (
      (mustShrink || scale >= MIN_FORMULA_SCALE * WIDTH_SAFETY_FACTOR) &&
      measureBlocks(blocks, columns.full, body, size) + spare <= availableHeight
    )
      return setSlideSize(applyFormulaScale(slide, scale), size)
  }
  return undefined
}

/** Stacks one diagram or drawing with other blocks. Undefined if they don't fit, or for any other image. */
export function tryFitDiagramStack(slide: Slide): Slide | undefined {
  const [image, ...moreImages] = slide.body.filter(isImageBlock)
  const data = image?.children[0].data
  if (slide.layout !== 'stack' || moreImages.length > 0 || !data?.drawing || !data.height) return undefined

  const others = slide.body.filter(block => block !== image)
  const minHeight = data.svgDrawing ? data.height * MIN_DRAWING_SCALE : data.height
  const room = getAvailableHeight(slide) - minHeight - gaps.block
  const size = sizes
    .slice(sizes.indexOf('large'))
    .filter(name => getFormulaScale(others, columns.full / getFontSize(body, name)) === 1)
    .find(name => measureBlocks(others, columns.full, body, name) <= room)
  return size && setSlideSize(slide, size)
}

/** Stacks blocks that belong on one slide, with less space around them if necessary. Undefined if they don't fit. */
export function keepInOneStack(slide: Slide, blocks: RootContent[]): Slide | undefined {
  const stack: Slide = { ...slide, layout: 'stack', body: blocks, slots: [] }
  return [stack, setSlideSize(stack, 'dense')].find(candidate => tryFitStack(candidate))
}

/**
 * Fits stacked blocks by trying, in order: a smaller font, several slides, and shortened text with the full text in the
 * notes. Figures are never dropped.
 */
export function fitStack(slide: Slide, context: FitContext, refit: Refitter): Slide[] {
  const whole = tryFitStack(slide)
  if (whole) return [whole]
  const end = findSplitIndex(slide)
  const rest = slide.body.slice(end)
  if (explainsFormula(slide.body[end - 1], rest)) {
    const notes = sortByOrder([...slide.notes, ...excludeExcerpts(rest)])
    return refit({ ...slide, body: slide.body.slice(0, end), notes })
  }
  if (end > 0) return splitSlide(slide, [slide.body.slice(0, end), rest]).flatMap(refit)
  // What remains is one figure with its introduction, which may be a heading.
  if (slide.body.some(({ type }) => type === 'heading'))
    return refit({ ...slide, body: slide.body.map(headingToLabel) })
  const width = columns.full / body.small
  const isFormula = ({ type }: RootContent) => type === 'math'
  const formulas = slide.body.filter(isFormula)
  const availableHeight = getAvailableHeight(slide)
  const { shown, moved } = condense(
    slide.body.filter(block => !isFormula(block)),
    context.language,
    some =>
      measureBlocks(some, columns.full, body, 'small') <=
      (formulas.length > 0 ? availableHeight * MAX_TEXT_SHARE : availableHeight),
  )
  const left = availableHeight - measureBlocks(shown, columns.full, body, 'small') - gaps.block * formulas.length
  const parts = splitAtFormulaRows(slide, left)
  if (parts) return parts.flatMap(refit)

  if (moved.some(isAuthorsChoice)) reportShortened('text', slide.source.first, context)
  const blocks = sortByOrder([...formulas, ...shown])
  const getScale = (measured: RootContent[]) =>
    Math.min(getFormulaScale(measured, width), left / measureBlocks(measured, columns.full, body, 'small'))
  const scale = formulas.length > 0 ? Math.max(getScale(formulas), getScale(formulas.map(preventWrapping))) : 1
  return [
    setSlideSize(
      applyFormulaScale({ ...slide, body: blocks, notes: sortByOrder([...slide.notes, ...moved]) }, scale),
      'small',
    ),
  ]
}

/** Continues a formula on further slides if it is too tall for the space below its introduction, in px. */
function splitAtFormulaRows(slide: Slide, room: number): Slide[] | undefined {
  const formula = slide.body.at(-1)
  if (formula?.type !== 'math' || slide.isVerbatim) return undefined

  // A formula that must shrink for its width needs less height too.
  const scale = getFormulaScale([formula], columns.full / body.small)
  if (formula.data.height * body.small * Math.min(scale, MIN_UNSPLIT_SCALE) <= room) return undefined

  const size = body.small * scale
  const [first, ...others] = splitFormula(formula, room / size, getAvailableHeight(slide) / size) ?? []
  return first && splitSlide(slide, [slide.body.with(-1, first), ...others.map(part => [part])])
}

export function headingToLabel(block: RootContent): RootContent {
  return block.type === 'heading' ? createParagraph([{ type: 'strong', children: block.children }], block) : block
}

/** Finds where to split a stack: fills the first slide, but keeps text with the figure it introduces. */
function findSplitIndex(slide: Slide): number {
  const ends = slide.body.flatMap((block, i) => (i > 0 && !introducesBlock(slide.body[i - 1]!, block) ? [i] : []))
  // A list item that introduces a figure is parted from it only as a last resort.
  const lastResort = slide.body.findIndex((_, i) => i > 0 && slide.body[i - 1]?.type === 'list')
  return (
    ends.findLast(end => tryFitStack({ ...slide, body: slide.body.slice(0, end) })) ??
    ends[0] ??
    Math.max(0, lastResort)
  )
}

/** Whether a block introduces the next one, including a sentence that a formula completes. */
function introducesBlock(block: RootContent, next: RootContent): boolean {
  return (
    block.type === 'heading' ||
    isLeadIn(block) ||
    isLabel(block) ||
    block.data?.leads === true ||
    (next.type === 'math' && isUnfinishedSentence(block))
  )
}

/** Returns the common scale at which every formula fits. `width` is in em. */
function getFormulaScale(blocks: RootContent[], width: number): number {
  return Math.min(
    1,
    ...blocks.map(block =>
      block.type === 'math' ? (WIDTH_SAFETY_FACTOR * width) / getMinFormulaWidth(block.data) : 1,
    ),
  )
}

function applyFormulaScale(slide: Slide, scale: number): Slide {
  return scale < 1 ? { ...slide, props: { ...slide.props, formulaScale: Math.floor(scale * 100) / 100 } } : slide
}

/** Makes a formula measure as one line. At the scale that results, the browser has no need to wrap it. */
function preventWrapping(block: RootContent): RootContent {
  return block.type === 'math' ? { ...block, data: { ...block.data, parts: undefined } } : block
}
