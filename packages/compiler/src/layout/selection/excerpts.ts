/** Divides paragraphs between a slide and its notes. */
import type { Paragraph, PhrasingContent, RootContent } from 'mdast'
import type { SlideConfig } from '../../model/deck-config.ts'
import type { Sentence } from '../../model/mdast.ts'
import type { Slide } from '../../model/slide.ts'
import type { SlideContext } from '../slides/create-slide.ts'
import { isLabel, isProse } from '../../model/blocks.ts'
import { toPlainText, withData } from '../../model/nodes.ts'
import { createParagraph, isIllustrated, sortByOrder } from '../../model/slide.ts'
import { isShort } from '../../text/prose/is-short.ts'
import { listSentences } from '../../text/prose/list-sentences.ts'
import { limitsPrevious } from '../../text/prose/sentence-links.ts'
import { flattenInline, sliceInline } from '../../text/prose/split-sentences.ts'
import { findBoldSentence, selectKeySentences } from './key-sentence.ts'
import { selectOpening } from './sentence-runs.ts'

/** Content divided between a slide and its notes. */
export interface ContentSplit {
  shown: RootContent[]
  notes: RootContent[]
}

/** Whether the article asks for all its text on the slides. */
export function isReading({ article }: SlideContext): boolean {
  return article.meta.density !== undefined
}

export function hasKeySentences({ data }: Paragraph): boolean {
  return data?.keys !== undefined
}

/**
 * Returns the text shown with a figure, and the rest for the notes. If `groupBlocks` selected nothing, as for an
 * illustration, that is the paragraphs that the author marked, or else the first.
 */
export function selectLead(blocks: RootContent[], context: SlideContext, config: SlideConfig = {}): ContentSplit {
  if (config.lead === false) return { shown: [], notes: blocks }
  const prose = blocks.filter(isProse)
  const first = prose.find(hasKeySentences) ?? prose[0]
  const leading = prose.filter(
    block =>
      isReading(context) ||
      block.data?.selection !== undefined ||
      block === first ||
      hasKeySentences(block) ||
      block.data?.paused,
  )
  const { shown, notes } = excerptParagraphs(leading, context)
  const taken = new Set<RootContent>(leading)
  return { shown, notes: sortByOrder([...notes, ...blocks.filter(block => !taken.has(block))]) }
}

/** With `picture alone`, an image has no text. */
export function selectImageLead(blocks: RootContent[], context: SlideContext, config: SlideConfig): ContentSplit {
  return selectLead(blocks, context, config.picture === 'alone' ? { lead: false } : config)
}

/** Shows each paragraph's selection. One that isn't shown in full is also in the notes. */
export function excerptParagraphs(paragraphs: Paragraph[], context: SlideContext): ContentSplit {
  if (isReading(context)) {
    const shown = paragraphs.map(block => withData(block, { isPinned: !isLabel(block), leadsToFigure: false }))
    return { shown, notes: [] }
  }
  const split: ContentSplit = { shown: [], notes: [] }
  for (const block of paragraphs) {
    const children = selectContent(block, context.language)
    const isWhole = children !== undefined && toPlainText(children) === toPlainText(block)
    if (!isWhole) split.notes.push(block)
    if (!children) continue
    const shown = isWhole ? block : createParagraph(children, block, true)
    const { leadsToFigure, passage } = block.data ?? {}
    const marks = hasKeySentences(block) ? { keys: [0], isPinned: true } : { leadsToFigure, passage }
    split.shown.push(withData(shown, marks))
  }
  return split
}

function selectContent(block: Paragraph, language: string): PhrasingContent[] | undefined {
  const { children, data: { keys, selection } = {} } = block
  if (keys) return selectKeySentences(children, language, keys)
  if (block.data?.isVerse) return children
  if (selection !== undefined) return selection ? sliceRange(children, selection) : undefined
  if (isShort(children)) return children
  const opening = selectOpening(block, language)
  const range = findBoldSentence(block, language) ?? (opening && { start: 0, end: opening.last.end })
  return range && sliceRange(children, includeContrast(block, range, language))
}

/** Extends a range of sentences over any later one that limits it. */
function includeContrast(block: Paragraph, { start, end }: Sentence, language: string): Sentence {
  const contrast = listSentences(block, language).findLast(({ text }) => limitsPrevious(text))
  return { start, end: Math.max(end, contrast?.end ?? 0) }
}

function sliceRange(children: PhrasingContent[], { start, end }: Sentence): PhrasingContent[] {
  return start === 0 && end >= flattenInline(children).trimEnd().length ? children : sliceInline(children, start, end)
}

export function excludeExcerpts(blocks: RootContent[]): RootContent[] {
  return blocks.filter(block => !block.data?.excerpt)
}

/** Pins everything on a slide, including its lists, quotations and columns. */
export function pinFigures(slide: Slide): Slide {
  const pin = (block: RootContent) => (isLabel(block) ? block : withData(block, { isPinned: true }))
  // An illustration's list is its steps.
  if (isIllustrated(slide)) return slide
  return {
    ...slide,
    body: slide.body.map(pin),
    slots: slide.slots.map(slot => ({ ...slot, nodes: slot.nodes.map(pin) })),
  }
}
