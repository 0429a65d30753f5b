/** Decides which passages of a section are on its slides. */
import type { Paragraph, RootContent } from 'mdast'
import type { TermWeights } from '../../text/prose/terms.ts'
import type { SlideContext } from '../slides/create-slide.ts'
import type { Passage } from './group-passages.ts'
import type { SlideText } from './select-text.ts'
import { findLinks, isProse, isUnfinishedSentence, resumesList } from '../../model/blocks.ts'
import { toPlainText } from '../../model/nodes.ts'
import { createParagraph } from '../../model/slide.ts'
import { sum } from '../../model/sum.ts'
import { findDefinitionIndex } from '../../text/prose/find-definition.ts'
import { listSentences } from '../../text/prose/list-sentences.ts'
import { limitsPrevious, pointsAhead } from '../../text/prose/sentence-links.ts'
import { getTerms, scoreTerms } from '../../text/prose/terms.ts'
import { getRunInHeading } from '../titles/continuation-titles.ts'
import { groupPassages } from './group-passages.ts'
import { countBlockWords, isMarked, MAX_PASSAGE_SLIDE_WORDS, standsOut, WHOLE } from './select-text.ts'

/** A section gets one text slide for this many words that lead to no figure. */
const WORDS_PER_SLIDE = 180
/** Text shares a slide with the next figure up to this many words. */
const SHORT_CAPTION_WORDS = 40
/** Fewer words say too little for a slide. */
const MIN_WORDS = 12
/** Text that would fill more than two slides shows only its opening. */
const MAX_TEXT_WORDS = 2 * MAX_PASSAGE_SLIDE_WORDS
/** A paragraph in an opening can be cut at the first sentence end after this many words. */
const MAX_OPENING_WORDS = 100
/** Passages compete within this many, which keeps the time linear in a section's length. */
const WINDOW_PASSAGES = 60

interface Candidate {
  passage: Passage
  /** A factor for everything but its terms. */
  form: number
  terms: Set<string>
  words: number
}

function isText(passage: Passage): passage is Paragraph[] {
  return passage.every(isProse)
}

/** Such a heading becomes the title of a slide that starts with it. */
function hasRunInHeading([first]: Passage): boolean {
  return isProse(first) && getRunInHeading(first) !== undefined
}

/** Joins text with the next passage if they fit on a slide together. */
function joinShortPassages(passages: Passage[]): Passage[] {
  const joined: Passage[] = []

  for (const passage of passages) {
    const last = joined.at(-1)
    // Text right below a figure may be about it, so it doesn't go above the next one.
    const isBetweenFigures = !isText(passage) && !isText(joined.at(-2) ?? [])
    const canJoin = last && isText(last) && !isBetweenFigures && !hasRunInHeading(passage) && !resumesList(passage[0])

    const limit = isText(passage) ? MAX_PASSAGE_SLIDE_WORDS : SHORT_CAPTION_WORDS
    if (canJoin && countBlockWords([...last, ...passage.filter(isProse)]) <= limit)
      joined[joined.length - 1] = [...last, ...passage]
    else joined.push(passage)
  }

  return joined
}

function countSlides(passage: Passage): number {
  return Math.max(1, Math.ceil(Math.min(countBlockWords(passage), MAX_TEXT_WORDS) / MAX_PASSAGE_SLIDE_WORDS))
}

/** Prefers whole sentences and few links. */
function rateForm(passage: Passage): number {
  if (countBlockWords(passage) < MIN_WORDS || isUnfinishedSentence(passage.at(-1)!)) return 0.1

  return 1 - toPlainText(passage.flatMap(findLinks)).length / toPlainText(passage).length
}

/** Picks passages for `slides` slides. Each halves the weights of its terms, so that the next says something else. */
function pickBest(passages: Passage[], weights: TermWeights, slides: number): Passage[] {
  const candidates = new Set<Candidate>(
    passages.map(passage => ({
      passage,
      form: rateForm(passage) / countSlides(passage) ** 0.5,
      terms: new Set(getTerms(toPlainText(passage))),
      words: countBlockWords(passage),
    })),
  )
  const rate = ({ form, terms, words }: Candidate) => form * scoreTerms(terms, words, weights)
  const picked: Passage[] = []

  for (let left = slides; left > 0 && candidates.size > 0;) {
    const best = [...candidates].reduce((top, next) => (rate(next) > rate(top) ? next : top))

    picked.push(best.passage)
    candidates.delete(best)
    left -= countSlides(best.passage)
    for (const term of best.terms) weights.set(term, (weights.get(term) ?? 0) / 2)
  }

  return picked
}

function isRequested(passage: Passage, context: SlideContext): boolean {
  return passage.some(block => block.data?.precedesPause || isMarked(block, context))
}

/** Every figure, the definition, what the author marked or emphasized, and the best of the other text. */
function pickPassages(passages: Passage[], weights: TermWeights, context: SlideContext, heading: string): Set<Passage> {
  const prose = passages.map(passage => passage.filter(isProse))
  const definition = passages[findDefinitionIndex(prose, heading)]
  const picked = new Set(passages.filter(passage => !isText(passage)))

  for (let from = 0; from < passages.length; from += WINDOW_PASSAGES) {
    const texts = passages.slice(from, from + WINDOW_PASSAGES).filter(isText)
    const slides = Math.max(
      Math.round(countBlockWords(texts.flat()) / WORDS_PER_SLIDE),
      texts[0] === passages[0] ? 1 : 0,
    )

    const emphasized = texts.filter(passage => passage === definition || standsOut(passage))
    const others = texts.filter(passage => !emphasized.includes(passage))
    const best = pickBest(others, weights, slides - sum(emphasized.map(countSlides)))
    for (const passage of [...emphasized, ...best]) picked.add(passage)
  }

  // Marks come last, so that marking one paragraph never changes what is shown of another.
  for (const passage of passages) {
    if (isRequested(passage, context)) picked.add(passage)
  }
  return picked
}

function getPassageId([first]: Passage): number {
  return first?.data?.order ?? 0
}

/** Gives each figure of a passage the text above it, and the last one also the text below it. */
function assignToFigures(passage: Passage): SlideText[] {
  const slides: SlideText[] = []
  const lastFigure = passage.findLastIndex(block => !isProse(block))

  for (const [index, block] of passage.entries()) {
    const startsSlide = index === 0 || (index <= lastFigure && !isProse(passage[index - 1]))
    if (startsSlide) slides.push({ passage: getPassageId(passage), ranges: new Map() })

    const slide = slides.at(-1)!
    if (isProse(block)) slide.ranges.set(block, WHOLE)
    else slide.figure = block
  }

  return slides
}

/**
 * Ends at a paragraph if possible, and never before a contrast, a definition or bold text, or after a question. Nothing
 * depends on what it omits.
 */
function selectOpening(passage: Paragraph[], language: string, heading: string): SlideText {
  const sentences = passage.flatMap(block => listSentences(block, language))
  const lastContrasts = new Map(
    sentences.filter(({ text }) => limitsPrevious(text)).map(last => [last.block, last.end]),
  )
  const contents = sentences.map(({ nodes }) => [createParagraph(nodes)])
  const lastNeeded = Math.max(contents.findLastIndex(standsOut), findDefinitionIndex(contents, heading))
  const ranges: SlideText['ranges'] = new Map()
  let words = 0
  let paragraphWords = 0

  for (const [index, { block, end, text, closesParagraph, ...sentence }] of sentences.entries()) {
    ranges.set(block, { start: 0, end })
    words += sentence.words
    paragraphWords = sentence.words + (sentence.opensParagraph ? 0 : paragraphWords)

    const isLimited = end < (lastContrasts.get(block) ?? 0) || limitsPrevious(sentences[index + 1]?.text ?? '')
    const isEnough = closesParagraph ? words >= MAX_PASSAGE_SLIDE_WORDS : paragraphWords >= MAX_OPENING_WORDS
    if (isEnough && !isLimited && !pointsAhead(text) && index >= lastNeeded) break
  }

  return { passage: getPassageId(passage), ranges }
}

/** `blocks` are paragraphs and figures. With `showsAll`, no text is left for the notes. */
export function selectPassages(
  blocks: RootContent[],
  weights: TermWeights,
  context: SlideContext,
  showsAll: boolean,
  heading: string,
): SlideText[] {
  const passages = joinShortPassages(groupPassages(blocks, context.language))
  const fitsWhole = isText(blocks) && countBlockWords(blocks) <= MAX_TEXT_WORDS
  if (showsAll || fitsWhole) return passages.flatMap(assignToFigures)

  const picked = pickPassages(passages, weights, context, heading)
  const isTooLong = (passage: Passage) => countBlockWords(passage) > MAX_TEXT_WORDS && !isRequested(passage, context)

  return passages
    .filter(passage => picked.has(passage))
    .flatMap(passage =>
      isText(passage) && isTooLong(passage)
        ? selectOpening(passage, context.language, heading)
        : assignToFigures(passage),
    )
}
