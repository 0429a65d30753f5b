import type { List, Paragraph, RootContent, Table, TableCell } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import { toPlainText } from '../../model/nodes.ts'
import { createParagraph, isParagraph, sortByOrder } from '../../model/slide.ts'
import { findNodes } from '../../model/tree.ts'
import { listSentences } from '../../text/prose/list-sentences.ts'
import { flattenInline, sliceInline } from '../../text/prose/split-sentences.ts'
import { truncateInline } from '../../text/prose/truncate-inline.ts'
import { selectKeySentences } from './key-sentence.ts'
import { needsPrevious } from './sentence-runs.ts'

const LENGTH_CAPS = [240, 160, 120, 80, 40]

interface CondensedBlocks {
  shown: RootContent[]
  /** The originals of the blocks that changed, for the notes. */
  moved: RootContent[]
}

/**
 * Shortens blocks until they fit. A caption loses its first sentences, because its last one leads to the figure. Other
 * blocks are shortened from the end, and moved entirely if that isn't enough.
 */
export function condense(
  blocks: RootContent[],
  language: string,
  fits: (blocks: RootContent[]) => boolean,
): CondensedBlocks {
  const versions: (RootContent | undefined)[] = [...blocks]
  const getShown = () => versions.filter(block => block !== undefined)
  for (const [i, block] of blocks.entries()) {
    if (!isParagraph(block) || !block.data?.leadsToFigure || fits(getShown())) continue
    const [, ...later] = listSentences(block, language)
    const endings = later
      .filter(sentence => !needsPrevious(sentence))
      .map(({ start }) => createParagraph(sliceInline(block.children, start, Infinity), block, true))
    versions[i] = endings.find(ending => fits(versions.with(i, ending).filter(block => block !== undefined)))
  }
  for (const cap of LENGTH_CAPS) {
    for (let i = blocks.length - 1; i >= 0 && !fits(getShown()); i--) {
      const block = versions[i] && blocks[i]
      if (block) versions[i] = shortenBlock(block, cap, language) ?? versions[i]
    }
  }
  for (let i = blocks.length - 1; i >= 0 && !fits(getShown()); i--) versions[i] = undefined
  return { shown: getShown(), moved: blocks.filter((block, i) => versions[i] !== block && !block.data?.excerpt) }
}

/** Shows one sentence of each paragraph that the compiler selected. */
export function shortenToSentences(slide: Slide, language: string): Slide {
  const body = slide.body.map(block => {
    const sentences = isParagraph(block) && !block.data?.isPinned ? listSentences(block, language) : []
    const ending = isParagraph(block) && block.data?.leadsToFigure ? sentences.at(-1) : undefined
    const sentence = ending && !needsPrevious(ending) ? ending : sentences[0]
    return sentence && sentences.length > 1 ? createParagraph(sentence.nodes, block, true) : block
  })
  const moved = slide.body.filter((block, i) => block !== body[i] && !block.data?.excerpt)
  return { ...slide, body, notes: sortByOrder([...slide.notes, ...moved]) }
}

/** Whether text only continues the formula above it. "where n is …" is no slide of its own. */
export function explainsFormula(above: RootContent | undefined, blocks: RootContent[]): boolean {
  return above?.type === 'math' && blocks.every(isParagraph) && /^\p{Ll}/u.test(toPlainText(blocks))
}

/** Whether a block's loss deserves a warning. The compiler's own choice of text doesn't. */
export function isAuthorsChoice(block: RootContent): boolean {
  return !isParagraph(block) || block.data?.keys !== undefined
}

function shortenBlock(block: RootContent, cap: number, language: string): RootContent | undefined {
  if (block.type === 'paragraph') return shortenParagraph(block, cap, language)
  if (block.type === 'list' && block.children.length > 0) return excerptList(block, cap, language)
  return undefined
}

/** Returns undefined if the paragraph has at most `cap` characters already. */
export function shortenParagraph(block: Paragraph, cap: number, language: string): Paragraph | undefined {
  return flattenInline(block.children).length > cap ? excerptParagraph(block, cap, language) : undefined
}

/** Returns the key sentences, or else the first sentences, in at most `cap` characters. */
export function excerptParagraph(block: Paragraph, cap: number, language: string): Paragraph {
  const { children, data } = block
  const end = listSentences(block, language).findLast(({ end }) => end <= cap)?.end ?? Infinity
  const content = (data?.keys && selectKeySentences(children, language, data.keys)) ?? sliceInline(children, 0, end)
  return createParagraph(truncateInline(content, cap), block, true)
}

function excerptList(list: List, cap: number, language: string): List {
  const children = list.children.slice(0, Math.max(1, Math.floor(cap / 40))).map(item => {
    const [head] = item.children
    const excerptBlock =
      head?.type === 'paragraph' ? excerptParagraph(head, cap, language) : createParagraph([], undefined, true)
    return { ...item, children: [excerptBlock] }
  })
  return { ...list, children, data: { ...list.data, excerpt: true } }
}

/** A cut loses the images at its edges, which have no text to shorten. */
function truncateCell(cell: TableCell, cap: number): TableCell {
  const children = truncateInline(cell.children, cap)
  const kept = new Set(findNodes(children, 'image'))
  return { ...cell, children: [...findNodes(cell, 'image').filter(image => !kept.has(image)), ...children] }
}

export function truncateCells(table: Table, cap: number): Table {
  const rows = table.children.map(row => ({
    ...row,
    children: row.children.map(cell => truncateCell(cell, cap)),
  }))
  return { ...table, children: rows }
}
