import type { Paragraph, PhrasingContent, RootContent } from 'mdast'
import type { ArticleStructure } from '../layout/sections/build-structure.ts'
import type { DeckContext, SlideContext } from '../layout/slides/create-slide.ts'
import type { SlideConfig } from '../model/deck-config.ts'
import type { Section } from '../model/section.ts'
import type { Slide } from '../model/slide.ts'
import { layOutBlocks } from '../layout/fit/fit-slide.ts'
import { isChoiceList } from '../layout/layouts/question.ts'
import { getRole } from '../layout/layouts/registry.ts'
import { hasImageOrCode } from '../layout/sections/find-final-claim.ts'
import { normalizeBlocks, toNoteBlock } from '../layout/sections/normalize-blocks.ts'
import { buildSlidesWithNotes } from '../layout/slides/attach-speaker-notes.ts'
import { isLabelOnly } from '../layout/slides/build-section-slides.ts'
import { createSlide, findIllustration, resolveSectionConfig } from '../layout/slides/create-slide.ts'
import { isFigureQuiz, orderQuizBlocks } from '../layout/slides/figure-quiz.ts'
import { createIllustratedSlide } from '../layout/slides/illustrated-slide.ts'
import { resolveCaptions } from '../layout/slides/resolve-captions.ts'
import { addCoverAndClosing } from '../layout/title-slides/cover-and-closing.ts'
import { buildFinalClaim } from '../layout/title-slides/final-claim.ts'
import { applyActivityTitles, markActivityHeadings } from '../layout/titles/activity-headings.ts'
import { isNotesOnly, isText } from '../model/blocks.ts'
import { createText, getStartLine, toPlainText, withData } from '../model/nodes.ts'
import { isParagraph } from '../model/slide.ts'
import { rewriteTree } from '../model/tree.ts'
import { getFigureUrl } from '../text/prose/words.ts'
import { parseQuiz } from '../transform/quiz/expand-quizzes.ts'

/** The article's alt text, by resolved image URL. */
export type AltTexts = ReadonlyMap<string, string>

function addAltText(block: RootContent, altTexts: AltTexts): RootContent {
  return rewriteTree(block, {
    enter: node => (node.type === 'image' ? { ...node, alt: node.alt || altTexts.get(getFigureUrl(node)) } : undefined),
  })
}

/** A caption on the line below its image is part of the same paragraph. */
function splitAfterImage(block: Paragraph): Paragraph[] {
  const at = block.children.findLastIndex(({ type }) => type === 'image')
  const rest = block.children.slice(at + 1)
  const start = rest.findIndex(child => toPlainText(child) !== '')
  if (at < 0 || start < 0) return [block]
  const caption = rest
    .slice(start)
    .map((child, index): PhrasingContent =>
      index === 0 && child.type === 'text' ? createText(child.value.trimStart()) : child,
    )
  return [
    { ...block, children: block.children.slice(0, at + 1) },
    { type: 'paragraph', children: caption, position: block.position },
  ]
}

/** Blocks are normalized one by one, so that none changes its place. */
function listShownBlocks(blocks: RootContent[], altTexts: AltTexts): RootContent[] {
  return blocks
    .flatMap((block): RootContent[] => (isParagraph(block) ? splitAfterImage(block) : [block]))
    .flatMap(block => normalizeBlocks([addAltText(block, altTexts)]))
    .map((block, order) => {
      const startsClick = order > 0 && block.data?.follows === 'pause'
      return withData(block, { order, skipped: false, startsClick })
    })
}

/** Returns a slide's blocks, and whether they are a quiz on its own or beside a figure. */
function readBlocks(
  { title }: Section,
  written: RootContent[],
  config: SlideConfig,
  altTexts: AltTexts,
): { blocks: RootContent[]; quiz?: 'alone' | 'beside' } {
  const asks = getRole(config) === 'question'
  const parsed = parseQuiz(title, written, asks)
  const blocks = listShownBlocks(parsed ?? written, altTexts)
  if (!parsed) return { blocks }
  if (isFigureQuiz(blocks)) return { blocks: orderQuizBlocks(blocks), quiz: 'beside' }

  const isAlone = (asks || !config.layout) && parsed.filter(block => !isText(block)).length === 1
  return isAlone ? { blocks, quiz: 'alone' } : { blocks: listShownBlocks(written, altTexts) }
}

function buildSlide(section: Section, context: SlideContext, altTexts: AltTexts): Slide {
  const { language, article } = context
  const config = resolveSectionConfig(section, context)
  const illustration = findIllustration(section, context)

  const content = section.blocks.filter(block => !isNotesOnly(block) && block.type !== 'html')
  const captioned = resolveCaptions(content, illustration, context)
  const written = captioned.filter(block => !isNotesOnly(block))
  const notes = [...captioned, ...section.blocks].filter(isNotesOnly).map(toNoteBlock)

  const asks = getRole(config) === 'question'
  // Only the question layout shows choices with an illustration.
  const { blocks, quiz } =
    illustration && !asks
      ? { blocks: listShownBlocks(written, altTexts) }
      : readBlocks(section, written, config, altTexts)

  if (illustration) {
    if (!asks && parseQuiz(section.title, written, false)) {
      const message = "the scene leaves this quiz's choices off the slide. Give the quiz a ## heading of its own"
      article.report.notify(section.firstLine, message, 'content-omitted')
    }
    const slide = createIllustratedSlide(section, config, blocks, illustration, context, section)
    return { ...slide, notes: [...slide.notes, ...notes] }
  }
  const empty = createSlide(section, config, { notes, isVerbatim: true }, section)
  const isDivider = section.level === 1 || getRole(config) === 'divider'
  if (isDivider && blocks.length <= 1 && blocks.every(isParagraph)) return { ...empty, layout: 'section', body: blocks }
  if (blocks.length === 0) {
    if (asks) return { ...empty, layout: 'question' }
    const message = 'this slide has only a title. Add its content, or write a divider with one #'
    article.report.warn(section.firstLine, message, 'slide-empty')
    return empty
  }
  const { slide, fits } = layOutBlocks(empty, blocks, language)
  if (!fits) {
    const message = "this slide's content doesn't fit. Shorten it, or move a part below a new ## heading"
    article.report.warn(section.firstLine, message, 'slide-overflow')
  }
  if (quiz === 'beside') return { ...slide, props: { ...slide.props, revealsAnswer: true } }
  if (quiz) {
    // The answer has a click of its own.
    const body = blocks.map(block => withData(block, { startsClick: false }))
    return { ...empty, layout: 'question', body }
  }
  const hasChoices =
    asks && blocks.every((block, at) => (at < blocks.length - 1 ? isParagraph(block) : isChoiceList(block)))
  return hasChoices ? { ...empty, layout: 'question', body: blocks } : slide
}

/** The closing slide has room for only a few lines of text. */
function reportDroppedBlocks(slides: Slide[], { closingBlocks }: ArticleStructure, context: DeckContext): void {
  const { article, illustrations } = context
  // The deck config's illustration replaces them.
  if (illustrations.has('end')) return

  const message =
    'slide: end leaves this content off the slides. Move it above the directive, ' +
    'or give it a ## heading, with a from: comment and <!-- slide: end --> right below'

  for (const block of closingBlocks.slice(slides.find(isClosingSlide)?.body.length)) {
    // A missing or remote image has a warning of its own.
    if (isNotesOnly(block) || block.type === 'html' || block.data?.missing) continue

    // Text stays in the slide's notes.
    const line = getStartLine(block, article)
    if (hasImageOrCode(block)) article.report.warn(line, message, 'content-omitted')
    else if (toPlainText(block) !== '') article.report.notify(line, message, 'content-omitted')
  }
}

/** Whether a slide is the closing slide that has no heading of its own. */
export function isClosingSlide(slide: Slide): boolean {
  return getRole(slide) === 'ending' && !slide.isVerbatim
}

/** Whether a divider has nothing to show but its title, which can then label its slides instead. */
function isKicker(slide: Slide, section: Section, context: SlideContext): boolean {
  const isBare = getRole(slide) === 'divider' && slide.body.length === 0 && slide.slots.length === 0
  return isBare && isLabelOnly(section, slide.config, context)
}

/**
 * Builds the cover, one slide for each heading, and the closing slide, which takeaways later replace.
 * `kickers` are the dividers that became labels, whose titles still need checking.
 */
export function buildOutlineSlides(
  structure: ArticleStructure,
  context: DeckContext,
  altTexts: AltTexts,
): { slides: Slide[]; kickers: Slide[] } {
  const { language, article } = context
  const sections = markActivityHeadings(structure.sections, context)
  const build = (section: Section) => buildSlide(section, context, altTexts)
  const kickers: Slide[] = []

  function buildSection(section: Section): Slide[] {
    if (section.id === structure.finalClaimId) return [buildFinalClaim(section, article.report, build)]

    const isEmpty = section.blocks.length === 0
    if (isEmpty && section.level > 1 && section.activityIds) return []

    const slide = build(section)
    if (!isKicker(slide, section, context)) return [slide]

    kickers.push(slide)
    return []
  }

  const body = applyActivityTitles(buildSlidesWithNotes(sections, language, buildSection), sections, language)
  const slides = addCoverAndClosing(body, structure, context)
  reportDroppedBlocks(slides, structure, context)

  return { slides, kickers }
}
