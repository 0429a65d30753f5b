import type { Nodes, RootContent } from 'mdast'
import type { Deck } from '#compiler'
import type { LessonBlock } from './types.ts'
import { isImageBlock, toPlainText } from '#compiler/source'

/** Returns the text of each item, followed by that of its nested items. */
function listItems(list: Nodes): string[] {
  return (list.type === 'list' ? list.children : []).flatMap(({ children }) => [
    toPlainText(children.filter(({ type }) => type !== 'list')),
    ...children.flatMap(listItems),
  ])
}

function readBlock(block: RootContent): Pick<LessonBlock, 'kind' | 'texts'> | undefined {
  if (block.type === 'list') return { kind: 'list', texts: listItems(block) }
  if (block.type === 'heading') return { kind: 'heading', texts: [toPlainText(block).replace(/\s*\{ ?#[^{}]*\}$/, '')] }
  const isImage = isImageBlock(block) || block.data?.missing
  const isProse = (block.type === 'paragraph' && !isImage) || block.type === 'blockquote'
  return isProse && toPlainText(block) !== '' ? { kind: 'paragraph', texts: [toPlainText(block)] } : undefined
}

/** Builds the text of "Print the lesson", one list of blocks per slide. It reads public content only. */
export function buildLesson({ slides, publicBlocks }: Pick<Deck, 'slides' | 'publicBlocks'>): LessonBlock[][] {
  const lesson = slides.map((): LessonBlock[] => [])
  let previous = 0
  for (const [index, { block, first, last }] of publicBlocks.entries()) {
    const owner = block.data?.footnote
      ? -1
      : slides.findLastIndex(({ source }) => source.first <= last && source.last >= first)
    previous = owner < 0 ? previous : owner
    const content = readBlock(block)
    // A heading without a slide or without text can belong to a private section.
    const hasText = (publicBlocks[index + 1]?.block.type ?? 'heading') !== 'heading'
    if (content && (content.kind !== 'heading' || (owner >= 0 && hasText)))
      lesson[previous]!.push({ ...content, first, last })
  }
  return lesson
}

/** With `publishSource`, an outline's lesson is the passage that each slide cites. Its lines are in another file. */
export function buildOutlineLesson(passages: string[][]): LessonBlock[][] {
  return passages.map(passage => passage.map(text => ({ kind: 'paragraph', texts: [text], first: 0, last: 0 })))
}
