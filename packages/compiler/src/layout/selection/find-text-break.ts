import type { Paragraph } from 'mdast'
import { isLabel } from '../../model/blocks.ts'
import { listSentences } from '../../text/prose/list-sentences.ts'
import { dependsOnPrevious, limitsPrevious, pointsAhead } from '../../text/prose/sentence-links.ts'
import { sliceInline } from '../../text/prose/split-sentences.ts'

/** In words of distance from the ideal break. */
const COSTS = { inParagraph: 20, linked: 12 }

/** A way to continue some text on the next slide. */
export interface TextBreak {
  before: Paragraph[]
  after: Paragraph[]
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
    if (previous && !isLabel(previous.block) && !pointsAhead(previous.text)) {
      const isLinked = dependsOnPrevious(sentence.text) || limitsPrevious(sentence.text)
      const cost =
        Math.abs(left - words) + (sentence.opensParagraph ? 0 : COSTS.inParagraph) + (isLinked ? COSTS.linked : 0)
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
