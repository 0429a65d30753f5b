import type { Section } from '../../model/section.ts'
import type { Slide } from '../../model/slide.ts'
import { toPlainText } from '../../model/nodes.ts'
import { getRole } from '../layouts/registry.ts'

/** Sibling sections, as frontmatter. */
// oxlint-disable-next-line typescript/consistent-type-definitions -- an interface isn't assignable to Json
export type SectionList = {
  items: { number: number; title: string; alias: string }[]
  /** False if the titles have numbers of their own. */
  isNumbered: boolean
}

/** `2. Caching`, `Part 2: Caching` or `第2章`. */
const RE_OWN_NUMBER = /^(?:\p{L}+\s|第)?(?:\d{1,2}|[IVX]+)(?:[.):：、章\s]|$)/u

interface Chapter {
  /** Undefined if all its own text is skipped, so that only its subsections remain. */
  level?: number
  hasChildren: boolean
}

/** Whether a subsection belongs to the same chapter as the section before it. */
function continuesChapter(section: Section, previous: Section | undefined, depth: number): boolean {
  return previous?.above.length === depth ? previous.hasChildren : previous?.above[depth] === section.above[depth]
}

/** Maps each section's id to its chapter: itself or its ancestor, whichever has `depth` headings above it. */
function mapToChapters(sections: Section[], depth: number): Map<string, Chapter> {
  const chapters = new Map<string, Chapter>()
  let chapter: Chapter | undefined

  for (const [index, section] of sections.entries()) {
    const { above, isContinued, isActivity } = section
    if (above.length === depth && !isContinued && !isActivity) chapter = section
    if (above.length > depth && !continuesChapter(section, sections[index - 1], depth)) chapter = { hasChildren: true }
    if (chapter && above.length >= depth) chapters.set(section.id, chapter)
  }

  return chapters
}

/** Finds the dividers, and the first slide of each chapter of their level that has none. */
function findOpeningSlides(slides: Slide[], sections: Section[], depth: number): Slide[] {
  const chapters = mapToChapters(sections, depth)
  const dividers = slides.filter(slide => getRole(slide) === 'divider' && slide.section.length === depth)
  const opened = new Set(dividers.flatMap(({ id }) => chapters.get(id) ?? []))
  // The headings beside a divider without subsections are its slides, not chapters.
  const levels = new Set([...opened].filter(({ hasChildren }) => hasChildren).map(({ level }) => level))
  if (levels.size === 0) return dividers

  const openings = new Set(dividers)
  for (const slide of slides) {
    const chapter = chapters.get(slide.id)
    if (!chapter || opened.has(chapter) || (chapter.level !== undefined && !levels.has(chapter.level))) continue
    // In an outline, a heading without subsections is one slide.
    if (slide.isVerbatim && !chapter.hasChildren) continue

    opened.add(chapter)
    openings.add(slide)
  }

  return slides.filter(slide => openings.has(slide))
}

/** Uses only text that the slide shows, so a hidden heading stays hidden. */
function getChapterTitle({ section, title, props }: Slide, depth: number): string {
  return section[depth] ?? toPlainText(title).replace(` (${props.part})`, '')
}

/** Lists the chapters below the headings `parents`. It is empty if none has a divider. */
export function listSections(slides: Slide[], sections: Section[], parents: string[]): SectionList {
  const descendants = slides
    .filter(slide => getRole(slide) !== 'cover' && getRole(slide) !== 'ending')
    .filter(slide => parents.every((heading, depth) => slide.section[depth] === heading))

  const openings = findOpeningSlides(descendants, sections, parents.length)
  const items = openings.map((slide, index) => ({
    number: index + 1,
    title: getChapterTitle(slide, parents.length),
    alias: slide.alias,
  }))

  // An introduction or a conclusion often lacks the number that the dividers have.
  const dividerCount = openings.filter(slide => getRole(slide) === 'divider').length
  const numbered = items.filter(({ title }) => RE_OWN_NUMBER.test(title))
  return { items, isNumbered: items.length > 1 && numbered.length < 2 && numbered.length * 2 <= dividerCount }
}
