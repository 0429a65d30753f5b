import type { Paragraph } from 'mdast'
import { isLabel } from '../../model/blocks.ts'
import { listSentences } from '../../text/prose/list-sentences.ts'
import { dependsOnPrevious, isNumbered, limitsPrevious, pointsAhead } from '../../text/prose/sentence-links.ts'
import { sliceInline } from '../../text/prose/split-sentences.ts'

/** In words of distance from the ideal break. */
const COSTS = { inParagraph: 20, dependent: 12, contrast: 60 }

/** A way to continue some text on the next slide. */
export interface TextBreak {
  before: Paragraph[]
  after: Paragraph[]
}

const RE_QUESTION = /[?？؟]["”»)\s]*$/u

/** Whether a sentence is what the one before it announces or asks. A run of questions can break anywhere. */
function answers(sentence: string, previous: string): boolean {
  const isNextQuestion = RE_QUESTION.test(previous) && (RE_QUESTION.test(sentence) || isNumbered(sentence))
  return pointsAhead(previous) && !isNextQuestion
}

/** A claim that is alone on its slide says too much, so a break before its contrast is the last resort. */
function getLinkCost(sentence: string): number {
  if (limitsPrevious(sentence)) return COSTS.contrast
  return dependsOnPrevious(sentence) ? COSTS.dependent : 0
}

/** Breaks between sentences. `getWordsAfter` says how many of all words should follow the break. */
export function findTextBreak(
  paragraphs: Paragraph[],
  getWordsAfter: (total: number) => number,
  language: string,
): TextBreak | undefined {
  const sentences = paragraphs.flatMap(block => listSentences(block, language))
  let left = sentences.reduce((sum, sentence) => sum + sentence.words, 0)
  const words = getWordsAfter(left)
  let best: { index: number; cost: number } | undefined

  for (const [index, sentence] of sentences.entries()) {
    const previous = sentences[index - 1]
    if (previous && !isLabel(previous.block) && !answers(sentence.text, previous.text)) {
      const cost =
        Math.abs(left - words) + (sentence.opensParagraph ? 0 : COSTS.inParagraph) + getLinkCost(sentence.text)
      if (!best || cost < best.cost) best = { index, cost }
    }
    left -= sentence.words
  }
  if (!best) return undefined

  const { block, start, opensParagraph } = sentences[best.index]!
  const at = paragraphs.indexOf(block)
  if (opensParagraph) return { before: paragraphs.slice(0, at), after: paragraphs.slice(at) }

  const head = { ...block, children: sliceInline(block.children, 0, sentences[best.index - 1]!.end) }
  const tail = { ...block, children: sliceInline(block.children, start, Infinity) }
  return { before: [...paragraphs.slice(0, at), head], after: [tail, ...paragraphs.slice(at + 1)] }
}
