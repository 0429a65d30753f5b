import type { RootContent } from 'mdast'
import type { ImageBlock } from '../../model/blocks.ts'
import type { SlideConfig } from '../../model/deck-config.ts'
import type { Illustration } from '../../model/illustration-types.ts'
import type { Section } from '../../model/section.ts'
import type { Slide } from '../../model/slide.ts'
import type { ArticleStructure } from '../sections/build-structure.ts'
import type { SlideContext } from './create-slide.ts'
import { createSlide, getLineSpan } from './create-slide.ts'

/** What a section's slides need to know about the other sections. */
export interface PartStructure extends Pick<ArticleStructure, 'slideLevel'> {
  /** The headings divide the talk into parts. */
  hasParts: boolean
  hasHeadings: boolean
}

/** What a section's slides are built from, besides its blocks. */
export interface SectionInput {
  section: Section
  config: SlideConfig
  illustration: Illustration | undefined
  structure: PartStructure
  context: SlideContext
}

export function isIntroduction({ section, structure }: SectionInput): boolean {
  return section.level === 0 && structure.hasHeadings
}

/** Creates a slide of the section, whose source is the lines of `blocks`. */
export function createSlideFrom(blocks: RootContent[], input: SectionInput, part: Partial<Slide>): Slide {
  const { section, config, context } = input
  return createSlide(section, config, part, getLineSpan(blocks, section, context))
}

/** What the slides of one group of blocks are built from, besides its figure. */
export interface GroupInput extends SectionInput {
  /** The blocks before and after the figure. */
  text: RootContent[]
  images?: ImageBlock[]
  createGroupSlide: (part: Partial<Slide>) => Slide
}
