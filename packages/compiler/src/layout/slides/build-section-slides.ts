import type { RootContent } from 'mdast'
import type { SlideConfig } from '../../model/deck-config.ts'
import type { Section } from '../../model/section.ts'
import type { Slide } from '../../model/slide.ts'
import type { PartStructure, SectionInput, SlideContext } from './create-slide.ts'
import { findLinks, getBlockKind, isFurtherReading, isNotesOnly } from '../../model/blocks.ts'
import { createText, toPlainText } from '../../model/nodes.ts'
import { createParagraph, sortByOrder } from '../../model/slide.ts'
import { mergeShellSessions } from '../../text/code/shell-sessions.ts'
import { getRole } from '../layouts/registry.ts'
import { normalizeBlocks } from '../sections/normalize-blocks.ts'
import { skipEmptyBlocks, skipFinalLeadIn } from '../selection/skip-boilerplate.ts'
import { buildContentSlides } from './build-content-slides.ts'
import { buildDivider } from './build-divider.ts'
import { createSlide, findIllustration, isIntroduction, resolveSectionConfig } from './create-slide.ts'
import { resolveCaptions } from './resolve-captions.ts'

const BLOCK_PASSES = [normalizeBlocks, skipEmptyBlocks, mergeShellSessions]

export function buildSectionSlides(section: Section, structure: PartStructure, context: SlideContext): Slide[] {
  const config = resolveSectionConfig(section, context)
  const illustration = findIllustration(section, context)
  const input: SectionInput = { section, config, illustration, structure, context }

  const blocks = BLOCK_PASSES.reduce((current, pass) => pass(current), section.blocks)
  return buildWithFurtherReading(blocks, input) ?? buildSlidesFromBlocks(blocks, input)
}

/** Moves the links of a "Read:" paragraph to the section's first slide, if it has one without them. */
function buildWithFurtherReading(blocks: RootContent[], input: SectionInput): Slide[] | undefined {
  const reading = blocks.find(isFurtherReading)
  if (!reading) return undefined

  const content = blocks.filter(block => block !== reading)
  const [first, ...rest] = buildSlidesFromBlocks(content, input)
  if (!first) return undefined

  const read = findLinks(reading).map(link => ({ text: toPlainText(link), href: link.url }))
  return [{ ...first, props: { ...first.props, read }, notes: sortByOrder([...first.notes, reading]) }, ...rest]
}

/** The first builder that applies wins. One that doesn't apply returns undefined, whereas `[]` omits the section. */
function buildSlidesFromBlocks(blocks: RootContent[], input: SectionInput): Slide[] {
  const { illustration, context } = input
  const captioned = resolveCaptions(blocks, illustration, context)
  if (illustration) return buildContentSlides(captioned, input)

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

function buildBareHeading(blocks: RootContent[], input: SectionInput): Slide[] | undefined {
  const { section, config, context } = input
  if (blocks.length > 0) return undefined
  if (section.activityIds) return []
  if (isLabelOnly(section, config, context) || isEmptySection(section, config)) return []

  if (section.hasDivider !== false || section.level === 0 || getRole(config) === 'divider')
    return [createSlide(section, config, { layout: 'section' }, section)]

  // The slides of its subsections name it.
  return section.hasChildren ? [] : [createHeadingStatement(input)]
}

/** Shows an empty heading as text below the heading above it, so that it doesn't seem to start a chapter. */
function createHeadingStatement({ section, config, structure }: SectionInput): Slide {
  const part = {
    title: [createText(section.above.at(-1) ?? structure.title)],
    section: section.above.slice(0, -1),
    body: [createParagraph(section.title)],
  }
  return createSlide(section, config, part, section)
}

/** A section without options or directives is omitted if it has nothing to show. */
function buildAutomaticSlides(blocks: RootContent[], input: SectionInput): Slide[] | undefined {
  const { section, config, context } = input
  if (Object.keys(config).length > 0 || hasDirectives(section)) return undefined

  const content = section.hasChildren || isIntroduction(input) ? skipFinalLeadIn(blocks, context) : blocks
  return content.every(isNotesOnly) ? [] : buildContentSlides(content, input)
}

function hasDirectives({ annotations, isNamed, together }: Section): boolean {
  return isNamed === true || together !== undefined || annotations.some(({ question }) => question !== undefined)
}

/** Whether a heading without content only labels the slides below it. */
export function isLabelOnly(section: Section, config: SlideConfig, { article }: SlideContext): boolean {
  return (
    section.hasChildren &&
    (config.slide === false || (article.meta.bareHeadings === 'kicker' && getRole(config) !== 'divider'))
  )
}

/**
 * Whether a section had only non-rendered content. One that the author left empty or gave a directive keeps its slide.
 */
function isEmptySection({ isEmptied, hasChildren, annotations }: Section, config: SlideConfig): boolean {
  return isEmptied === true && !hasChildren && annotations.length === 0 && Object.keys(config).length === 0
}
