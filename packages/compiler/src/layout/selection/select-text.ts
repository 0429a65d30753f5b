/** How much of a section's text is on its slides. */
import type { Nodes, Paragraph, RootContent } from 'mdast'
import type { Sentence } from '../../model/mdast.ts'
import type { SlideContext } from '../slides/create-slide.ts'
import type { ContentSplit } from './excerpts.ts'
import { isNotesOnly, isProse } from '../../model/blocks.ts'
import { getLineRange, toPlainText, withData } from '../../model/nodes.ts'
import { isParagraph } from '../../model/slide.ts'
import { hasNode } from '../../model/tree.ts'
import { countWords } from '../../text/prose/terms.ts'
import { excerptParagraphs, hasKeySentences, isReading } from './excerpts.ts'

/** A section gets one text slide for this many words that aren't in a caption. */
export const WORDS_PER_SLIDE = 120
/** The most prose that one slide shows in full, in words. */
export const MAX_SLIDE_WORDS = 80
/** A longer passage continues on the next slide. */
export const MAX_PASSAGE_SLIDE_WORDS = 60
/** Up to this many paragraphs after a section's last columns go to the notes. */
const MAX_TRAILING_PARAGRAPHS = 2

/** What one slide shows. */
export interface SlideText {
  figure?: RootContent
  /** Shared by the slides of one passage. */
  passage?: number
  /** The visible range of each paragraph. */
  ranges: Map<Paragraph, Sentence>
}

export const WHOLE: Sentence = { start: 0, end: Infinity }

export function countBlockWords(blocks: RootContent[]): number {
  return blocks.reduce((sum, block) => sum + countWords(toPlainText(block)), 0)
}

/** Whether a block must be on a slide: a directive asks for it, or the author set it in lines. */
export function isMarked(block: RootContent, { article }: Pick<SlideContext, 'article'>): boolean {
  const { first, last } = getLineRange(block, article)
  return (
    (isProse(block) && (hasKeySentences(block) || block.data?.paused === true)) ||
    block.data?.isVerse === true ||
    block.data?.follows === 'pause' ||
    article.slideDirectives.some(({ line }) => line >= first && line <= last)
  )
}

/** Whether text is in bold, or stands for an image that is on another site. */
export function standsOut(nodes: Nodes[]): boolean {
  return hasNode(nodes, ({ type, data }) => type === 'strong' || data?.remoteImages !== undefined)
}

/** Whether one slide could show all the prose, and the author hasn't chosen from it. */
export function isBrief(blocks: RootContent[]): boolean {
  const prose = blocks.filter(isProse)
  return countBlockWords(prose) <= MAX_SLIDE_WORDS && !prose.some(hasKeySentences)
}

/** Whether the end of a section, after its last columns, is too little for a slide of its own. */
export function isShortRemainder(blocks: RootContent[], context: SlideContext): boolean {
  const isOptional = (block: RootContent) => isNotesOnly(block) || (isProse(block) && !isMarked(block, context))
  return !isReading(context) && blocks.length <= MAX_TRAILING_PARAGRAPHS && blocks.every(isOptional)
}

/** An item's description that is too long for a text slide shows its opening, like any other paragraph. */
export function selectDescription(blocks: RootContent[], context: SlideContext): ContentSplit {
  if (!blocks.filter(isProse).some(hasKeySentences))
    return { shown: blocks.map(block => withData(block, { passage: 0 })), notes: [] }

  const isWhole = countBlockWords(blocks) <= MAX_SLIDE_WORDS
  return isWhole ? { shown: blocks, notes: [] } : excerptParagraphs(blocks.filter(isParagraph), context)
}

/** A key sentence captions a figure that is at most this many blocks below it. */
export const MAX_CAPTION_DISTANCE = 3
