import type { Paragraph, RootContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import type { FitContext } from './context.ts'
import { isProse } from '../../model/blocks.ts'
import { createReporter } from '../../model/diagnostics.ts'
import { toPlainText, withData } from '../../model/nodes.ts'
import { getSlideBlocks, splitSlide } from '../../model/slide.ts'
import { flattenInline, sliceInline, splitSentences } from '../../text/prose/split-sentences.ts'
import { getRole, placeBlocks } from '../layouts/registry.ts'
import { replayDiagnostics } from '../section-cache.ts'
import { fitSlide } from './fit-slide.ts'
import { headingToLabel } from './fit-stacked-blocks.ts'

/** In characters. */
const MIN_LENGTH_TO_CUT = 200

function findParagraphs(node: RootContent): Paragraph[] {
  if (node.type === 'list' || node.type === 'listItem' || node.type === 'blockquote')
    return node.children.flatMap(findParagraphs)
  return isProse(node) ? [node] : []
}

function getLetters(blocks: RootContent[]): string {
  return toPlainText(blocks).replace(/[^\p{L}\p{N}]/gu, '')
}

export function showsWhole(slides: Slide[], paragraphs: Paragraph[]): boolean {
  const shown = getLetters(slides.flatMap(getSlideBlocks))
  return paragraphs.every(block => shown.includes(getLetters([block])))
}

/** Fits a slide. If that would cut text that the author asked for, the text gets as many slides as it needs. */
export function fitWithPinnedText(slide: Slide, context: FitContext): Slide[] {
  const pinned = getSlideBlocks(slide)
    .filter(({ type, data }) => data?.isPinned || (type === 'paragraph' && data?.passage !== undefined))
    .flatMap(findParagraphs)
  if (pinned.length === 0 || slide.isVerbatim || !['content', 'divider'].includes(getRole(slide)))
    return fitSlide(slide, context)

  const report = createReporter('')
  const fitted = fitSlide(slide, { ...context, report })
  const parts = showsWhole(fitted, pinned) ? [] : splitOffText(slide, context.language)
  if (parts.length > 0) return parts.flatMap(part => fitWithPinnedText(part, context))

  replayDiagnostics(report, context.report)
  return fitted
}

/** Separates the text from the figure or divider, or else halves it. Returns nothing if it can't be divided. */
function splitOffText(slide: Slide, language: string): Slide[] {
  const { body, slots } = slide
  const place = (part: Slide): Slide => placeBlocks({ ...part, props: {}, cues: [] }, part.body)
  if (slots.length > 0 || getRole(slide) === 'divider') {
    const isText = (block: RootContent) => findParagraphs(block).length > 0
    const columns = slots.map(({ nodes }) => nodes.map(headingToLabel))
    if (columns.flat().some(isText)) return splitSlide(slide, body.length > 0 ? [body, ...columns] : columns).map(place)
    const { closing, ...props } = slide.props
    return [
      { ...slide, props, body: body.filter(block => !isText(block)) },
      place({ ...slide, body: body.filter(isText), notes: [] }),
    ]
  }
  const [only, ...others] = body
  if (!only) return []
  const boundary = body.findIndex(block => isProse(block) !== isProse(only))
  const at = boundary < 0 ? Math.ceil(body.length / 2) : boundary
  const bodies = others.length === 0 ? divideBlock(only, language) : [body.slice(0, at), body.slice(at)]
  return splitSlide(slide, bodies).map(place)
}

/** Halves a paragraph or a list. What follows the start of a single item, and a quotation, become ordinary blocks. */
function divideBlock(block: RootContent, language: string): RootContent[][] {
  const data = { order: block.data?.order, isPinned: true }
  const unwrap = (blocks: RootContent[]) => blocks.map(child => ({ ...child, data }) as RootContent)
  if (block.type === 'paragraph') return halve(block, language)
  if (block.type === 'blockquote') return [unwrap(block.children)]
  if (block.type !== 'list') return []
  const [item, ...items] = block.children
  if (item && items.length === 0) {
    const [head, ...rest] = item.children
    const [start, end] =
      rest.length === 0 && head?.type === 'paragraph' ? halve(head, language) : [head && [head], rest]
    return start && end?.length ? [[{ ...block, children: [{ ...item, children: start }] }], unwrap(end)] : []
  }
  const at = Math.ceil(block.children.length / 2)
  const start = block.ordered ? (block.start ?? 1) + at : undefined
  return [
    [{ ...block, children: block.children.slice(0, at) }],
    [{ ...block, start, children: block.children.slice(at) }],
  ]
}

/** Splits a paragraph at the sentence nearest to its middle, or a very long sentence at a space or a line break. */
function halve(block: Paragraph, language: string): Paragraph[][] {
  const flat = flattenInline(block.children)
  const sentences = splitSentences(flat, language)
  const at = Math.max(
    sentences.findLastIndex(({ start }) => start <= flat.length / 2),
    1,
  )
  const middle = Math.floor(flat.length / 2)
  const space = flat.length > MIN_LENGTH_TO_CUT ? flat.slice(middle).search(/\s\S/) : -1
  const [end, start] =
    space >= 0 && sentences.length < 2
      ? [middle + space, middle + space + 1]
      : [sentences[at - 1]?.end, sentences[at]?.start]
  if (end === undefined || start === undefined) return []

  const fragment = withData(block, { isFragment: true })
  return [
    [{ ...fragment, children: sliceInline(block.children, 0, end) }],
    [{ ...fragment, children: sliceInline(block.children, start, flat.length) }],
  ]
}
