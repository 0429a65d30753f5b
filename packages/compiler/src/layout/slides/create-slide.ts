import type { PhrasingContent, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { ImageBlock } from '../../model/blocks.ts'
import type { DeckEntry, SlideConfig } from '../../model/deck-config.ts'
import type { Illustration } from '../../model/illustration-types.ts'
import type { Section } from '../../model/section.ts'
import type { Slide } from '../../model/slide.ts'
import type { ArticleStructure } from '../sections/build-structure.ts'
import { isNotesOnly } from '../../model/blocks.ts'
import { getIllustrationKey } from '../../model/illustration-types.ts'
import { getEndLine, getStartLine } from '../../model/nodes.ts'

/** Slides are reused while this and their section are unchanged, so it holds no more than they need. */
export interface SlideContext {
  article: Pick<Article, 'bodyLine' | 'slideDirectives' | 'report'> & {
    meta: Pick<Article['meta'], 'title' | 'description' | 'density' | 'bareHeadings'>
  }
  language: string
  deckConfig: Pick<DeckEntry, 'slides'> | undefined
  /** Rendered diagrams, scenes and components, by key. */
  illustrations: ReadonlyMap<string, Illustration>
}

/** The context of all sections. */
export interface DeckContext extends SlideContext {
  article: Article
  deckConfig: DeckEntry | undefined
}

/** Lines of the article. */
export interface LineSpan {
  firstLine: number
  lastLine: number
}

/** Returns the lines that blocks cover, or the section's lines if they have no position. */
export function getLineSpan(blocks: RootContent[], section: Section, { article }: SlideContext): LineSpan {
  const placed = blocks.filter(block => block.position && !isNotesOnly(block))
  if (placed.length === 0) return section
  return {
    firstLine: Math.min(...placed.map(block => getStartLine(block, article))),
    lastLine: Math.max(...placed.map(block => getEndLine(block, article))),
  }
}

export function getSlideConfig({ deckConfig }: SlideContext, id: string): SlideConfig {
  const slides = deckConfig?.slides
  return slides && Object.hasOwn(slides, id) ? slides[id]! : {}
}

/**
 * Merges the deck config with the section's directives, which take precedence. After a break, only `actor` is inherited
 * from the deck config.
 */
export function resolveSectionConfig(section: Section, context: SlideContext): SlideConfig {
  const { actor, ...config } = getSlideConfig(context, section.id)
  return { ...(section.isContinued ? {} : config), ...(actor ? { actor } : {}), ...section.config }
}

/** Returns the scene or exercise that a directive names, or else the deck config's illustration for the heading. */
export function findIllustration(section: Section, { illustrations }: SlideContext): Illustration | undefined {
  const key = getIllustrationKey(section.config)
  return key !== undefined ? illustrations.get(key) : section.isContinued ? undefined : illustrations.get(section.id)
}

export function createEmptySlide(id: string, title: PhrasingContent[], source: Slide['source']): Slide {
  const content = { body: [], slots: [], notes: [], props: {}, config: {}, cues: [] }
  return { layout: 'statement', title, section: [], id, alias: id, source, ...content }
}

/** Creates a slide. Fields missing from `part` default to the section's. */
export function createSlide(section: Section, config: SlideConfig, part: Partial<Slide>, span: LineSpan): Slide {
  const empty = createEmptySlide(part.id ?? section.id, section.title, { first: span.firstLine, last: span.lastLine })
  return { ...empty, section: section.above, config, ...part }
}

/** What a section's slides need to know about the other sections. */
export interface PartStructure extends Pick<ArticleStructure, 'title' | 'slideLevel'> {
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
  const slide = createSlide(section, config, part, getLineSpan(blocks, section, context))
  return { ...slide, lineOffset: context.article.bodyLine - 1 }
}

/** What the slides of one group of blocks are built from, besides its figure. */
export interface GroupInput extends SectionInput {
  /** The blocks before and after the figure. */
  text: RootContent[]
  images?: ImageBlock[]
  createGroupSlide: (part: Partial<Slide>) => Slide
}
