import type { Section } from '../../model/section.ts'
import type { Slide } from '../../model/slide.ts'
import type { ArticleStructure } from '../sections/build-structure.ts'
import type { PartStructure, SlideContext } from './create-slide.ts'
import { getIllustrationKey } from '../../model/illustration-types.ts'
import { getEndLine, getStartLine } from '../../model/nodes.ts'
import { reuseResult } from '../section-cache.ts'
import { normalizeBlocks } from '../sections/normalize-blocks.ts'
import { planDividers } from '../sections/plan-dividers.ts'
import { applyExerciseDensity } from '../selection/detect-exercise.ts'
import { applyActivityTitles, markActivityHeadings } from '../titles/activity-headings.ts'
import { includeDivTitle, splitAtTitles } from '../titles/split-at-titles.ts'
import { markChapters } from './add-dividers.ts'
import { buildSlidesWithNotes } from './attach-speaker-notes.ts'
import { hasParts, opensPart } from './build-divider.ts'
import { buildSectionSlides } from './build-section-slides.ts'
import { markSharedSlides, mergeSections } from './merge-on-request.ts'

/** Builds the slides of every section. They aren't fitted yet, and their aliases aren't unique yet. */
export function buildSlides(structure: ArticleStructure, context: SlideContext): Slide[] {
  const { article, language } = context
  const { title, slideLevel } = structure

  const sections = markActivityHeadings(markSharedSlides(structure.sections), context)
  const parts: PartStructure = {
    title,
    slideLevel,
    hasParts: hasParts(sections, slideLevel),
    hasHeadings: sections.some(({ level }) => level > 0),
  }

  function isDivider(section: Section): boolean {
    const blocks = section.hasChildren ? normalizeBlocks(section.blocks) : undefined
    return blocks !== undefined && (blocks.length === 0 || opensPart(section, blocks, parts))
  }

  const planned = planDividers(sections, context, isDivider)
  const titledSections = splitAtTitles(planned, title, context)
  const nextLines = new Map(titledSections.map(({ firstLine }, at) => [firstLine, titledSections[at + 1]?.firstLine]))

  function buildOrReuse(section: Section): Slide[] {
    const slides = reuseSectionSlides(section, nextLines.get(section.firstLine) ?? Infinity, context, parts, own =>
      buildSectionSlides(section, parts, applyExerciseDensity(section, own)),
    )
    return includeDivTitle(slides, section, context)
  }

  const slides = buildSlidesWithNotes(titledSections, language, buildOrReuse)
  const titled = applyActivityTitles(slides, sections, language)
  const merged = mergeSections(titled, structure.sections, { language, report: article.report })
  return markChapters(merged, planned)
}

type SlideArticle = SlideContext['article']

/**
 * Builds a section's slides, unless the previous compilation did. `build` gets only the part of the context that
 * concerns the section, so that changes elsewhere don't invalidate the result.
 * `shared` is anything else that `build` reads, as plain data. `nextLine` is where the next section starts.
 */
function reuseSectionSlides(
  section: Section,
  nextLine: number,
  { article, language, deckConfig, illustrations }: SlideContext,
  shared: unknown,
  build: (context: SlideContext) => Slide[],
): Slide[] {
  // A footnote may be defined outside the section.
  const lines = section.blocks.reduce(
    ({ first, last }, block) => ({
      first: Math.min(first, getStartLine(block, article)),
      last: Math.max(last, getEndLine(block, article)),
    }),
    { first: section.firstLine, last: Math.max(section.lastLine, nextLine - 1) },
  )
  const requested = getIllustrationKey(section.config)
  const isOwn = ([key]: [string, unknown]) =>
    key === requested || key === section.id || key.startsWith(`${section.id}/`)
  const { title, description, density, bareHeadings } = article.meta
  const own = {
    meta: { title, description, density, bareHeadings } satisfies Record<keyof SlideArticle['meta'], unknown>,
    bodyLine: article.bodyLine,
    slideDirectives: article.slideDirectives.filter(({ line }) => line >= lines.first && line <= lines.last),
  } satisfies Record<Exclude<keyof SlideArticle, 'report'>, unknown>
  const context = {
    article: own,
    language,
    deckConfig: deckConfig && { slides: Object.fromEntries(Object.entries(deckConfig.slides ?? {}).filter(isOwn)) },
    illustrations: [...illustrations].filter(isOwn),
  } satisfies Record<keyof SlideContext, unknown>

  return reuseResult(
    `build ${section.id}`,
    { section, context, shared },
    report => build({ ...context, article: { ...own, report }, illustrations: new Map(context.illustrations) }),
    article.report,
  )
}
