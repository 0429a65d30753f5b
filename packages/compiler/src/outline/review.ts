import { splitSentences } from '../text/prose/split-sentences.ts'
import { listStems } from '../text/prose/words.ts'

/** A line of a slide, and the cited sentence that shares the most words with it. */
export interface ReviewedLine {
  text: string
  closest?: string
}

/**
 * Pairs each line with a sentence of the passage, so that a reader can judge whether they mean the same.
 * @param lines the slide's
 * @param passage the cited paragraphs, list items and table rows
 * @param language the article's
 */
export function reviewLines(lines: readonly string[], passage: readonly string[], language: string): ReviewedLine[] {
  const sentences = passage
    .flatMap(text => splitSentences(text, language).map(({ start, end }) => text.slice(start, end).trim()))
    .map(text => ({ text, stems: listStems(text) }))
  const frequencies = new Map<string, number>()
  for (const stem of sentences.flatMap(({ stems }) => [...stems]))
    frequencies.set(stem, (frequencies.get(stem) ?? 0) + 1)
  return lines.map(text => {
    const wanted = [...listStems(text)]
    let [closest, bestScore]: [string | undefined, number] = [undefined, 0]
    for (const sentence of sentences) {
      // Long, rare words say the most.
      const score = wanted.reduce(
        (sum, stem) => sum + (sentence.stems.has(stem) ? stem.length / (frequencies.get(stem) ?? 1) : 0),
        0,
      )
      if (score > bestScore) [closest, bestScore] = [sentence.text, score]
    }
    return { text, closest }
  })
}
