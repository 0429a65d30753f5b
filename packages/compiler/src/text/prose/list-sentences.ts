import type { Paragraph, PhrasingContent } from 'mdast'
import type { Sentence } from '../../model/mdast.ts'
import { toPlainText } from '../../model/nodes.ts'
import { flattenInline, sliceInline, splitSentences } from './split-sentences.ts'
import { countWords } from './terms.ts'

/** In characters. Splitting a longer paragraph into sentences would take quadratic time. */
const MAX_SCANNED_LENGTH = 20_000

export interface ParagraphSentence extends Sentence {
  block: Paragraph
  nodes: PhrasingContent[]
  text: string
  words: number
  opensParagraph: boolean
  closesParagraph: boolean
}

export function listSentences(block: Paragraph, language: string): ParagraphSentence[] {
  const flat = flattenInline(block.children)
  return splitSentences(flat.slice(0, MAX_SCANNED_LENGTH), language).map(({ start, end }, i, all) => {
    const nodes = sliceInline(block.children, start, end)
    const text = toPlainText(nodes)
    const closesParagraph = i === all.length - 1 && flat.length <= MAX_SCANNED_LENGTH
    return { start, end, block, nodes, text, words: countWords(text) || 1, opensParagraph: i === 0, closesParagraph }
  })
}

/** Whether a paragraph is the rest of a sentence that a formula or code interrupted. */
export function continuesSentence({ children: [first] }: Paragraph): boolean {
  return first?.type === 'text' && /^\s*(?:…|\.{3}|,|\p{Ll}+[\s,])/u.test(first.value)
}
