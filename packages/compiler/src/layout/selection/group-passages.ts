/** Groups a section's blocks into passages. Slides show a passage whole or not at all, so its meaning can't change. */
import type { Paragraph, RootContent } from 'mdast'
import {
  getBlockKind,
  isCaption,
  isImageBlock,
  isLabel,
  isProse,
  isUnfinishedSentence,
  resumesList,
} from '../../model/blocks.ts'
import { toPlainText } from '../../model/nodes.ts'
import { getLanguageDisplayName } from '../../text/code/resolve-language.ts'
import { continuesSentence } from '../../text/prose/list-sentences.ts'
import { dependsOnPrevious, isNumbered, limitsPrevious, pointsAhead } from '../../text/prose/sentence-links.ts'
import { splitSentences } from '../../text/prose/split-sentences.ts'
import { countWords } from '../../text/prose/terms.ts'
import { resultWords } from '../../text/word-lists/passages.ts'
import { buildWordPattern } from '../../text/word-lists/word-pattern.ts'
import { getRunInHeading } from '../titles/continuation-titles.ts'
import { hasKeySentences } from './excerpts.ts'
import { MAX_CAPTION_DISTANCE, MAX_PASSAGE_SLIDE_WORDS } from './select-text.ts'

/** A longer paragraph between code and a table says something of its own. */
const MAX_RESULT_LABEL_WORDS = 20
/** A lead-in this short, such as "The syntax is:", doesn't name its subject. */
const MAX_FRAGMENT_WORDS = 7
/** In characters. The words that link a sentence to the one before it come early. */
const MAX_OPENING_LENGTH = 200
const RE_RESULT_WORD = new RegExp(`(?<!\\p{L})${buildWordPattern(resultWords)}(?!\\p{L})`, 'iu')

/** Neighbouring paragraphs and figures. */
export type Passage = RootContent[]

/** Whether a block can be what code produced, and isn't more code. */
function isOutput(block: RootContent | undefined): boolean {
  if (block?.type === 'code') return block.meta === 'output' || !getLanguageDisplayName(block.lang ?? '')
  return block !== undefined && (block.type === 'table' || isImageBlock(block))
}

/** Whether the blocks after some code are its result, directly or below a line such as "This prints:". */
export function startsResult(block: RootContent, next: RootContent | undefined): boolean {
  if (!isProse(block)) return isOutput(block)
  if (block.children.every(({ type }) => type === 'inlineCode')) return true

  const text = toPlainText(block)
  if (!RE_RESULT_WORD.test(text)) return false

  // Output is often fenced with the language of its code.
  const words = countWords(text)
  return isOutput(next) ? words <= MAX_RESULT_LABEL_WORDS : next?.type === 'code' && words <= MAX_FRAGMENT_WORDS
}

/** A caption has been moved above its image, and stays with it. */
export function isImageCaption(block: Paragraph): boolean {
  return block.data?.describesNext === true || isCaption(block)
}

function isLong(block: Paragraph): boolean {
  return countWords(toPlainText(block)) > MAX_PASSAGE_SLIDE_WORDS
}

function getOpening(block: Paragraph, language: string): string {
  const text = toPlainText(block).slice(0, MAX_OPENING_LENGTH)
  return text.slice(0, splitSentences(text, language)[0]?.end)
}

function refersBack(block: Paragraph, language: string): boolean {
  const opening = getOpening(block, language)
  return continuesSentence(block) || limitsPrevious(opening) || dependsOnPrevious(opening)
}

/** Whether a paragraph can't be parted from the paragraph above it. */
function continuesText(above: Paragraph, block: Paragraph, language: string): boolean {
  const text = toPlainText(block)
  const isNextItem = isNumbered(text) && !isImageCaption(block)
  if (isNextItem || getRunInHeading(block)) return isLabel(above) || isUnfinishedSentence(above)
  if (isLabel(above) || pointsAhead(toPlainText(above))) return true
  if (isImageCaption(block)) return limitsPrevious(getOpening(above, language))
  if (isLabel(block)) return false

  return (pointsAhead(text) && countWords(text) <= MAX_FRAGMENT_WORDS) || refersBack(block, language)
}

/** A long paragraph that is complete in itself can be left out above an image, a list or a quotation. */
function introduces(block: Paragraph, figure: RootContent): boolean {
  if (resumesList(figure)) return isUnfinishedSentence(block)

  const isSelfExplanatory = ['picture', 'list', 'quote'].includes(getBlockKind(figure))
  return !isSelfExplanatory || !isLong(block) || isUnfinishedSentence(block) || isImageCaption(block)
}

function closesFigure(block: RootContent): boolean {
  return isProse(block) && block.data?.closesFigure === true
}

/** Whether a paragraph opens what comes next. */
function isLeadingText(block: Paragraph, next: RootContent | undefined): boolean {
  if (next === undefined) return false
  if (!isProse(next) || isImageCaption(next) || isLabel(block)) return true

  return pointsAhead(toPlainText(block)) && (isUnfinishedSentence(block) || !isNumbered(toPlainText(next)))
}

/** Whether a paragraph is about the figure above it, and not the one below. */
function continuesFigure(passage: Passage, block: Paragraph, next: RootContent | undefined, language: string): boolean {
  const figure = passage.at(-1)!
  if (isLeadingText(block, next)) return false

  const needsCaption = passage.length === 1 && getBlockKind(figure) === 'picture' && !figure.data?.hasCaption
  if (needsCaption || continuesSentence(block) || limitsPrevious(getOpening(block, language))) return true

  // The figure is always shown, so a long explanation of it can compete with the other text.
  return !isLong(block) && dependsOnPrevious(getOpening(block, language))
}

function continuesPassage(
  passage: Passage,
  block: RootContent,
  next: RootContent | undefined,
  language: string,
): boolean {
  const above = passage.at(-1)!
  if (closesFigure(block)) return true
  if (closesFigure(above) && (!isProse(block) || isLeadingText(block, next))) return false

  if (isProse(above)) return isProse(block) ? continuesText(above, block, language) : introduces(above, block)
  if (above.data?.leads) return !isProse(block)
  if (above.type === 'code' && startsResult(block, next)) return true

  return isProse(block) && continuesFigure(passage, block, next, language)
}

/** Whether a paragraph is between a figure and the key sentence that captions it, unless a lead-in does. */
function isBelowKeyCaption(blocks: RootContent[], index: number): boolean {
  const distance = blocks.slice(index, index + MAX_CAPTION_DISTANCE).findIndex(block => !isProse(block))
  if (distance <= 0) return false

  const figureIndex = index + distance
  const above = blocks.slice(Math.max(0, figureIndex - MAX_CAPTION_DISTANCE), index)
  const paragraphs = above.slice(above.findLastIndex(block => !isProse(block)) + 1).filter(isProse)
  return paragraphs.some(hasKeySentences) && !pointsAhead(toPlainText(blocks[figureIndex - 1]!))
}

/** `blocks` are paragraphs and figures. */
export function groupPassages(blocks: RootContent[], language: string): Passage[] {
  const passages: Passage[] = []

  for (const [index, block] of blocks.entries()) {
    const passage = passages.at(-1)
    const isCaptioned = isBelowKeyCaption(blocks, index)
    if (passage && (isCaptioned || continuesPassage(passage, block, blocks[index + 1], language))) passage.push(block)
    else passages.push([block])
  }

  return passages
}
