/** Decides which sentences of a section are on its slides. Each paragraph belongs to one slide. */
import type { Paragraph, RootContent } from 'mdast'
import type { Sentence } from '../../model/mdast.ts'
import type { Slide } from '../../model/slide.ts'
import type { TermWeights } from '../../text/prose/terms.ts'
import type { SlideContext } from '../slides/create-slide.ts'
import type { ContentSplit } from './excerpts.ts'
import type { Passage } from './passages.ts'
import {
  isCaption,
  isImageBlock,
  isLabel,
  isLeadIn,
  isNotesOnly,
  isProse,
  isUnfinishedSentence,
} from '../../model/blocks.ts'
import { getLineRange, toPlainText } from '../../model/nodes.ts'
import { isParagraph } from '../../model/slide.ts'
import { isShort } from '../../text/prose/is-short.ts'
import { countWords } from '../../text/prose/terms.ts'
import { excerptParagraphs, hasKeySentences, isReading } from './excerpts.ts'
import { findBoldSentence } from './key-sentence.ts'
import {
  continuesSentence,
  HARD_MAX_WORDS,
  listPassages,
  MAX_PASSAGE_WORDS,
  selectBestPassages,
  selectCaption,
  selectOpening,
} from './passages.ts'

/** A section gets one text slide for this many words that aren't in a caption. */
const WORDS_PER_SLIDE = 120
/** The most prose that one slide shows in full, in words. */
const MAX_SLIDE_WORDS = 80
/** Up to this many paragraphs after a section's last columns go to the notes. */
const MAX_TRAILING_PARAGRAPHS = 2
/** Passages compete within this many blocks, which keeps the time linear in a section's length. */
const WINDOW_BLOCKS = 60
/** A key sentence captions a figure that is at most this many blocks below it. */
const MAX_CAPTION_DISTANCE = 3

/** What one slide shows. */
export interface SlideText {
  figure?: RootContent
  /** The visible range of each paragraph. */
  ranges: Map<Paragraph, Sentence>
}

const WHOLE: Sentence = { start: 0, end: Infinity }

function countBlockWords(blocks: RootContent[]): number {
  return blocks.reduce((sum, block) => sum + countWords(toPlainText(block)), 0)
}

function getRanges(passage: Passage | undefined): SlideText['ranges'] {
  const ranges: SlideText['ranges'] = new Map()
  for (const { block, start, end } of passage?.sentences ?? [])
    ranges.set(block, { start: ranges.get(block)?.start ?? start, end })
  return ranges
}

function getWholeRanges(paragraphs: Paragraph[]): SlideText['ranges'] {
  return new Map(paragraphs.map(block => [block, WHOLE]))
}

/** Splits blocks into runs of adjacent paragraphs that satisfy a condition. */
function findRuns(blocks: RootContent[], isIncluded: (block: Paragraph) => boolean): Paragraph[][] {
  const runs: Paragraph[][] = [[]]
  for (const block of blocks) {
    if (isProse(block) && isIncluded(block)) runs.at(-1)?.push(block)
    else runs.push([])
  }
  return runs.filter(run => run.length > 0)
}

/** Whether a directive asks for a block to be on a slide. */
export function isMarked(block: RootContent, { article }: Pick<SlideContext, 'article'>): boolean {
  const { first, last } = getLineRange(block, article)
  return (
    (isProse(block) && (hasKeySentences(block) || block.data?.paused === true)) ||
    block.data?.follows === 'pause' ||
    article.slideDirectives.some(({ line }) => line >= first && line <= last)
  )
}

/** Whether one slide could show all the prose, and the author hasn't chosen from it. */
export function isBrief(blocks: RootContent[]): boolean {
  const prose = blocks.filter(isProse)
  return countBlockWords(prose) <= MAX_SLIDE_WORDS && !prose.some(hasKeySentences)
}

/** Whether the end of a section, after its last columns, is too little for a slide of its own. */
export function isShortRemainder(blocks: RootContent[], context: SlideContext): boolean {
  const isOptional = (block: RootContent) => isNotesOnly(block) || (isProse(block) && !isMarked(block, context))
  return !isReading(context) && blocks.length <= MAX_TRAILING_PARAGRAPHS && blocks.every(isOptional)
}

/** An item's description that is too long for a text slide shows its opening, like any other paragraph. */
export function selectDescription(blocks: RootContent[], context: SlideContext): ContentSplit {
  const isWhole = !context.rules.shortensDescriptions || countBlockWords(blocks) <= MAX_SLIDE_WORDS
  return isWhole ? { shown: blocks, notes: [] } : excerptParagraphs(blocks.filter(isParagraph), context)
}

/** Selects the caption from the paragraphs between a figure and the previous one. */
function selectLeadingText(before: Paragraph[], figure: RootContent, language: string): SlideText['ranges'] {
  const last = before.at(-1)
  const candidates = before.slice(before.findLastIndex(block => isLabel(block)) + 1)
  if (!last) return new Map()
  // The author's bold sentence says more than the paragraph's end, unless that introduces the figure.
  const bold = isUnfinishedSentence(last) || isShort(last.children) ? undefined : findBoldSentence(last, language)
  if (isImageBlock(figure) && (last.data?.describesNext || isCaption(last)))
    return getRanges(selectOpening(last, language))
  // A label, such as a file name, stays with the sentence that introduces it.
  if (isLabel(last)) return getWholeRanges([...before.slice(-2, -1).filter(isLeadIn), last])
  if (bold) return new Map([[last, bold]])
  return getRanges(selectCaption(candidates.slice(-HARD_MAX_WORDS), language))
}

/** Gives each figure a slide, with the text next to it. `isWhole` takes paragraphs in full or not at all. */
function selectCaptions(blocks: RootContent[], { language }: SlideContext, isWhole: boolean): SlideText[] {
  const slides: SlideText[] = []
  let before: Paragraph[] = []
  const addTextAfter = (next?: RootContent) => {
    const [slide, [first]] = [slides.at(-1), before]
    if (!slide?.figure || !first || slide.figure.data?.hasCaption) return
    const leadsOn = next !== undefined && before.length === 1
    const isWanted =
      slide.figure.type === 'math'
        ? continuesSentence(first) && !(leadsOn && isUnfinishedSentence(first))
        : isImageBlock(slide.figure) && slide.ranges.size === 0 && !leadsOn && !isLabel(first) && !isLeadIn(first)
    if (!isWanted || (isWhole && countBlockWords([first]) > MAX_PASSAGE_WORDS)) return
    getRanges(selectOpening(first, language)).forEach((range, block) => slide.ranges.set(block, range))
    before.shift()
  }
  for (const block of blocks) {
    if (isProse(block)) {
      before.push(block)
      continue
    }
    addTextAfter(block)
    const ranges = selectLeadingText(before, block, language)
    slides.push({ figure: block, ranges: isWhole ? getWholeRanges([...ranges.keys()]) : ranges })
    before = []
  }
  addTextAfter()
  return slides
}

function getShownParagraphs(slides: SlideText[]): Set<Paragraph> {
  return new Set(slides.flatMap(({ ranges }) => [...ranges.keys()]))
}

/** Shows every paragraph in full, as many on a slide as it holds. `blocks` are paragraphs and figures. */
export function selectAllText(blocks: RootContent[], context: SlideContext): SlideText[] {
  const slides = selectCaptions(blocks, context, true)
  const captions = getShownParagraphs(slides)
  const following = new Map(blocks.map((block, at) => [block, blocks[at + 1]]))
  const owners = new Map<RootContent | undefined, SlideText>(
    slides.flatMap(slide => [...slide.ranges.keys()].map(block => [block, slide] as const)),
  )
  for (const run of findRuns(blocks, block => !captions.has(block))) {
    // A label directly above a caption joins it.
    const last = run.at(-1)
    const labelled = last && isLabel(last) && owners.get(following.get(last))
    if (labelled) labelled.ranges.set(last, WHOLE)
    let words = Infinity
    for (const block of labelled ? run.slice(0, -1) : run) {
      const length = countBlockWords([block])
      // A label stays with the paragraph after it.
      if (words + length > MAX_SLIDE_WORDS && words > 0) {
        slides.push({ ranges: new Map() })
        words = 0
      }
      slides.at(-1)?.ranges.set(block, WHOLE)
      words += isLabel(block) ? 0 : length
    }
  }
  return slides
}

/** Selects a caption for each figure, and the best passages of the other text. `blocks` are paragraphs and figures. */
export function selectPassages(blocks: RootContent[], weights: TermWeights, context: SlideContext): SlideText[] {
  const { language } = context
  const slides = selectCaptions(blocks, context, false)
  if (slides.length === 0 && countBlockWords(blocks) <= MAX_SLIDE_WORDS) return selectAllText(blocks, context)
  const captions = getShownParagraphs(slides)
  const isFree = (block: Paragraph) => !captions.has(block) && !isLabel(block)
  for (let from = 0; from < blocks.length; from += WINDOW_BLOCKS) {
    const runs = findRuns(blocks.slice(from, from + WINDOW_BLOCKS), isFree)
    const count = Math.max(Math.round(countBlockWords(runs.flat()) / WORDS_PER_SLIDE), slides.length === 0 ? 1 : 0)
    const candidates = count > 0 ? runs.flatMap(run => listPassages(run, language)) : []
    slides.push(...selectBestPassages(candidates, weights, count).map(passage => ({ ranges: getRanges(passage) })))
  }
  // Marks only add slides, so marking one paragraph never changes what is shown of another.
  const shown = getShownParagraphs(slides)
  const unseen = blocks.filter(isProse).filter(block => !shown.has(block))
  const fallback = slides.length === 0 ? (unseen.find(isFree) ?? unseen[0]) : undefined
  const added = unseen.filter(block => block === fallback || (isFree(block) && isMarked(block, context)))
  const owners = new Map(
    slides.flatMap(slide => [slide.figure, ...slide.ranges.keys()].map(block => [block, slide] as const)),
  )
  for (const block of added) {
    const at = blocks.indexOf(block)
    const following = blocks.slice(at + 1, at + 1 + MAX_CAPTION_DISTANCE)
    const next = following.map(other => owners.get(other)).find(Boolean)
    const isCaption = hasKeySentences(block) && next?.figure && following.includes(next.figure)
    if (isCaption) next.ranges.set(block, WHOLE)
    else slides.push({ ranges: getRanges(selectOpening(block, language)) })
  }
  return slides
}

/** Whether the slides show less of the article than the paragraphs that they had to shorten or leave out. */
export function isMostlyProse(slides: Slide[]): boolean {
  const unseen = countBlockWords(
    slides.flatMap(({ notes }) => notes.filter(isProse).filter(({ data }) => data?.selection !== undefined)),
  )
  return unseen > WORDS_PER_SLIDE && unseen > countBlockWords(slides.flatMap(({ body }) => body))
}
