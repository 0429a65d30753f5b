/** Selects the text of a section that the author has arranged: single sentences, which add no slide. */
import type { Paragraph, RootContent } from 'mdast'
import type { TermWeights } from '../../text/prose/terms.ts'
import type { SlideContext } from '../slides/create-slide.ts'
import type { SlideText } from './select-text.ts'
import type { SentenceRun } from './sentence-runs.ts'
import { isCaption, isImageBlock, isLabel, isLeadIn, isProse, isUnfinishedSentence } from '../../model/blocks.ts'
import { isShort } from '../../text/prose/is-short.ts'
import { continuesSentence } from '../../text/prose/list-sentences.ts'
import { hasKeySentences } from './excerpts.ts'
import { findBoldSentence } from './key-sentence.ts'
import {
  countBlockWords,
  isMarked,
  MAX_CAPTION_DISTANCE,
  MAX_SLIDE_WORDS,
  WHOLE,
  WORDS_PER_SLIDE,
} from './select-text.ts'
import {
  HARD_MAX_WORDS,
  listRuns,
  MAX_RUN_WORDS,
  selectBestRuns,
  selectCaption,
  selectOpening,
} from './sentence-runs.ts'

/** Sentences compete within this many blocks, which keeps the time linear in a section's length. */
const WINDOW_BLOCKS = 60

function getRanges(run: SentenceRun | undefined): SlideText['ranges'] {
  const ranges: SlideText['ranges'] = new Map()
  for (const { block, start, end } of run?.sentences ?? [])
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
    if (!isWanted || (isWhole && countBlockWords([first]) > MAX_RUN_WORDS)) return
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
function selectAllText(blocks: RootContent[], context: SlideContext): SlideText[] {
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

/** Selects a caption for each figure, and the best sentences of the other text. `blocks` are paragraphs and figures. */
export function selectSentences(
  blocks: RootContent[],
  weights: TermWeights,
  context: SlideContext,
  showsAll: boolean,
): SlideText[] {
  if (showsAll) return selectAllText(blocks, context)

  const { language } = context
  const slides = selectCaptions(blocks, context, false)
  if (slides.length === 0 && countBlockWords(blocks) <= MAX_SLIDE_WORDS) return selectAllText(blocks, context)
  const captions = getShownParagraphs(slides)
  const isFree = (block: Paragraph) => !captions.has(block) && !isLabel(block)
  for (let from = 0; from < blocks.length; from += WINDOW_BLOCKS) {
    const runs = findRuns(blocks.slice(from, from + WINDOW_BLOCKS), isFree)
    const count = Math.max(Math.round(countBlockWords(runs.flat()) / WORDS_PER_SLIDE), slides.length === 0 ? 1 : 0)
    const candidates = count > 0 ? runs.flatMap(run => listRuns(run, language)) : []
    slides.push(...selectBestRuns(candidates, weights, count).map(best => ({ ranges: getRanges(best) })))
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
