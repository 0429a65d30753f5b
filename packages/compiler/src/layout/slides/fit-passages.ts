/** Keeps each passage on one slide if it fits there, and otherwise continues it on the next. */
import type { Paragraph, RootContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import type { TextBreak } from '../selection/find-text-break.ts'
import { isImageBlock, isProse, isUnfinishedSentence } from '../../model/blocks.ts'
import { createReporter } from '../../model/diagnostics.ts'
import { withData } from '../../model/nodes.ts'
import { getSlideBlocks, isIllustrated, sortByOrder, splitSlide } from '../../model/slide.ts'
import { continuesSentence, listSentences } from '../../text/prose/list-sentences.ts'
import { limitsPrevious } from '../../text/prose/sentence-links.ts'
import { shrinksImage } from '../fit/arrange-slide.ts'
import { fitSlide } from '../fit/fit-slide.ts'
import { showsWhole } from '../fit/keep-pinned-text.ts'
import { parseContent } from '../layouts/content.ts'
import { isPanorama } from '../layouts/images.ts'
import { placeBlocks } from '../layouts/registry.ts'
import { excludeExcerpts } from '../selection/excerpts.ts'
import { findTextBreak } from '../selection/find-text-break.ts'
import { isImageCaption, startsResult } from '../selection/group-passages.ts'
import { countBlockWords, MAX_PASSAGE_SLIDE_WORDS, standsOut } from '../selection/select-text.ts'
import { keepOnOneSlide } from './keep-section-whole.ts'
import { isMergeable, joinSlides } from './merge-slides.ts'

/** More text competes with the figure beside it. */
const MAX_CAPTION_WORDS = 60
/** The same, in the smallest type. */
const MAX_DENSE_WORDS = 40
/** What stays above a figure when the rest of its text gets a slide. */
const IDEAL_CAPTION_WORDS = 20
const MAX_SHORT_CODE_LINES = 8

/** The slides of a list's named item keep their layout. */
function splitInTwo(slide: Slide, first: RootContent[], second: RootContent[]): Slide[] {
  const bodies = [first, second].map(blocks => blocks.map(markFragment))
  const parts = splitSlide({ ...slide, props: {} }, bodies)
  return slide.listKey ? parts : parts.map(part => placePart(part, slide))
}

function markFragment(block: RootContent): RootContent {
  return isProse(block) ? withData(block, { isFragment: true }) : block
}

/** A gallery's first image stands for all of it, with its captions. */
function listPassageBlocks(slide: Slide): RootContent[] {
  const gallery = slide.props.gallery ? slide.slots[0]?.nodes : undefined
  if (!gallery) return sortByOrder(getSlideBlocks(slide))

  return slide.hasTextAfterFigure ? [gallery[0]!, ...slide.body] : [...slide.body, gallery[0]!]
}

function placePart(part: Slide, whole: Slide): Slide {
  const hasGallery = whole.props.gallery !== undefined && part.body.some(isImageBlock)
  return hasGallery ? { ...part, body: part.body.filter(isProse), props: whole.props } : placeBlocks(part, part.body)
}

/** Counts the slides that the fitter needs for a figure and its text. Infinite if there is too much text. */
function countParts(slide: Slide, language: string): number {
  const text = slide.body.filter(isProse)
  if (countBlockWords(text) > MAX_CAPTION_WORDS || shrinksImage(slide, language)) return Infinity

  const parts = fitSlide(slide, { language, report: createReporter('') })
  return showsWhole(parts, text) ? parts.length : Infinity
}

/** The words on the second half of the slides that a text needs. */
function countLaterHalf(words: number): number {
  const slides = Math.ceil(words / MAX_PASSAGE_SLIDE_WORDS)
  return (words * Math.floor(slides / 2)) / slides
}

function countWordsAfterCaption(words: number): number {
  return words - IDEAL_CAPTION_WORDS
}

function splitText(slide: Slide, paragraphs: Paragraph[], language: string): Slide[] | undefined {
  if (countBlockWords(paragraphs) <= MAX_PASSAGE_SLIDE_WORDS) return undefined

  const found = findTextBreak(paragraphs, countLaterHalf, language)
  return found && splitInTwo(slide, found.before, found.after)
}

function isLongCode(block: RootContent): boolean {
  return block.type === 'code' && block.value.split('\n').length > MAX_SHORT_CODE_LINES
}

/** The rest of a long caption means little without its image. It gets a slide only if it limits or stresses something. */
function cutCaption(slide: Slide, blocks: RootContent[], { before, after }: TextBreak, language: string): Slide[] {
  const { lead, figures, closing } = parseContent(blocks)
  const caption = lead.at(-1)!
  const sentences = after.flatMap(block => listSentences(block, language))

  const isNeeded = caption.data?.isPinned || standsOut(after) || sentences.some(({ text }) => limitsPrevious(text))
  if (isNeeded) return splitInTwo(slide, [...lead.slice(0, -1), ...before, ...figures], [...after, ...closing])

  const start = before.map(block => withData(block, { excerpt: true }))
  const body = [...lead.slice(0, -1), ...start, ...figures, ...closing]
  const notes = sortByOrder([...slide.notes, ...excludeExcerpts([caption])])
  return [placePart({ ...slide, body, notes, props: {} }, slide)]
}

/** Moves text off a figure's slide if there is too much of it, or if it would split the figure. */
function splitOffText(slide: Slide, blocks: RootContent[], language: string): Slide[] | undefined {
  const { lead, figures, closing } = parseContent(blocks)
  // Only keeping long code whole is worth a slide for a line or two of text. A list or a table reads well in parts.
  const isShort = countBlockWords([...lead, ...closing]) <= IDEAL_CAPTION_WORDS
  if (isShort && !figures.some(isLongCode)) return undefined

  const parts = countParts(slide, language)
  if (parts === 1) return undefined

  const caption = lead.slice(-1).filter(block => isImageCaption(block) && countBlockWords([block]) > MAX_DENSE_WORDS)
  const inCaption = findTextBreak(caption, countWordsAfterCaption, language)
  if (inCaption) return cutCaption(slide, blocks, inCaption, language)

  const withShorterLead = listLeadBreaks(lead, language)
    .map(({ before, after }) => splitInTwo(slide, before, [...after, ...figures, ...closing]))
    .find(([, rest]) => countParts(rest!, language) < parts)
  if (withShorterLead || closing.length === 0) return withShorterLead

  // A figure keeps the start of the text below it if it has no other, or if that ends its sentence.
  const needsClosing = lead.length === 0 || continuesSentence(closing[0]!)
  const found = needsClosing ? findTextBreak(closing, countWordsAfterCaption, language) : undefined
  return splitInTwo(slide, [...lead, ...figures, ...(found?.before ?? [])], found?.after ?? closing)
}

/** Those that leave the most text with the figure come first. A lead-in or a caption always stays. */
function listLeadBreaks(lead: Paragraph[], language: string): TextBreak[] {
  const last = lead.at(-1)
  const canMoveAll = last !== undefined && !isUnfinishedSentence(last) && !isImageCaption(last)

  return [
    findTextBreak(lead, () => IDEAL_CAPTION_WORDS, language),
    findTextBreak(lead, () => 0, language),
    canMoveAll ? { before: lead, after: [] } : undefined,
  ].filter(found => found !== undefined)
}

function continuePassage(slide: Slide, language: string): Slide[] {
  const blocks = listPassageBlocks(slide)
  const paragraphs = blocks.filter(isProse)
  const isSelected = paragraphs.length > 0 && paragraphs.every(({ data }) => data?.passage !== undefined && !data.keys)
  const isPlaced = slide.slots.some(({ name }) => name !== 'picture')
  if (!isSelected || isPlaced || slide.isOverview || isIllustrated(slide)) return [slide]

  const isText = paragraphs.length === blocks.length
  const parts = isText ? splitText(slide, paragraphs, language) : splitOffText(slide, blocks, language)
  return parts?.flatMap(part => continuePassage(part, language)) ?? [slide]
}

/** Whether a slide shows what the code on the slide before it produced. */
function isResultOf(code: Slide, result: Slide): boolean {
  const figure = code.body.at(-1)
  const [first, second] = sortByOrder(getSlideBlocks(result))
  if (figure?.type !== 'code' || !first || !isMergeable(code)) return false
  // Half the width is too little for a wide plot.
  if (getSlideBlocks(result).filter(isImageBlock).some(isPanorama)) return false

  const passage = figure.data?.passage
  return passage !== undefined && first.data?.passage === passage && startsResult(first, second)
}

function keepTogether(slide: Slide, blocks: RootContent[], language: string): Slide | undefined {
  const together = keepOnOneSlide(slide, blocks, language)
  const maxWords = together?.props.size === 'dense' ? MAX_DENSE_WORDS : MAX_CAPTION_WORDS
  return countBlockWords(blocks.filter(isProse)) <= maxWords ? together : undefined
}

/** Puts code and its result on one slide. The text before and after them makes room if necessary. */
function joinResult(code: Slide, result: Slide, language: string): Slide[] | undefined {
  const joined = joinSlides(code, result, {})
  const blocks = sortByOrder([code, result].flatMap(getSlideBlocks))

  const whole = keepTogether(joined, blocks, language)
  if (whole) return [whole]

  const { lead, figures, closing } = parseContent(blocks)
  const [cell = joined, ...after] = closing.length > 0 ? splitInTwo(joined, [...lead, ...figures], closing) : []
  const withLead = closing.length > 0 && keepTogether(cell, [...lead, ...figures], language)
  if (withLead) return [withLead, ...after]

  for (const found of listLeadBreaks(lead, language)) {
    const rest = [...found.after, ...figures]
    const [before, shorter] = splitInTwo(cell, found.before, rest)
    const together = keepTogether(shorter!, rest, language)
    if (together) return [before!, together, ...after]
  }
  return undefined
}

export function joinResults(slides: Slide[], language: string): Slide[] {
  const joined: Slide[] = []

  for (const slide of slides) {
    const last = joined.at(-1)
    const replacement = last && isResultOf(last, slide) && joinResult(last, slide, language)
    if (replacement) joined.splice(-1, 1, ...replacement)
    else joined.push(slide)
  }

  return joined
}

export function continuePassages(slides: Slide[], language: string): Slide[] {
  return slides.flatMap(slide => continuePassage(slide, language))
}
