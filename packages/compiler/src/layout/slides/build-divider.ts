import type { RootContent } from 'mdast'
import type { Section } from '../../model/section.ts'
import type { Slide } from '../../model/slide.ts'
import type { PartStructure, SectionInput } from './create-slide.ts'
import { getBlockKind, isNotesOnly, isProse } from '../../model/blocks.ts'
import { toPlainText, withData } from '../../model/nodes.ts'
import { getRole } from '../layouts/registry.ts'
import { normalizeBlocks } from '../sections/normalize-blocks.ts'
import { hasKeySentences, isReading, selectLead } from '../selection/excerpts.ts'
import { toContinuationConfig } from '../titles/continuation-titles.ts'
import { buildContentSlides } from './build-content-slides.ts'
import { createSlide } from './create-slide.ts'

/** In characters. A divider's text is read at a glance. */
const MAX_INTRODUCTION_LENGTH = 280

/** Whether a section's heading is at a level that divides the talk, and has subsections. */
function canOpenPart({ hasChildren, level, activityIds }: Section, slideLevel: number): boolean {
  return hasChildren && !activityIds && level > 0 && level <= slideLevel
}

function isIntroductionOnly(blocks: RootContent[]): boolean {
  return blocks.length <= 2 && blocks.every(block => getBlockKind(block) === 'prose')
}

/** A deck needs at least two parts: a single divider would only interrupt the talk. */
export function hasParts(sections: Section[], slideLevel: number): boolean {
  const candidates = sections.filter(section => canOpenPart(section, slideLevel))
  return candidates.filter(({ blocks }) => isIntroductionOnly(normalizeBlocks(blocks))).length > 1
}

/** Whether a section only introduces its subsections, in a talk that has parts. */
export function opensPart(section: Section, blocks: RootContent[], structure: PartStructure): boolean {
  return structure.hasParts && canOpenPart(section, structure.slideLevel) && isIntroductionOnly(blocks)
}

/**
 * Builds the slides of a section that asks for a divider, or whose whole text fits on its chapter's divider. Other
 * chapters get theirs from `addDividers`.
 */
export function buildDivider(blocks: RootContent[], input: SectionInput): Slide[] | undefined {
  const { section, config, structure, context } = input
  const isRequested = getRole(config) === 'divider'

  // A divider can't reveal text on a click.
  const hasPause = blocks.slice(1).some(({ data }) => data?.follows === 'pause')
  const isChapter = section.hasDivider ?? opensPart(section, blocks, structure)
  const isAutomatic = isChapter && section.hasChildren && isIntroductionOnly(blocks) && !hasPause
  if (!isAutomatic && !isRequested) return undefined

  const createDivider = (part: Partial<Slide>) => createSlide(section, config, { layout: 'section', ...part }, section)
  const isChosenByAuthor = isReading(context) || blocks.filter(isProse).some(hasKeySentences)
  if (isChosenByAuthor) {
    const { shown, notes } = selectLead(blocks, context)
    return [createDivider({ body: shown, notes })]
  }

  const shown = blocks.filter(block => !isNotesOnly(block))
  if (isIntroductionOnly(shown) && toPlainText(shown).length <= MAX_INTRODUCTION_LENGTH) {
    const body = shown.map(block => withData(block, { isPinned: true }))
    return [createDivider({ body, notes: blocks.filter(isNotesOnly) })]
  }
  if (!isRequested) return undefined

  const { layout, ...contentConfig } = toContinuationConfig(config)
  return [
    createDivider({ source: { first: section.firstLine, last: section.firstLine } }),
    ...buildContentSlides(blocks, { ...input, config: contentConfig }),
  ]
}
