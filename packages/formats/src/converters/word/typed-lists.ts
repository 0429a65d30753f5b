/** Recognizes lists whose numbers, letters or bullets were typed as text. */
import type { Span } from '../office/spans-to-markdown.ts'
import type { ListMarker } from './numbering.ts'
import type { WordBlock, WordParagraph } from './paragraphs.ts'
import { createText } from '#compiler/source'
import { getSpanText } from '../office/spans-to-markdown.ts'
import { isIndentedBelow, isUnmarked } from './indentation.ts'
import { isWordParagraph } from './paragraphs.ts'

/** A hyphen before a digit or a single letter may be a minus sign. */
const RE_MARKER = /^\s*(?:([•·▪●]|-(?=\s+\p{L}{2}))|(\d{1,3}(?:\.\)?|\)\.?))|(\(?[a-z]\)|[a-z]\.))[ \t\xA0]+(?=\S)/iu

function matchMarker(block: WordBlock): RegExpExecArray | null {
  if (!isWordParagraph(block) || block.role !== 'text' || block.marker) return null
  const text = block.spans.map(span => (span.node.type === 'text' ? span.node.value : '\uFFFC')).join('')
  const match = RE_MARKER.exec(text)
  // With further tabs, the lines are the rows of a table.
  return match && !text.slice(match[0].length).trimEnd().includes('\t') ? match : null
}

function removePrefix(spans: Span[], length: number): Span[] {
  let remaining = length
  return spans.map(span => {
    if (remaining <= 0) return span
    const text = getSpanText(span)
    const node = createText(text.slice(remaining))
    remaining -= text.length
    return { ...span, node }
  })
}

/** Each new kind of marker nests below the kinds before it, and so does a marker that is indented further. */
function toListItems(paragraphs: WordParagraph[], firstLevel: number): WordParagraph[] {
  const open: { kind: number; paragraph: WordParagraph }[] = []
  return paragraphs.map(paragraph => {
    const [prefix, ...groups] = matchMarker(paragraph) ?? []
    if (prefix === undefined) return paragraph
    const kind = groups.findIndex(Boolean)
    const sibling = open.findIndex(other => other.kind === kind && !isIndentedBelow(paragraph, other.paragraph))
    const level = sibling < 0 ? open.length : sibling
    open.splice(level, Infinity, { kind, paragraph })
    const marker: ListMarker = {
      listId: 'typed',
      level: firstLevel + level,
      isBullet: kind === 0,
      label: prefix.trim().replace(/\.\)|\)\./, '.'),
    }
    return { ...paragraph, marker, spans: removePrefix(paragraph.spans, prefix.length) }
  })
}

/** Finds sentences that are numbered in order with other content between them, as the questions of a worksheet are. */
function findNumberedSentences(blocks: WordBlock[]): Set<WordBlock> {
  const numbered = blocks.filter(isWordParagraph).filter(block => matchMarker(block)?.[2])
  const isInOrder = numbered.every((block, at) => Number.parseInt(matchMarker(block)?.[2] ?? '') === at + 1)
  const sentences = numbered.filter(({ spans }) => /[.?:]\s*$/.test(spans.map(getSpanText).join('')))
  return new Set(isInOrder && numbered.length > 2 && sentences.length > numbered.length / 2 ? numbered : [])
}

/** One paragraph alone, such as "A. Lincoln said", is a list only if a tab follows its marker. */
export function convertTypedLists(blocks: WordBlock[]): WordBlock[] {
  // Items, and the paragraphs that are indented below them.
  const groups: { first?: WordParagraph; members: WordBlock[] }[] = []
  for (const block of blocks) {
    const last = groups.at(-1)
    const isItem = matchMarker(block) !== null
    if (last?.first && (isItem || (isUnmarked(block) && isIndentedBelow(block, last.first)))) last.members.push(block)
    else groups.push({ first: isItem ? (block as WordParagraph) : undefined, members: [block] })
  }
  const questions = findNumberedSentences(blocks)
  return groups.flatMap(({ members }) => {
    const markers = members.flatMap(member => matchMarker(member)?.[0] ?? [])
    const isQuestion = members.some(member => questions.has(member))
    const isList = isQuestion || markers.length > 1 || markers.some(marker => marker.includes('\t'))
    // Word's own lists start at level 0, and below a question they are its choices.
    return isList ? toListItems(members as WordParagraph[], isQuestion ? -1 : 0) : members
  })
}
