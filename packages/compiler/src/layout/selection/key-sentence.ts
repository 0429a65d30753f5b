import type { Paragraph, PhrasingContent } from 'mdast'
import type { Sentence } from '../../model/mdast.ts'
import { createText, mergeTextNodes } from '../../model/nodes.ts'
import { listSentences } from '../../text/prose/list-sentences.ts'
import { flattenInline, sliceInline, splitSentences } from '../../text/prose/split-sentences.ts'
import { countWords } from '../../text/prose/terms.ts'

/** Fewer bold words are a run-in heading, not a sentence. */
const MIN_BOLD_WORDS = 5

/** Returns the sentences that start at the `marked` offsets of the flat text, or undefined if no text follows a mark. */
export function selectKeySentences(
  children: PhrasingContent[],
  language: string,
  marked: number[],
): PhrasingContent[] | undefined {
  const sentences = splitSentences(flattenInline(children), language).flatMap(({ start, end }, i, all) => {
    const mark = marked.find(at => at < end && at >= (all[i - 1]?.end ?? 0))
    return mark === undefined ? [] : [sliceInline(children, Math.max(start, mark), end)]
  })
  if (sentences.length === 0) return undefined
  return sentences.reduce((all, sentence) => mergeTextNodes([...all, ...getSentenceSeparator(all), ...sentence]))
}

/** Chinese and Japanese full stops include their own spacing. */
function getSentenceSeparator(sentence: PhrasingContent[]): PhrasingContent[] {
  return /[。！？]$/.test(flattenInline(sentence)) ? [] : [createText(' ')]
}

/** Returns the range of the first bold text that consists of whole sentences. */
export function findBoldSentence(block: Paragraph, language: string): Sentence | undefined {
  const sentences = listSentences(block, language)
  let start = 0
  for (const node of block.children) {
    const text = flattenInline([node])
    const end = start + text.trimEnd().length
    const opensSentence = node.type === 'strong' && sentences.some(sentence => sentence.start === start)
    // The full stop may follow the bold text.
    const last = opensSentence && sentences.find(sentence => sentence.end === end || sentence.end === end + 1)
    if (last && countWords(text) >= MIN_BOLD_WORDS) return { start, end: last.end }
    start += text.length
  }
  return undefined
}
