/** Finds the text between two figures that belongs to the first, although the second follows it directly. */
import type { Paragraph, RootContent } from 'mdast'
import type { SlideContext } from '../slides/create-slide.ts'
import { isImageBlock, isNotesOnly, isProse, isUnfinishedSentence, resumesList } from '../../model/blocks.ts'
import { toPlainText, withData } from '../../model/nodes.ts'
import { continuesSentence, listSentences } from '../../text/prose/list-sentences.ts'
import { sliceInline } from '../../text/prose/split-sentences.ts'
import { isImageCaption } from './group-passages.ts'
import { isMarked } from './select-text.ts'

const RE_AHEAD = /\b(?:next|following|below|suivante?s?|ci-dessous|folgende[ns]?|siguientes?)\b(?! to\b)/i

function isFigure(block: RootContent | undefined): boolean {
  return block !== undefined && !isProse(block)
}

/** Parts "where k is the stiffness. The matrix is:" before its last sentence, which introduces the next figure. */
function splitBeforeLeadIn(block: Paragraph, language: string): Paragraph[] {
  if (!isUnfinishedSentence(block)) return [withData(block, { closesFigure: true })]

  const sentences = listSentences(block, language)
  const closing = sentences.at(-2)
  const leadIn = sentences.at(-1)
  if (!closing || !leadIn) return [block]

  const order = (block.data?.order ?? 0) + 0.5
  return [
    withData({ ...block, children: sliceInline(block.children, 0, closing.end) }, { closesFigure: true }),
    withData({ ...block, children: sliceInline(block.children, leadIn.start, Infinity) }, { order }),
  ]
}

function isDescription(block: RootContent): boolean {
  return isProse(block) && !isUnfinishedSentence(block) && !isImageCaption(block) && !RE_AHEAD.test(toPlainText(block))
}

/** Whether a section has only images with one paragraph below each. */
function hasTextBelowEachImage(blocks: RootContent[]): boolean {
  const visible = blocks.filter(block => !isNotesOnly(block))
  const alternates = visible.every((block, index) => (index % 2 === 0 ? isImageBlock(block) : isDescription(block)))
  return alternates && visible.length > 2 && visible.length % 2 === 0
}

/** Sets `closesFigure` on an image's description, the end of a sentence that a figure interrupted, and a step's result. */
export function markClosingText(blocks: RootContent[], context: SlideContext): RootContent[] {
  if (hasTextBelowEachImage(blocks))
    return blocks.map(block => (isProse(block) ? withData(block, { closesFigure: true }) : block))

  return blocks.flatMap((block, index) => {
    const next = blocks[index + 1]
    if (!isProse(block) || block.data?.closesFigure || !isFigure(blocks[index - 1]) || !isFigure(next)) return block

    if (resumesList(next) && !isUnfinishedSentence(block)) return withData(block, { closesFigure: true })
    return continuesSentence(block) && !isMarked(block, context) ? splitBeforeLeadIn(block, context.language) : block
  })
}
