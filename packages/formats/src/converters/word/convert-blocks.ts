import type { Heading, Paragraph, RootContent } from 'mdast'
import type { Span } from '../office/spans-to-markdown.ts'
import type { WordBlock, WordParagraph } from './paragraphs.ts'
import { createText } from '#compiler/source'
/** Groups Word's flat paragraphs into Markdown blocks. */
import {
  GAP,
  getSpanText,
  groupAdjacent,
  hasText,
  hasWords,
  isBlank,
  markColours,
  removeMarks,
  toPhrasing,
} from '../office/spans-to-markdown.ts'
import { markContinuations, markSchedules, markTerms, splitAtLineBreaks } from './indentation.ts'
import { buildLists, joinCodeLines } from './lists.ts'
import { createSpan, isWordParagraph, prependLabel } from './paragraphs.ts'
import { createTable } from './tables.ts'
import { convertTypedLists } from './typed-lists.ts'

/** Splits a line at its tabs. Several tabs in a row separate only two columns. */
function splitColumns(spans: Span[]): Span[][] {
  return groupAdjacent(spans, span => getSpanText(span) === '\t')
    .map(({ items }) => items)
    .filter(column => !column.every(isBlank))
}

function getGroupKey(block: WordBlock): string {
  if (!isWordParagraph(block)) return 'converted'
  if (block.marker && block.role !== 'heading' && block.role !== 'contents') return 'list'
  const columns = block.role === 'text' ? splitColumns(block.spans) : []
  // "a)<tab>text" is a list that was typed by hand.
  const isTypedList = /^\s*(?:\(?\w{1,3}[.)]|[•·–-])\s*$/.test(columns[0]?.map(getSpanText).join('') ?? '')
  return columns.length > 1 && !isTypedList ? `columns ${columns.length}` : block.role
}

function toParagraph({ spans, role }: WordParagraph): Paragraph {
  const mark = role === 'caption' ? 'em' : role === 'term' ? 'strong' : undefined
  const marked = spans.map(span =>
    mark && span.node.type === 'text' ? { ...span, marks: [...span.marks, mark] } : span,
  )
  return { type: 'paragraph', children: toPhrasing(marked as Span[]) }
}

function toHeading(paragraph: WordParagraph): Heading {
  const isUniform = (mark: 'strong' | 'em' | 'u') =>
    paragraph.spans.filter(hasWords).every(span => span.marks.includes(mark))
  const spans = removeMarks(prependLabel(paragraph), (['strong', 'em', 'u'] as const).filter(isUniform)).map(span =>
    span.node.type === 'break' ? { ...span, node: createText(' ') } : span,
  )
  return { type: 'heading', depth: Math.min(6, paragraph.level) as Heading['depth'], children: toPhrasing(spans) }
}

function convertGroup(key: string, paragraphs: WordParagraph[]): RootContent[] {
  if (key === 'contents') return []
  if (key === 'code') {
    const value = joinCodeLines(paragraphs)
    const others = paragraphs.flatMap(({ spans }) => spans.filter(span => !hasText(span) && !isBlank(span)))
    const rest: Paragraph[] = others.length > 0 ? [{ type: 'paragraph', children: toPhrasing(others) }] : []
    return value === '' ? rest : [{ type: 'code', value }, ...rest]
  }
  if (key === 'heading') return paragraphs.map(toHeading)
  const coloured = paragraphs.map(paragraph => ({ ...paragraph, spans: markColours(paragraph.spans) }))
  if (key === 'list') return buildLists(coloured)
  if (key === 'quote') return [{ type: 'blockquote', children: coloured.map(toParagraph) }]
  if (key.startsWith('columns') && coloured.length > 1)
    return [createTable([[], ...coloured.map(({ spans }) => splitColumns(spans).map(toPhrasing))])]
  return coloured.map(toParagraph)
}

/** A line of dashes or asterisks between two parts. Underscores are a gap to fill in. */
function isTypedRule(block: WordBlock): boolean {
  if (!isWordParagraph(block) || block.role !== 'text' || block.marker) return false
  return (
    block.spans.every(({ node }) => node.type === 'text') &&
    /^\s*([-—=*])\1{2,}\s*$/.test(block.spans.map(getSpanText).join(''))
  )
}

function isEmptyItem(block: WordBlock | undefined): block is WordParagraph {
  return isWordParagraph(block) && !!block.marker?.label && !block.marker.isBullet && block.spans.every(isBlank)
}

/**
 * Removes empty paragraphs, unless their number is the content: alone in a table cell, it numbers the row, and several
 * in a row are lines to write answers on.
 */
function removeEmptyParagraphs(blocks: WordBlock[]): WordBlock[] {
  const [only] = blocks
  if (blocks.length === 1 && isEmptyItem(only)) return [{ ...only, marker: undefined, spans: prependLabel(only) }]
  return blocks.flatMap((block, index): WordBlock[] => {
    if (!isWordParagraph(block) || block.role === 'code' || !block.spans.every(isBlank)) return [block]
    const isAnswerLine = block.role === 'text' && (isEmptyItem(blocks[index - 1]) || isEmptyItem(blocks[index + 1]))
    return isAnswerLine && isEmptyItem(block) ? [{ ...block, spans: [createSpan(GAP)] }] : []
  })
}

export function convertBlocks(blocks: WordBlock[]): RootContent[] {
  // Alone in a table cell, dashes mean "none".
  const content = blocks.length > 1 ? blocks.filter(block => !isTypedRule(block)) : blocks
  const paragraphs = removeEmptyParagraphs(content).flatMap(splitAtLineBreaks)
  return groupAdjacent(markContinuations(markSchedules(markTerms(convertTypedLists(paragraphs)))), getGroupKey).flatMap(
    ({ key, items }) => (key === 'converted' ? (items as RootContent[]) : convertGroup(key, items as WordParagraph[])),
  )
}
