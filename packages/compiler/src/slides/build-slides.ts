import type { Heading, List, Paragraph, RootContent } from 'mdast'
import type { SlideConfig } from '../deck-config.ts'
import type { Illustration } from '../illustration-types.ts'
import type { ArticleStructure } from '../sections/build-structure.ts'
import type { Section } from '../sections/section.ts'
import type { Slide, Slot } from '../slide.ts'
import type { SlideContext } from './create-slide.ts'
import type { BlockGroup } from './group-blocks.ts'
import { mergeShellSessions } from '../code/shell-sessions.ts'
import { skipDuplicateCode } from '../code/skip-language-variants.ts'
import { buildSlidesWithNotes } from '../directives/attach-speaker-notes.ts'
import { mergeSections } from '../directives/merge-slides.ts'
import { assignContinuationTitles } from '../fit/continuation-titles.ts'
import { addLeadContext } from '../fit/lead-context.ts'
import { mergeSlides } from '../fit/merge-slides.ts'
import { keepShortParagraphs } from '../fit/short-paragraphs.ts'
import { LAYOUTS, selectLayout } from '../layouts.ts'
import { isChoiceList } from '../layouts/conditions.ts'
import {
  findLinks,
  getBlockKind,
  isFurtherReading,
  isImageBlock,
  isLabel,
  isNavigation,
  isNotesOnly,
  parseNamedItems,
} from '../markdown/blocks.ts'
import { toPlainText } from '../markdown/nodes.ts'
import { excerptParagraphs, pinSentence, selectLead, sortByRelevanceToImage } from '../prose/excerpts.ts'
import { isShort, KEY_SENTENCE_CAP } from '../prose/key-sentence.ts'
import { isParagraph, sortByOrder } from '../slide.ts'
import { createSlide, findIllustration, getLineSpan, resolveSectionConfig } from './create-slide.ts'
import { arrangeGallery, captionWithAltText, parseGallery } from './gallery.ts'
import { groupBlocks } from './group-blocks.ts'
import { createIllustratedSlide } from './illustrated-slide.ts'
import { createComparisonSlide, createNamedItemSlides, needsSlidePerItem, stripNameMarkup } from './named-items.ts'
import { normalizeBlocks } from './normalize-blocks.ts'
import { buildSlidesWithPauses } from './pauses.ts'
import { createRequestedSlide } from './requested-layout.ts'
import { splitAtColumns } from './split-at-columns.ts'

/** Builds the slides of every section. They aren't fitted yet, and their aliases aren't unique yet. */
export function buildSlides(structure: ArticleStructure, context: SlideContext): Slide[] {
  // A deck needs at least two parts: a single section slide would only interrupt the talk.
  const opening = structure.sections.filter(section =>
    isPartOpener(section, normalizeBlocks(section.blocks), structure),
  )
  const parts: PartStructure = { ...structure, hasParts: opening.length > 1 }
  const slides = buildSlidesWithNotes(structure.sections, context.language, section =>
    buildSectionSlides(section, parts, context),
  )
  return mergeSections(slides, structure.sections, context.article.report)
}

/** A structure, and whether its headings divide the talk into parts. */
interface PartStructure extends ArticleStructure {
  hasParts: boolean
}

/** Whether a section has subsections and only a short introduction. */
function isPartOpener(
  { hasChildren, level }: Section,
  blocks: RootContent[],
  { slideLevel }: ArticleStructure,
): boolean {
  const isPlaced = hasChildren && level > 0 && level <= slideLevel
  return isPlaced && blocks.length <= 2 && blocks.every(block => getBlockKind(block) === 'prose')
}

function buildSectionSlides(section: Section, structure: PartStructure, context: SlideContext): Slide[] {
  const plan = resolveSectionConfig(section, context)
  const all = mergeShellSessions(skipEmptyBlocks(normalizeBlocks(section.blocks)))
  const reading = all.find(isFurtherReading)
  if (!reading) return buildSlidesFromBlocks(section, plan, all, structure, context)
  const [first, ...rest] = buildSlidesFromBlocks(
    section,
    plan,
    all.filter(block => block !== reading),
    structure,
    context,
  )
  const read = findLinks(reading).map(link => ({ text: toPlainText(link), href: link.url }))
  if (!first) return buildSlidesFromBlocks(section, plan, all, structure, context)
  return [{ ...first, props: { ...first.props, read }, notes: sortByOrder([...first.notes, reading]) }, ...rest]
}

/** Moves bare anchors, navigation and missing-image placeholders to the notes, unless there is nothing else. */
function skipEmptyBlocks(blocks: RootContent[]): RootContent[] {
  const isEmpty = (block: RootContent) =>
    block.data?.missing ||
    isNavigation(block) ||
    (isParagraph(block) && toPlainText(block) === '' && !isImageBlock(block))
  return blocks.every(isEmpty)
    ? blocks
    : blocks.map(block =>
        isEmpty(block) ? ({ ...block, data: { ...block.data, skipped: true } } as RootContent) : block,
      )
}

function buildSlidesFromBlocks(
  section: Section,
  plan: SlideConfig,
  blocks: RootContent[],
  structure: PartStructure,
  context: SlideContext,
): Slide[] {
  const illustration = findIllustration(section, context)
  // The text after an open question would give away the answer, so it goes to the notes.
  if (
    !illustration &&
    plan.layout === 'question' &&
    blocks.every(block => ['prose', 'aside'].includes(getBlockKind(block)))
  )
    return [createSlide(section, plan, { layout: 'question', notes: blocks }, section)]
  if (blocks.length === 0 && !illustration) {
    return isLabelOnly(section, plan, context) || isEmptySection(section, plan)
      ? []
      : [createSlide(section, plan, { layout: 'section' }, section)]
  }
  if (!illustration && (plan.layout === 'section' || (structure.hasParts && isPartOpener(section, blocks, structure))))
    return [createSectionSlide(section, plan, blocks, context)]
  const requested = illustration ? undefined : createRequestedSlide(section, plan, blocks, context)
  if (requested) return [requested]
  const pair = plan.columns === undefined ? undefined : createCodePairSlide(section, plan, blocks, context)
  if (pair) return [pair]
  const buildStep = (step: RootContent[]) =>
    mergeSlides(buildUnmergedSlides(section, plan, step, illustration, context))
  const slides =
    illustration || plan.layout
      ? buildStep(blocks)
      : buildSlidesWithPauses(blocks, context.article.slideDirectives, buildStep)
  // The introduction would otherwise repeat the cover's title.
  const isIntroduction = section.level === 0 && structure.sections.length > 1
  return assignContinuationTitles(
    slides.map(keepShortParagraphs).map(slide => addLeadContext(slide, context.language)),
    context.language,
    (section.isContinued || isIntroduction) && !section.isNamed,
  )
}

function buildUnmergedSlides(
  section: Section,
  plan: SlideConfig,
  blocks: RootContent[],
  illustration: Illustration | undefined,
  context: SlideContext,
): Slide[] {
  const runs = illustration || plan.layout ? [{ blocks }] : splitAtColumns(section, plan, blocks, context)
  return runs.flatMap(({ blocks, beside }) =>
    beside
      ? [beside]
      : groupBlocks(
          skipDuplicateCode(blocks),
          illustration ? (plan.steps?.length ?? -1) : undefined,
          plan.wide === true || plan.layout === 'question',
        ).flatMap((group, i) => buildGroupSlides(section, plan, group, i === 0 ? illustration : undefined, context)),
  )
}

/** Whether a heading without content only labels the slides below it. */
function isLabelOnly(section: Section, plan: SlideConfig, { plan: deck }: SlideContext): boolean {
  return section.hasChildren && (plan.slide === false || (deck?.bareHeadings === 'kicker' && plan.layout !== 'section'))
}

/**
 * Whether a section had only non-rendered content. One that the author left empty or gave a directive keeps its slide.
 */
function isEmptySection({ isEmptied, hasChildren, annotations }: Section, plan: SlideConfig): boolean {
  return isEmptied === true && !hasChildren && annotations.length === 0 && Object.keys(plan).length === 0
}

function createSectionSlide(section: Section, plan: SlideConfig, blocks: RootContent[], context: SlideContext): Slide {
  const { shown, notes } = excerptParagraphs(blocks.filter(isParagraph).slice(0, 1), context)
  return createSlide(section, plan, { layout: 'section', body: shown, notes: [...notes, ...blocks.slice(1)] }, section)
}

/** Puts two code blocks on one slide, each under its preceding text: side by side or stacked. */
function createCodePairSlide(
  section: Section,
  plan: SlideConfig,
  blocks: RootContent[],
  context: SlideContext,
): Slide | undefined {
  const at = blocks.flatMap((block, i) => (block.type === 'code' ? [i] : []))
  const [first, second] = at
  if (first === undefined || second === undefined || at.length > 2 || second - first !== 2) return undefined
  if (plan.columns === 1) {
    return createSlide(
      section,
      plan,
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
    plan,
  )
  return createSlide(
    section,
    plan,
    { layout: 'comparison', body: lead.shown, slots, notes: lead.notes, props: plan.kind ? { kind: plan.kind } : {} },
    getLineSpan(blocks, section, context),
  )
}

function buildGroupSlides(
  section: Section,
  plan: SlideConfig,
  group: BlockGroup,
  illustration: Illustration | undefined,
  context: SlideContext,
): Slide[] {
  const content = [...group.prose, ...group.after]
  const span = getLineSpan([...content, ...(group.images ?? (group.figure ? [group.figure] : []))], section, context)
  const isAfterFigure = ([first]: RootContent[] = []) =>
    (first?.data?.order ?? 0) > (group.figure?.data?.order ?? Infinity)
  const createSlideWith = (part: Partial<Slide>): Slide =>
    createSlide(section, plan, { ...part, ...(isAfterFigure(part.body) && { hasTextAfterFigure: true }) }, span)
  if (illustration) return [createIllustratedSlide(section, plan, content, illustration, context, span)]
  const { figure } = group
  if (!figure) return [createProseSlide(group.prose, context, createSlideWith)]
  const gallery = figure.type === 'table' ? parseGallery(figure) : group.images && captionWithAltText(group.images)
  if (gallery && gallery.length > 1) {
    const lead = selectLead(content, context, plan.picture === 'alone' ? { lead: false } : plan)
    return [createSlideWith({ ...arrangeGallery(gallery), body: lead.shown, notes: lead.notes })]
  }
  // The text after a formula explains its symbols, so it stays with it.
  if (figure.type === 'math' && !plan.layout && group.after.length > 0) {
    const before = selectLead(group.prose, context, plan, group.prose.at(-1))
    const after = selectLead(group.after.map(pinFormulaContinuation), context, plan)
    return [
      createSlideWith({
        layout: 'stack',
        body: [...before.shown, figure, ...after.shown],
        notes: sortByOrder([...before.notes, ...after.notes]),
      }),
    ]
  }
  const items = figure.type === 'list' ? parseNamedItems(figure) : undefined
  if (items && figure.type === 'list' && items.length >= 2 && !plan.layout) {
    if (items.length === 2) return [createComparisonSlide(content, items, figure, plan, context, createSlideWith)]
    if (needsSlidePerItem(section, items, plan, context))
      return createNamedItemSlides(section, content, items, context, createSlideWith)
    if (plan.items === false) {
      const lead = selectLead(content, context, plan)
      return [createSlideWith({ layout: 'names', body: [...lead.shown, figure], notes: lead.notes })]
    }
  }
  const lead = selectLead(
    isImageBlock(figure) ? sortByRelevanceToImage(content, figure) : content,
    context,
    plan.picture === 'alone' && isImageBlock(figure) ? { lead: false } : plan,
    // An image never completes a sentence.
    isImageBlock(figure) && !/[:：]$/.test(toPlainText(group.prose.slice(-1))) ? undefined : group.prose.at(-1),
  )
  const requested = plan.layout === 'question' && !isChoiceList(figure) ? undefined : plan.layout
  const layout = requested ?? selectLayout({ figure, lead: lead.shown })
  const beside = LAYOUTS[layout].slot
  // A label above code, such as a tab or file name, stays with it.
  const label = group.prose.at(-1)
  if (!plan.layout && figure.type === 'code' && label && isLabel(label) && lead.notes.includes(label)) {
    return [
      createSlideWith({
        layout: 'stack',
        body: [...lead.shown, label, figure],
        notes: lead.notes.filter(block => block !== label),
      }),
    ]
  }
  // Text that follows a figure stays below it.
  if (!beside && !plan.layout && lead.shown.some(({ data }) => (data?.order ?? 0) > (figure.data?.order ?? Infinity))) {
    // A list that is shortened to key sentences leaves no room for text after it.
    const isLong = figure.type === 'list' && figure.children.some(item => toPlainText(item).length > KEY_SENTENCE_CAP)
    return [
      isLong
        ? createSlideWith({ layout, body: [figure], notes: content })
        : createSlideWith({ layout: 'stack', body: [figure, ...lead.shown], notes: lead.notes }),
    ]
  }
  return [
    createSlideWith(
      beside
        ? { layout, body: lead.shown, slots: [{ name: beside, nodes: [figure] }], notes: lead.notes }
        : { layout, body: [...lead.shown, figure], notes: lead.notes },
    ),
  ]
}

/** A paragraph that starts in lowercase completes the formula's sentence. */
function pinFormulaContinuation(block: RootContent, index: number): RootContent {
  const isContinuation = index === 0 && isParagraph(block) && !block.data?.keys && /^\p{Ll}/u.test(toPlainText(block))
  return isContinuation && !isShort(block.children) ? pinSentence(block, 0) : block
}

function createProseSlide(
  blocks: RootContent[],
  context: SlideContext,
  createSlideWith: (part: Partial<Slide>) => Slide,
): Slide {
  const prose = blocks.filter(block => isParagraph(block) && !isNotesOnly(block)) as Paragraph[]
  const others = blocks.filter(block => !prose.includes(block as Paragraph))
  const label = prose.length > 1 && isLabel(prose[0]!) ? prose.slice(0, 1) : []
  const { shown, notes } = excerptParagraphs(prose.slice(label.length), context)
  if (shown.length <= 1) {
    return createSlideWith({
      layout: label.length > 0 ? 'stack' : 'statement',
      body: [...label, ...shown],
      notes: sortByOrder([...notes, ...others]),
    })
  }
  const list: List = {
    type: 'list',
    ordered: false,
    spread: false,
    children: shown.map(block => ({
      type: 'listItem',
      spread: false,
      children: [block as Paragraph],
      position: block.position,
      data: block.data,
    })),
    data: { order: shown[0]!.data?.order },
  }
  return createSlideWith({ layout: 'bullets', body: [...label, list], notes: sortByOrder([...notes, ...others]) })
}
