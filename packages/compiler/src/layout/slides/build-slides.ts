import type { Section } from '../../model/section.ts'
import type { Slide } from '../../model/slide.ts'
import type { ArticleStructure } from '../sections/build-structure.ts'
import type { SlideContext } from './create-slide.ts'
import type { PartStructure } from './section-input.ts'
import { applyExerciseDensity } from '../selection/detect-exercise.ts'
import { applyActivityTitles, markActivityHeadings } from '../titles/activity-headings.ts'
import { buildSlidesWithNotes } from './attach-speaker-notes.ts'
import { hasParts } from './build-divider.ts'
import { buildSectionSlides } from './build-section-slides.ts'
import { mergeSections } from './merge-on-request.ts'
import { reuseSectionSlides } from './reuse-section-slides.ts'

/** Builds the slides of every section. They aren't fitted yet, and their aliases aren't unique yet. */
export function buildSlides(structure: ArticleStructure, context: SlideContext): Slide[] {
  const { article, language } = context
  const { slideLevel } = structure

  const sections = markActivityHeadings(structure.sections, context)
  const parts: PartStructure = {
    slideLevel,
    hasParts: hasParts(sections, slideLevel),
    hasHeadings: sections.some(({ level }) => level > 0),
  }

  function buildOrReuse(section: Section): Slide[] {
    return reuseSectionSlides(section, context, parts, own =>
      buildSectionSlides(section, parts, applyExerciseDensity(section, own)),
    )
  }

  const slides = buildSlidesWithNotes(sections, language, buildOrReuse)
  const titled = applyActivityTitles(slides, sections, language)
  return mergeSections(titled, structure.sections, { language, report: article.report })
}
