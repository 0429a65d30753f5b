/** The URLs of a site's views, relative to its root. */
import type { Progress } from './progress.ts'
import type { Section, TableOfContents, Unit } from './table-of-contents.ts'

export const TABS = ['read', 'slides', 'exercises', 'pdf'] as const

/** A view that a unit lacks has no link. */
export type Links = Partial<Record<(typeof TABS)[number], string>>

/** A place in the table of contents. Without a section, it is the unit's start. */
export interface Position {
  unit: Unit
  section?: Section
}

export function getExerciseLink({ playground }: TableOfContents, id: string): string {
  return `${playground}#task/${encodeURIComponent(id)}`
}

/** The site's root if it has no playground. */
export function getPlaygroundFolder({ playground = '' }: TableOfContents): string {
  return playground.replace(/[^/]*$/, '')
}

export function getReadingLink(folder: string, id?: string): string {
  return `${folder}read/${id ? `#${encodeURIComponent(id)}` : ''}`
}

export function getSlideLink(folder: string, route?: string, click?: number): string {
  const query = click ? `?clicks=${click}` : ''
  return (folder || './') + (route ? `#/${encodeURIComponent(route)}${query}` : '')
}

/** A section without a slide leads to the next one that has a slide, or else to the previous one. */
export function findSlide(sections: readonly Section[], index: number): string | undefined {
  return (sections.slice(index).find(({ slide }) => slide) ?? sections.findLast(({ slide }) => slide))?.slide
}

/** The exercises' link leads to the unit's first unsolved one, or else to the list. */
export function getLinks(contents: TableOfContents, { unit, section }: Position, progress?: Progress): Links {
  const { folder, sections, exercises, pdfPage } = unit
  const isLessonStart = contents.isCourse || unit === contents.units[0]
  const target = section ?? (isLessonStart ? undefined : sections[0])
  const slide = target && findSlide(sections, sections.indexOf(target))
  const unsolved = exercises.find(({ id }) => !progress?.exercises[id]?.solved)
  return {
    read: sections.length > 0 ? getReadingLink(folder, target?.id) : undefined,
    slides: getSlideLink(folder, slide),
    exercises:
      contents.playground && (unsolved ? getExerciseLink(contents, unsolved.id) : `${contents.playground}#tasks`),
    pdf: pdfPage > 0 ? `${folder}slides.pdf${isLessonStart ? '' : `#page=${pdfPage}`}` : undefined,
  }
}

export function findSection({ units }: TableOfContents, lesson: string, id?: string): Position | undefined {
  for (const unit of units.filter(unit => unit.lesson === lesson)) {
    const section = unit.sections.find(section => section.id === id)
    if (section) return { unit, section }
  }
  return undefined
}

/** Finds the section that offers an exercise. */
export function findExercise(contents: TableOfContents, id: string): Position | undefined {
  for (const unit of contents.units) {
    const exercise = unit.exercises.find(exercise => exercise.id === id)
    if (exercise) return { unit, section: unit.sections.find(section => section.id === exercise.section) }
  }
  return undefined
}

/** Translated headings may have other IDs, so a position is matched by its index where the structures agree. */
export function translatePosition({ unit, section }: Position, from: TableOfContents, to: TableOfContents): Position {
  const sameId = findSection(to, unit.lesson, section?.id)
  if (sameId) return sameId
  const other = (from.units.length === to.units.length ? to.units[from.units.indexOf(unit)] : undefined) ?? to.units[0]!
  const isParallel = section && other.sections.length === unit.sections.length
  return { unit: other, section: isParallel ? other.sections[unit.sections.indexOf(section)] : undefined }
}

/** Adds the progress that was made in another language, whose sections may have other IDs. */
export function translateProgress(progress: Progress, from: TableOfContents, to: TableOfContents): void {
  function translateId(lesson: string, id: string): string | undefined {
    const position = findSection(from, lesson, id)
    return position && translatePosition(position, from, to).section?.id
  }
  const { seen, last } = progress
  for (const [lesson, ids] of Object.entries(seen))
    seen[lesson] = [...new Set([...ids, ...ids.flatMap(id => translateId(lesson, id) ?? [])])]
  if (last) last.section = translateId(last.lesson, last.section) ?? last.section
}

/** Such as "4. Control plane components". */
export function formatUnitTitle({ number, title }: Unit): string {
  return number ? `${number}. ${title}` : title
}
