import type { List, ListItem, Paragraph, RootContent } from 'mdast'
import type { SlideContent } from './definition.ts'
import { isImageBlock } from '../markdown/blocks.ts'
import { flattenInline, sliceInline, splitSentences } from '../prose/split-sentences.ts'
import { createParagraph } from '../slide.ts'

/** Whether a block is running text, as opposed to an image or its placeholder. */
export function isText(block: RootContent): block is Paragraph {
  return block.type === 'paragraph' && !isImageBlock(block) && !block.data?.missing
}

/** Divides blocks into the text before the figures, the figures and the text after them. */
export function parseContent(blocks: RootContent[]): SlideContent {
  const start = blocks.findIndex(block => !isText(block))
  if (start < 0) return { lead: blocks.filter(isText), figures: [], closing: [] }
  const end = blocks.findLastIndex(block => !isText(block)) + 1
  const figures = blocks.slice(start, end)
  return {
    lead: blocks.slice(0, start).filter(isText),
    figure: figures.length === 1 ? figures[0] : undefined,
    figures,
    closing: blocks.slice(end).filter(isText),
  }
}

/** Splits a paragraph into one paragraph per sentence. */
export function splitIntoSentences(block: Paragraph, language: string): Paragraph[] {
  return splitSentences(flattenInline(block.children), language).map(({ start, end }) =>
    createParagraph(sliceInline(block.children, start, end), block, block.data?.excerpt),
  )
}

/** Creates a list with one item per paragraph. It has no position, which tells it from the author's lists. */
export function createRows(paragraphs: Paragraph[]): List {
  return {
    type: 'list',
    spread: false,
    children: paragraphs.map((block): ListItem => ({ type: 'listItem', spread: false, children: [block] })),
    data: { order: paragraphs[0]?.data?.order },
  }
}
