import type { Deck } from '../../model/deck.ts'
import type { Slide } from '../../model/slide.ts'
import type { SourcePassage } from './source-passages.ts'
import { getRole, LAYOUTS } from '../../layout/layouts/registry.ts'
import { getLineOffsetOfBody, getPositions, getSlideBlocks } from '../../model/slide.ts'
import { getBodyOffset, getLineOffset } from './source-passages.ts'

/** Where to insert directives for one slide. */
export interface DirectivePosition {
  /** Offset in the source. */
  at: number
  /** On a separate line `below` a heading or `above` the slide's content, or on the same line, `behind` a list item. */
  side: 'below' | 'above' | 'behind'
  /**
   * The target: the cover, the closing slide, a `heading` that produces only this slide, or `one` of several slides.
   */
  of: 'cover' | 'end' | 'heading' | 'one'
  /** Which of the slides that start from this position, 1-based. Directives can't be placed inside code or a table. */
  nth: number
}

interface DeckSource {
  source: string
  passages: SourcePassage[]
  slides: Slide[]
  headingLines: Set<number>
  /** The first lines of all other blocks. */
  contentLines: Set<number>
}

const RE_END_DIRECTIVE = /<!--\s*slide:\s*end\b/
const RE_CONTAINER_START = /^\s*(?:<[A-Z]|:::|\{[{%])/i

/** Returns the line of a slide's first visible block, if it begins with a paragraph that is only in its notes. */
function findFirstVisibleLine(slide: Slide | undefined): number | undefined {
  if (!slide?.notes.some(block => block.type === 'paragraph' && block.data?.selection === false)) return undefined
  const lines = getPositions(getSlideBlocks(slide)).map(({ start }) => start.line)
  return lines.length > 0 ? Math.min(...lines) + getLineOffsetOfBody(slide) : undefined
}

/**
 * Finds the directive position of each slide.
 * @param source the whole file
 * @param passages its blocks
 * @param deck the compiled deck
 * @returns undefined for a slide that no directive can target
 */
export function findDirectivePositions(
  source: string,
  passages: SourcePassage[],
  deck: Pick<Deck, 'slides' | 'blocks'>,
): (DirectivePosition | undefined)[] {
  const { slides, blocks } = deck
  const headingLines = new Set(blocks.filter(block => block.isHeading).map(block => block.line))
  const contentLines = new Set(blocks.filter(block => !block.isHeading).map(block => block.line))
  const context: DeckSource = { source, passages, slides, headingLines, contentLines }

  return slides.map(
    (slide, index) =>
      findCoverOrEndPosition(slide, source) ??
      findOwnPosition(index, context) ??
      findContinuationPosition(index, context),
  )
}

function findCoverOrEndPosition(slide: Slide, source: string): DirectivePosition | undefined {
  const role = getRole(slide)
  if (role === 'cover') return { at: getBodyOffset(source), side: 'above', of: 'cover', nth: 1 }
  if (role !== 'ending') return undefined

  const offset = RE_END_DIRECTIVE.exec(source)?.index ?? source.trimEnd().length
  return { at: offset, side: 'below', of: 'end', nth: 1 }
}

/** Finds a position where the slide itself starts. */
function findOwnPosition(index: number, context: DeckSource): DirectivePosition | undefined {
  const { slides } = context
  const slide = slides[index]!
  const line = slide.source.first
  if (sharesFirstLine(slide, slides[index - 1])) return undefined

  const heading = findOpeningHeading(line, slide, context)
  if (heading && isWholeSection(slide, slides)) return { at: heading.end, side: 'below', of: 'heading', nth: 1 }
  if (heading?.first === line) return createPosition(heading.end, 'below')

  const aboveBlock = findPositionAboveBlock(line, slide, context)
  if (aboveBlock) return aboveBlock

  // Code between template tags is parsed as ordinary text.
  const isInCode = isContinuation(slide) && LAYOUTS[slide.layout].fit === 'code'
  return isInCode ? undefined : findPositionInBlock(line, context)
}

/** Targets a later part of a split slide by its number, from where the first part starts. */
function findContinuationPosition(index: number, context: DeckSource): DirectivePosition | undefined {
  const slide = context.slides[index]!
  if (!isContinuation(slide)) return undefined

  const { line, nth } = slide.split!
  const heading = findOpeningHeading(line, slide, context)
  if (heading?.first === line) return { ...createPosition(heading.end, 'below'), nth }

  const firstPart = context.slides[index + 1 - nth]
  const position = findPositionAboveBlock(line, firstPart, context) ?? findPositionInBlock(line, context)
  return position && { ...position, nth }
}

function isContinuation({ split }: Slide): boolean {
  return split !== undefined && split.nth > 1
}

/** Whether an earlier slide has the line on which this one starts, and so would get a directive there. */
function sharesFirstLine(slide: Slide, previous: Slide | undefined): boolean {
  const line = slide.source.first
  if (isContinuation(slide) && slide.split?.line === line) return true
  if (isContinuation(slide) && slide.body[0]?.type === 'paragraph' && line <= (previous?.source.last ?? 0)) return true
  return previous !== undefined && getRole(previous) !== 'cover' && previous.source.first === line
}

function isWholeSection(slide: Slide, slides: Slide[]): boolean {
  const { id, mergedIds, split } = slide
  if (mergedIds || split?.nth !== 1) return false
  return !slides.some(other => other !== slide && (other.id === id || other.id.startsWith(`${id}/`)))
}

/** Returns the nearest heading on or above a line, unless another slide starts between them. */
function findOpeningHeading(line: number, slide: Slide, context: DeckSource): SourcePassage | undefined {
  const { passages, slides, headingLines } = context
  const heading = passages.findLast(({ first }) => headingLines.has(first) && first <= line)
  if (!heading) return undefined

  const isTaken = slides.some(
    other => other !== slide && other.source.first >= heading.first && other.source.first < line,
  )
  return isTaken ? undefined : heading
}

function findPositionAboveBlock(
  line: number,
  slide: Slide | undefined,
  context: DeckSource,
): DirectivePosition | undefined {
  const { source, passages, contentLines } = context

  // A directive puts the paragraph below it on a slide, so it goes above one that is already there.
  const visibleLine = findFirstVisibleLine(slide) ?? line
  if (visibleLine > line && contentLines.has(visibleLine))
    return createPosition(getLineOffset(source, visibleLine), 'above')

  const startsBlock = contentLines.has(line) && findPassage(line, passages)?.first === line
  return startsBlock ? createPosition(getLineOffset(source, line), 'above') : undefined
}

function findPositionInBlock(line: number, { source, passages }: DeckSource): DirectivePosition | undefined {
  const passage = findPassage(line, passages)
  if (!passage || passage.kind === 'code') return undefined

  const start = getLineOffset(source, line)
  const text = source.slice(start, getLineOffset(source, line + 1)).trimEnd()

  // Nothing may be appended to a line that opens a tab, an admonition or code.
  return RE_CONTAINER_START.test(text) ? createPosition(start, 'above') : createPosition(start + text.length, 'behind')
}

/** Returns the passage that contains a line, or else the next one. */
function findPassage(line: number, passages: SourcePassage[]): SourcePassage | undefined {
  return passages.find(({ last }) => last >= line)
}

function createPosition(offset: number, side: DirectivePosition['side']): DirectivePosition {
  return { at: offset, side, of: 'one', nth: 1 }
}
