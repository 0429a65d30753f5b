import type { RootContent } from 'mdast'
import type { Section } from '../../model/section.ts'
import type { Slide } from '../../model/slide.ts'
import type { SectionInput } from './section-input.ts'
import { getBlockKind } from '../../model/blocks.ts'
import { getRole } from '../layouts/registry.ts'
import { normalizeBlocks } from '../sections/normalize-blocks.ts'
import { selectLead } from '../selection/excerpts.ts'
import { shortenDividerText } from '../selection/shorten-text.ts'
import { createSlide } from './create-slide.ts'

/** Whether a section's heading is at a level that divides the talk, and has subsections. */
function canOpenPart({ hasChildren, level, activityIds }: Section, slideLevel: number): boolean {
  return hasChildren && !activityIds && level > 0 && level <= slideLevel
}

function isShortIntroduction(blocks: RootContent[]): boolean {
  return blocks.length <= 2 && blocks.every(block => getBlockKind(block) === 'prose')
}

/** A deck needs at least two parts: a single divider would only interrupt the talk. */
export function hasParts(sections: Section[], slideLevel: number): boolean {
  const candidates = sections.filter(section => canOpenPart(section, slideLevel))
  return candidates.filter(({ blocks }) => isShortIntroduction(normalizeBlocks(blocks))).length > 1
}

/** Builds the slide of a section that opens a part of the talk, or that asks for a divider. */
export function buildDivider(blocks: RootContent[], input: SectionInput): Slide[] | undefined {
  const { section, config, structure, context } = input
  // A divider can't reveal text on a click.
  const hasPause = blocks.slice(1).some(({ data }) => data?.follows === 'pause')
  const opensPart =
    structure.hasParts && canOpenPart(section, structure.slideLevel) && isShortIntroduction(blocks) && !hasPause
  if (!opensPart && getRole(config) !== 'divider') return undefined

  const { shown, notes } = selectLead(blocks, context)
  const slide = createSlide(section, config, { layout: 'section', body: shown, notes }, section)
  return [shortenDividerText(slide, context.language)]
}
