/** Syllabuses and handouts often start each topic with a bold label in its paragraph: "**Grading:** The grade is…". */
import type { WordBlock } from './paragraphs.ts'
import { createText } from '#compiler/source'
import { getSpanText, hasWords } from '../office/spans-to-markdown.ts'
import { isWordParagraph } from './paragraphs.ts'

const MIN_TOPICS = 3
/** In characters. A shorter text is a fact, such as a room number, and not a topic. */
const MIN_TEXT_LENGTH = 80
/** These label a remark on the text before them, or an answer. */
const RE_REMARK =
  /\b(?:notes?|n\.?b|tip|hint|warning|caution|important|example|question|answer|solution|explanation)\b|^[qa]\d*$/i

function splitLabel(block: WordBlock) {
  if (!isWordParagraph(block) || block.role !== 'text' || block.marker) return undefined
  const end = block.spans.findIndex(span => hasWords(span) && !span.marks.includes('strong'))
  if (end < 1) return undefined
  const [label, [next, ...others]] = [block.spans.slice(0, end), block.spans.slice(end)]
  if (!next) return undefined
  // The colon isn't always bold.
  const hasColon = getSpanText(next).startsWith(':')
  const rest = [hasColon ? { ...next, node: createText(getSpanText(next).slice(1)) } : next, ...others]
  const name = /^([^:\n]{2,50}):\s*$/.exec(label.map(getSpanText).join('') + (hasColon ? ':' : ''))?.[1]
  const isLong = rest.map(getSpanText).join('').length >= MIN_TEXT_LENGTH
  return name && !RE_REMARK.test(name) ? { block, name, label, rest, isLong } : undefined
}

/** Turns the labels into headings of a level, if there are several and none is repeated, as speakers' names are. */
export function splitRunInHeadings(blocks: WordBlock[], level: number): WordBlock[] {
  const labels = blocks.map(splitLabel)
  const topics = labels.flatMap(label => (label?.isLong ? [label.name] : []))
  if (topics.length < MIN_TOPICS || new Set(topics).size < topics.length) return blocks
  const first = labels.findIndex(label => label?.isLong)
  return blocks.flatMap((block, at): WordBlock[] => {
    const found = labels[at]
    // After the first topic, a short one would otherwise appear under the heading before it.
    if (!found || at < first) return [block]
    return [
      { ...found.block, role: 'heading', level, spans: found.label },
      { ...found.block, spans: found.rest },
    ]
  })
}
