import type { List, ListItem, Paragraph, RootContent } from 'mdast'
import type { SlideContent } from './definition.ts'
import { isText } from '../../model/blocks.ts'
import { createText, mergeTextNodes, withData } from '../../model/nodes.ts'
import { createParagraph } from '../../model/slide.ts'
import { flattenInline, sliceInline, splitSentences } from '../../text/prose/split-sentences.ts'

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

/** Measures a list item that only introduces one code block or table as its caption. `restoreListItem` undoes this. */
export function toCaptionedFigure(blocks: RootContent[]): RootContent[] {
  const [list, figure, ...others] = parseContent(blocks).figures
  if (list?.type !== 'list' || !list.data?.leads || !figure || others.length > 0) return blocks
  const [first, ...rest] = list.children.flatMap(item => item.children)
  if (first?.type !== 'paragraph' || first.children.length === 0 || rest.length > 0) return blocks
  const marker = createText(list.ordered ? `${list.start ?? 1}. ` : '– ')
  const caption = createParagraph(mergeTextNodes([marker, ...first.children]), list)
  return blocks.map(block => (block === list ? withData(caption, { listItem: list }) : block))
}

export function restoreListItem(block: RootContent): RootContent {
  return block.data?.listItem ?? block
}
