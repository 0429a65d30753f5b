import type { CitableBlock } from './cited-article.ts'
import { splitSentences } from '../text/prose/split-sentences.ts'

/** In characters. */
const MAX_LENGTH = 160
/** The words that a shortened sentence keeps on each side of the fact. */
const CONTEXT_WORDS = 8

function shortenAround(sentence: string, hasFact: (text: string) => boolean): string {
  const words = sentence.split(' ')
  const factEnd = words.findIndex((_, index) => hasFact(words.slice(0, index + 1).join(' ')))
  const start = Math.max(0, factEnd - CONTEXT_WORDS)
  const excerpt = words
    .slice(start, factEnd + CONTEXT_WORDS + 1)
    .join(' ')
    .slice(0, MAX_LENGTH)

  return `${start > 0 ? '…' : ''}${excerpt}${sentence.endsWith(excerpt) ? '' : '…'}`
}

/** Quotes the sentence, list item, table row or line of code in which a block has a fact. */
export function quoteSentence(
  { fullText }: CitableBlock,
  hasFact: (text: string) => boolean,
  language: string,
): string {
  const rows = fullText.split('\n')
  const sentences = rows.flatMap(row => splitSentences(row, language).map(({ start, end }) => row.slice(start, end)))
  const sentence = ([...sentences, ...rows].find(hasFact) ?? rows.join(' ')).trim()

  return `"${sentence.length > MAX_LENGTH ? shortenAround(sentence, hasFact) : sentence}"`
}
