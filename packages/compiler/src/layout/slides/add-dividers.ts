/**
 * The dividers of chapters that begin with content. They are added late, so they move no slide break, take no directive
 * or note from the chapter's first slide, and never announce a chapter that isn't shown.
 */
import type { Section } from '../../model/section.ts'
import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import { createReporter } from '../../model/diagnostics.ts'
import { fitSlide } from '../fit/fit-slide.ts'
import { getRole } from '../layouts/registry.ts'
import { listChapters } from '../sections/plan-dividers.ts'
import { createSlide } from './create-slide.ts'

/** Sets `chapterIds` on the slides of each chapter that still needs its divider. */
export function markChapters(slides: Slide[], sections: Section[]): Slide[] {
  const dividerIds = new Set(slides.filter(slide => getRole(slide) === 'divider').map(({ id }) => id))
  const chapters = listChapters(sections).filter(({ head }) => head.hasDivider && !dividerIds.has(head.id))

  return slides.map(slide => {
    const isOwner = ({ id }: Section) => slide.id === id || slide.id.startsWith(`${id}/`)
    const chapterIds = chapters.filter(({ sections }) => sections.some(isOwner)).map(({ head }) => head.id)
    return chapterIds.length > 0 ? { ...slide, chapterIds } : slide
  })
}

export function addDividers(slides: Slide[], context: TransformContext): Slide[] {
  // `slide: together` has put the start of these chapters on the previous slide.
  const opened = new Set(slides.flatMap(({ mergedIds = [] }) => mergedIds))

  return slides.flatMap(slide => {
    const ids = getRole(slide) === 'ending' ? [] : (slide.chapterIds ?? []).filter(id => !opened.has(id))
    for (const id of ids) opened.add(id)

    return [...ids.flatMap(id => createDivider(id, context)), slide]
  })
}

function createDivider(id: string, { structure, language }: TransformContext): Slide[] {
  const section = structure.sections.find(section => section.id === id)!
  const source = { first: section.firstLine, last: section.firstLine }

  // The chapter's first slide keeps the heading's URL.
  const divider = createSlide(section, {}, { layout: 'section', alias: `${id}-section`, source }, section)
  return fitSlide(divider, { language, report: createReporter(''), slideDirectives: [] })
}
