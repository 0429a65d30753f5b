import type { PhrasingContent, RootContent } from 'mdast'
import type { Json } from '../../model/deck-config.ts'
import type { Slide } from '../../model/slide.ts'
import type { ArticleStructure } from '../sections/build-structure.ts'
import type { DeckContext } from '../slides/create-slide.ts'
import { getBlockKind } from '../../model/blocks.ts'
import { findLabel } from '../../model/generated-labels.ts'
import { createText, toPlainText } from '../../model/nodes.ts'
import { formatTitle } from '../../parse/frontmatter/inline-markup.ts'
import { curlApostrophes } from '../../text/curl-apostrophes.ts'
import { measureBlocks } from '../../text/measure/heights.ts'
import { LAYOUTS } from '../layouts/registry.ts'
import { toNoteBlock } from '../sections/normalize-blocks.ts'
import { attachSpeakerNotes } from '../slides/attach-speaker-notes.ts'
import { findCaptionList, readCaptionCues, readCaptions, readNestedCues } from '../slides/captions.ts'
import { createEmptySlide, getSlideConfig } from '../slides/create-slide.ts'
import { moveCuesToNotes } from '../slides/resolve-captions.ts'
import { splitNames } from './authors.ts'

/** Puts the cover before the sections' slides, and the closing slide between them and the appendix. */
export function addCoverAndClosing(body: Slide[], structure: ArticleStructure, context: DeckContext): Slide[] {
  const { ends, appendix = Infinity } = structure
  const isAppendix = ({ source }: Slide) => source.first >= appendix
  const closing = structure.finalClaimId === undefined ? [createClosingSlide(structure, context)] : []

  return [
    ...attachSpeakerNotes([createCoverSlide(structure, context)], ends.cover.annotations, context.language),
    ...body.filter(slide => !isAppendix(slide)),
    ...attachSpeakerNotes(closing, ends.end.annotations, context.language),
    ...body.filter(isAppendix),
  ]
}

/** Creates the first slide from the frontmatter. */
function createCoverSlide(structure: ArticleStructure, context: DeckContext): Slide {
  const { meta, bodyLine } = context.article
  const props: { [key: string]: Json } = {}
  if (meta.subtitle) props.subtitle = curlApostrophes(meta.subtitle)
  if (meta.authors.length > 0) props.authors = splitNames(meta.authors)
  if (meta.affiliations) props.affiliations = meta.affiliations
  if (meta.date) props.date = meta.date
  if (meta.updated && meta.updated !== meta.date) props.updated = meta.updated
  if (meta.draft) props.draft = true

  const title =
    structure.ends.cover.title === undefined
      ? (formatTitle(structure.title, meta.markedTitle) ?? structure.heading ?? [createText(structure.title)])
      : [createText(structure.ends.cover.title)]
  const source = { first: 1, last: Math.max(1, bodyLine - 1) }

  return { ...createBoundarySlide('cover', title, source, structure, context), props }
}

/** The closing slide: the last one, unless an appendix follows. */
function createClosingSlide(structure: ArticleStructure, context: DeckContext): Slide {
  const { article, language, illustrations } = context
  const title = structure.ends.end.title ?? findLabel('closing-title', language) ?? structure.title
  const source = { first: article.lines, last: article.lines }
  const slide = createBoundarySlide('end', [createText(title)], source, structure, context)

  // An illustration leaves no room for text.
  const count = slide.slots.length > 0 ? 0 : countClosingParagraphs(structure.closingBlocks)
  const captions = findCaptionList(structure.closingBlocks, illustrations.get('end'), article)
  const blocks = moveCuesToNotes(structure.closingBlocks, illustrations.get('end'))
    .filter(block => block !== captions)
    .map(toNoteBlock)
  if (captions) {
    slide.props.captions = readCaptions(captions)
    slide.cues = readCaptionCues(captions)
    slide.cuesWithScript = readNestedCues(captions)
  }
  return { ...slide, body: blocks.slice(0, count), notes: blocks.slice(count) }
}

/** Counts the leading paragraphs that fit below the closing slide's title. */
function countClosingParagraphs(blocks: RootContent[]): number {
  const { width, height, type } = LAYOUTS.end.getTextBox!({ height: 0 })
  const firstLeftOut = blocks.findIndex(
    (block, at) =>
      block.type !== 'paragraph' ||
      getBlockKind(block) !== 'prose' ||
      toPlainText(block) === '' ||
      measureBlocks(blocks.slice(0, at + 1), width, type, 'normal') > height,
  )
  return firstLeftOut < 0 ? blocks.length : firstLeftOut
}

function createBoundarySlide(
  id: 'cover' | 'end',
  title: PhrasingContent[],
  source: Slide['source'],
  structure: ArticleStructure,
  context: DeckContext,
): Slide {
  const config = { ...getSlideConfig(context, id), ...structure.ends[id].config }
  const illustration = context.illustrations.get(id)
  return {
    ...createEmptySlide(id, title, source),
    layout: id,
    slots: illustration ? [{ name: 'picture', nodes: [], markup: illustration.markup }] : [],
    // Diagrams and `wide` illustrations appear below the title. Any other illustration fills the slide.
    props: config.diagram === undefined && !config.wide ? {} : { framed: true },
    config,
    cues: illustration?.cues ?? [],
    cuesWithScript: illustration?.cuesWithScript,
    illustrationClicks: illustration && (illustration.clicks ?? config.steps?.length),
  }
}
