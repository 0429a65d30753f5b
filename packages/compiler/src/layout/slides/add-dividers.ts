/**
 * The dividers of chapters that begin with content. They are added late, so they move no slide break, take no directive
 * or note from the chapter's first slide, and never announce a chapter that isn't shown or has one slide.
 */
import type { Section } from '../../model/section.ts'
import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import { isProse } from '../../model/blocks.ts'
import { createReporter } from '../../model/diagnostics.ts'
import { withData } from '../../model/nodes.ts'
import { fitSlide } from '../fit/fit-slide.ts'
import { getRole, placeBlocks } from '../layouts/registry.ts'
import { hasAuthorsDividers, listChapters } from '../sections/plan-dividers.ts'
import { hasKeySentences } from '../selection/excerpts.ts'
import { createSlide } from './create-slide.ts'

/** Sets `chapterIds` on the slides of each chapter that has a divider. */
export function markChapters(slides: Slide[], sections: Section[]): Slide[] {
  const chapters = listChapters(sections).filter(({ head }) => head.hasDivider)

  return slides.map(slide => {
    const isOwner = ({ id }: Section) => slide.id === id || slide.id.startsWith(`${id}/`)
    const chapterIds = chapters.filter(({ sections }) => sections.some(isOwner)).map(({ head }) => head.id)
    return chapterIds.length > 0 ? { ...slide, chapterIds } : slide
  })
}

function isDivider(slide: Slide): boolean {
  return getRole(slide) === 'divider'
}

/** Finds the chapters of one slide, which a divider would only delay. */
function findShortChapters(slides: Slide[], { article }: TransformContext): Set<string> {
  if (hasAuthorsDividers(article)) return new Set()

  const counts = new Map<string, number>()
  for (const { chapterIds = [] } of slides.filter(slide => !isDivider(slide) && getRole(slide) !== 'ending')) {
    for (const id of chapterIds) counts.set(id, (counts.get(id) ?? 0) + 1)
  }
  return new Set([...counts].filter(([, count]) => count === 1).map(([id]) => id))
}

/** Shows a divider's introduction as ordinary text. It is short enough for one slide. */
export function toTextSlide(divider: Slide, language: string): Slide {
  const body = divider.body.map(block => withData(block, { isPinned: isProse(block) && hasKeySentences(block) }))
  const slide = placeBlocks({ ...divider, config: { ...divider.config, layout: undefined } }, body)

  return fitSlide(slide, { language, report: createReporter('') })[0]!
}

/** A divider to which the author added anything stays. */
function removeDivider(divider: Slide, { language }: TransformContext): Slide[] {
  const { config, directives = [], notes, body, mergedIds } = divider
  if (Object.keys(config).length > 0 || directives.length > 0 || mergedIds) return [divider]
  if (body.length === 0) return notes.length > 0 ? [divider] : []

  return [toTextSlide(divider, language)]
}

export function addDividers(slides: Slide[], context: TransformContext): Slide[] {
  const short = findShortChapters(slides, context)
  // `slide: together` has put the start of the merged chapters on the previous slide.
  const merged = slides.flatMap(({ mergedIds = [] }) => mergedIds)
  const opened = new Set([...short, ...merged, ...slides.filter(isDivider).map(({ id }) => id)])

  return slides.flatMap(slide => {
    const ids = getRole(slide) === 'ending' ? [] : (slide.chapterIds ?? []).filter(id => !opened.has(id))
    for (const id of ids) opened.add(id)

    const own = isDivider(slide) && short.has(slide.id) ? removeDivider(slide, context) : [slide]
    return [...ids.flatMap(id => createDivider(id, context)), ...own]
  })
}

function createDivider(id: string, { structure, language }: TransformContext): Slide[] {
  const section = structure.sections.find(section => section.id === id)!
  const source = { first: section.firstLine, last: section.firstLine }

  // The chapter's first slide keeps the heading's URL.
  const divider = createSlide(section, {}, { layout: 'section', alias: `${id}-section`, source }, section)
  return fitSlide(divider, { language, report: createReporter(''), slideDirectives: [] })
}
