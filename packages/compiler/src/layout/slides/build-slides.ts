import type { Heading, RootContent } from 'mdast'
import type { SlideConfig } from '../../model/deck-config.ts'
import type { Illustration } from '../../model/illustration-types.ts'
import type { Section } from '../../model/section.ts'
import type { Slide, Slot } from '../../model/slide.ts'
import type { ArticleStructure } from '../sections/build-structure.ts'
import type { SlideContext } from './create-slide.ts'
import type { BlockGroup } from '../selection/group-blocks.ts'
import {
  findLinks,
  getBlockKind,
  isCaptionList,
  isFurtherReading,
  isImageBlock,
  isNotesOnly,
  parseNamedItems,
  stripNameMarkup,
} from '../../model/blocks.ts'
import { toPlainText } from '../../model/nodes.ts'
import { isParagraph, sortByOrder } from '../../model/slide.ts'
import { mergeShellSessions } from '../../text/code/shell-sessions.ts'
import { assignContinuationTitles } from '../titles/continuation-titles.ts'
import { fitsOnOneSlide } from '../fit/fit-slide.ts'
import { pinFigures, isReading, selectLead } from '../selection/excerpts.ts'
import { mergeSections } from './merge-on-request.ts'
import { mergeSlides } from './merge-slides.ts'
import { isChoiceList } from '../layouts/conditions.ts'
import { getRole, placeBlocks } from '../layouts/registry.ts'
import { skipEmptyBlocks, skipFinalLeadIn } from '../selection/skip-boilerplate.ts'
import { skipDuplicateCode } from '../selection/skip-language-variants.ts'
import { applyActivityTitles, markActivityHeadings } from '../titles/activity-headings.ts'
import { buildSlidesWithNotes } from './attach-speaker-notes.ts'
import { breakAtHiddenText } from './break-at-hidden-text.ts'
import { createSlide, findIllustration, getLineSpan, resolveSectionConfig } from './create-slide.ts'
import { attachDrawingCaptions } from './drawing-captions.ts'
import { findCaptionList } from './find-captions.ts'
import { arrangeGallery, captionWithAltText, parseGallery } from '../layouts/gallery.ts'
import { countIllustratedBlocks, groupBlocks } from '../selection/group-blocks.ts'
import { createIllustratedSlide } from './illustrated-slide.ts'
import { keepSectionWhole } from './keep-section-whole.ts'
import { createComparisonSlide, createNamedItemSlides, needsSlidePerItem } from './named-items.ts'
import { normalizeBlocks } from '../sections/normalize-blocks.ts'
import { buildSlidesWithPauses } from './pauses.ts'
import { createRequestedSlide } from './requested-layout.ts'
import { reuseSectionSlides } from './reuse-section-slides.ts'
import { splitAtColumns } from './split-at-columns.ts'
import { applyExerciseDensity } from '../selection/detect-exercise.ts'
import { isBrief } from '../selection/select-text.ts'
import { shortenDividerText } from '../selection/shorten-text.ts'

/** Builds the slides of every section. They aren't fitted yet, and their aliases aren't unique yet. */
export function buildSlides(structure: ArticleStructure, context: SlideContext): Slide[] {
  const sections = markActivityHeadings(structure.sections, context)
  // A deck needs at least two parts: a single section slide would only interrupt the talk.
  const opening = sections.filter(section => isPartOpener(section, normalizeBlocks(section.blocks), structure))
  const outline: PartStructure = {
    slideLevel: structure.slideLevel,
    hasParts: opening.length > 1,
    hasHeadings: structure.sections.some(({ level }) => level > 0),
  }
  const slides = buildSlidesWithNotes(sections, context.language, section =>
    reuseSectionSlides(section, context, outline, own =>
      buildSectionSlides(section, outline, applyExerciseDensity(section, own)),
    ),
  )
  const titled = applyActivityTitles(slides, sections, context.language)
  return mergeSections(titled, structure.sections, { language: context.language, report: context.article.report })
}

/** What a section's slides need to know about the other sections. */
interface PartStructure extends Pick<ArticleStructure, 'slideLevel'> {
  /** The headings divide the talk into parts. */
  hasParts: boolean
  hasHeadings: boolean
}

/** Whether a section has subsections and only a short introduction. */
function isPartOpener(
  { hasChildren, level, activityIds }: Section,
  blocks: RootContent[],
  { slideLevel }: Pick<ArticleStructure, 'slideLevel'>,
): boolean {
  const isPlaced = hasChildren && !activityIds && level > 0 && level <= slideLevel
  return isPlaced && blocks.length <= 2 && blocks.every(block => getBlockKind(block) === 'prose')
}

/** What a section's slides are built from, besides its blocks. */
interface SectionInput {
  section: Section
  config: SlideConfig
  illustration: Illustration | undefined
  structure: PartStructure
  context: SlideContext
}

function buildSectionSlides(section: Section, structure: PartStructure, context: SlideContext): Slide[] {
  const config = resolveSectionConfig(section, context)
  const illustration = findIllustration(section, context)
  const input: SectionInput = { section, config, illustration, structure, context }

  const all = mergeShellSessions(skipEmptyBlocks(normalizeBlocks(section.blocks)))
  const reading = all.find(isFurtherReading)
  if (!reading) return buildSlidesFromBlocks(all, input)

  const content = all.filter(block => block !== reading)
  const [first, ...rest] = buildSlidesFromBlocks(content, input)
  if (!first) return buildSlidesFromBlocks(all, input)

  const read = findLinks(reading).map(link => ({ text: toPlainText(link), href: link.url }))
  return [{ ...first, props: { ...first.props, read }, notes: sortByOrder([...first.notes, reading]) }, ...rest]
}

/** The first builder that applies wins. One that doesn't apply returns undefined, whereas `[]` omits the section. */
function buildSlidesFromBlocks(blocks: RootContent[], input: SectionInput): Slide[] {
  const { illustration, context } = input
  if (illustration) return buildContentSlides(blocks, input)

  const captioned = attachDrawingCaptions(blocks, context)
  // Warns about the captions that belong to no drawing.
  findCaptionList(captioned, undefined, context.article)

  return (
    buildOpenQuestion(captioned, input) ??
    buildBareHeading(captioned, input) ??
    buildDivider(captioned, input) ??
    buildAutomaticSlides(captioned, input) ??
    buildContentSlides(captioned, input)
  )
}

/** The text after an open question would give away the answer, so it goes to the notes. */
function buildOpenQuestion(blocks: RootContent[], { section, config }: SectionInput): Slide[] | undefined {
  if (getRole(config) !== 'question') return undefined

  const isTextOnly = blocks.every(block => ['prose', 'aside'].includes(getBlockKind(block)))
  return isTextOnly ? [createSlide(section, config, { layout: 'question', notes: blocks }, section)] : undefined
}

function buildBareHeading(blocks: RootContent[], { section, config, context }: SectionInput): Slide[] | undefined {
  if (blocks.length > 0) return undefined
  if (section.activityIds || isLabelOnly(section, config, context) || isEmptySection(section, config)) return []

  return [createSlide(section, config, { layout: 'section' }, section)]
}

function buildDivider(blocks: RootContent[], input: SectionInput): Slide[] | undefined {
  const { section, config, structure, context } = input
  // A divider can't reveal text on a click.
  const hasPause = blocks.slice(1).some(({ data }) => data?.follows === 'pause')
  const opensPart = structure.hasParts && !hasPause && isPartOpener(section, blocks, structure)

  return opensPart || getRole(config) === 'divider' ? [createSectionSlide(section, config, blocks, context)] : undefined
}

/** A section without options or directives is omitted if it has nothing to show. */
function buildAutomaticSlides(blocks: RootContent[], input: SectionInput): Slide[] | undefined {
  const { section, config, context } = input
  if (Object.keys(config).length > 0 || hasDirectives(section)) return undefined

  const content = section.hasChildren || isIntroduction(input) ? skipFinalLeadIn(blocks, context) : blocks
  return content.every(isNotesOnly) ? [] : buildContentSlides(content, input)
}

function buildContentSlides(blocks: RootContent[], input: SectionInput): Slide[] {
  const { section, config, illustration, context } = input

  const requested = illustration ? undefined : createRequestedSlide(section, config, blocks, context)
  if (requested) return [requested]

  const pair = config.columns === undefined ? undefined : createCodePairSlide(section, config, blocks, context)
  if (pair) return [pair]

  const drafts = illustration || config.layout ? buildMergedSlides(blocks, input) : buildSlidesInSteps(blocks, input)
  const slides = isReading(context) ? drafts.map(pinFigures) : drafts

  // The introduction would otherwise repeat the cover's title.
  const needsTitle = (section.isContinued || isIntroduction(input)) && !section.isNamed
  return assignContinuationTitles(slides, context.language, needsTitle)
}

function isIntroduction({ section, structure }: SectionInput): boolean {
  return section.level === 0 && structure.hasHeadings
}

/** Breaks at pauses and hidden text. With `density: slides`, tries to keep the section on one slide. */
function buildSlidesInSteps(blocks: RootContent[], input: SectionInput): Slide[] {
  const { section, config, context } = input
  const { article, language, hiddenLines = [] } = context

  const steps = breakAtHiddenText(blocks, hiddenLines, article)
  const slides = buildSlidesWithPauses(steps, article.slideDirectives, step => buildMergedSlides(step, input))
  if (article.meta.density !== 'slides') return slides

  const isSplit = slides.length > 1 || slides.some(slide => !fitsOnOneSlide(slide, language))
  if (!isSplit) return slides

  const empty = createSlide(section, config, {}, getLineSpan(blocks, section, context))
  const whole = keepSectionWhole(empty, steps, context)
  return whole ? [whole] : slides
}

/** Shows all prose at reading density, or if it is brief and makes one slide. Otherwise, selects passages. */
function buildMergedSlides(blocks: RootContent[], input: SectionInput): Slide[] {
  const build = (showsAll: boolean) => mergeSlides(buildUnmergedSlides(blocks, input, showsAll))
  if (isReading(input.context)) return build(true)

  const unabridged = isBrief(blocks) ? build(true) : []
  return unabridged.length === 1 ? unabridged : build(false)
}

function buildUnmergedSlides(blocks: RootContent[], input: SectionInput, showsAll: boolean): Slide[] {
  const { section, config, illustration, context } = input
  const count = illustration ? countIllustratedBlocks(blocks, config) : 0
  const illustrated = blocks.filter((block, at) => at < count || (illustration && isCaptionList(block)))
  const rest = blocks.slice(count).filter(block => !illustrated.includes(block))
  const runs = illustration || config.layout ? [{ blocks: rest }] : splitAtColumns(section, config, rest, context)
  const span = getLineSpan(illustrated, section, context)
  return [
    ...(illustration ? [createIllustratedSlide(section, config, illustrated, illustration, context, span)] : []),
    ...runs.flatMap(({ blocks, beside }) =>
      beside
        ? [beside]
        : groupBlocks(skipDuplicateCode(blocks), section, context, showsAll).flatMap(group =>
            buildGroupSlides(section, config, group, context),
          ),
    ),
  ]
}

function hasDirectives({ annotations, isNamed, together }: Section): boolean {
  return isNamed === true || together !== undefined || annotations.some(({ question }) => question !== undefined)
}

/** Whether a heading without content only labels the slides below it. */
function isLabelOnly(section: Section, config: SlideConfig, { deckConfig: deck }: SlideContext): boolean {
  return (
    section.hasChildren &&
    (config.slide === false || (deck?.bareHeadings === 'kicker' && getRole(config) !== 'divider'))
  )
}

/**
 * Whether a section had only non-rendered content. One that the author left empty or gave a directive keeps its slide.
 */
function isEmptySection({ isEmptied, hasChildren, annotations }: Section, config: SlideConfig): boolean {
  return isEmptied === true && !hasChildren && annotations.length === 0 && Object.keys(config).length === 0
}

function createSectionSlide(
  section: Section,
  config: SlideConfig,
  blocks: RootContent[],
  context: SlideContext,
): Slide {
  const { shown, notes } = selectLead(blocks, context)
  const slide = createSlide(section, config, { layout: 'section', body: shown, notes }, section)
  return shortenDividerText(slide, context.language)
}

/** Puts two code blocks on one slide, each under its preceding text: side by side or stacked. */
function createCodePairSlide(
  section: Section,
  config: SlideConfig,
  blocks: RootContent[],
  context: SlideContext,
): Slide | undefined {
  const at = blocks.flatMap((block, i) => (block.type === 'code' ? [i] : []))
  const [first, second] = at
  if (first === undefined || second === undefined || at.length > 2 || second - first !== 2) return undefined
  if (config.columns === 1) {
    return createSlide(
      section,
      config,
      {
        layout: 'code',
        body: blocks.filter((block, i) => i <= second && getBlockKind(block) !== 'aside'),
        notes: blocks.filter((block, i) => i > second || getBlockKind(block) === 'aside'),
      },
      getLineSpan(blocks, section, context),
    )
  }
  const slots = [first, second].map((i): Slot => {
    const caption = blocks[i - 1]
    const content =
      caption && isParagraph(caption)
        ? [{ type: 'heading', depth: 2, children: stripNameMarkup(caption.children) } as Heading]
        : []
    return { name: i === first ? 'left' : 'right', nodes: [...content, blocks[i]!] }
  })
  const shown = new Set([first - 1, first, second - 1, second])
  const lead = selectLead(
    blocks.filter((_, i) => !shown.has(i)),
    context,
    config,
  )
  return createSlide(
    section,
    config,
    {
      layout: 'comparison',
      body: lead.shown,
      slots,
      notes: lead.notes,
      props: config.kind ? { kind: config.kind } : {},
    },
    getLineSpan(blocks, section, context),
  )
}

function buildGroupSlides(section: Section, config: SlideConfig, group: BlockGroup, context: SlideContext): Slide[] {
  const content = [...group.prose, ...group.after]
  const span = getLineSpan([...content, ...(group.images ?? (group.figure ? [group.figure] : []))], section, context)
  const isAfterFigure = ([first]: RootContent[] = []) =>
    (first?.data?.order ?? 0) > (group.figure?.data?.order ?? Infinity)
  const createSlideWith = (part: Partial<Slide>): Slide =>
    createSlide(section, config, { ...part, ...(isAfterFigure(part.body) && { hasTextAfterFigure: true }) }, span)
  const { figure } = group
  if (!figure) {
    const { shown, notes } = selectLead(content, context)
    return [placeBlocks(createSlideWith({ notes }), shown)]
  }
  const gallery = figure.type === 'table' ? parseGallery(figure) : group.images && captionWithAltText(group.images)
  if (gallery && gallery.length > 1) {
    const lead = selectLead(content, context, config.picture === 'alone' ? { lead: false } : config)
    return [createSlideWith({ ...arrangeGallery(gallery), body: lead.shown, notes: lead.notes })]
  }
  const items = figure.type === 'list' ? parseNamedItems(figure) : undefined
  if (items && figure.type === 'list' && items.length >= 2 && !config.layout) {
    if (items.length === 2) return [createComparisonSlide(content, items, figure, config, context, createSlideWith)]
    if (needsSlidePerItem(section, items, config, context))
      return createNamedItemSlides(section, content, items, context, createSlideWith)
  }
  const lead = selectLead(
    content,
    context,
    config.picture === 'alone' && isImageBlock(figure) ? { lead: false } : config,
  )
  const slide = createSlideWith({ body: lead.shown, notes: lead.notes })
  return getRole(config) === 'question' && isChoiceList(figure)
    ? [{ ...slide, layout: 'question', body: [...lead.shown, figure] }]
    : [placeBlocks(slide, sortByOrder([...lead.shown, figure]))]
}
