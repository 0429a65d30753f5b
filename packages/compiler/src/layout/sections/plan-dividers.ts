/** Decides which headings get a divider: all the chapters below one heading, or none of them. */
import type { Section } from '../../model/section.ts'
import type { SlideContext } from '../slides/create-slide.ts'
import { toPlainText } from '../../model/nodes.ts'
import { resolveSectionConfig } from '../slides/create-slide.ts'

/** A heading, with its own sections and those of its subheadings. */
interface Chapter {
  head: Section
  sections: Section[]
}

/** With fewer chapters that have subsections, most dividers would announce a slide or two. */
const MIN_SHARE_WITH_SUBSECTIONS = 1 / 3

/** In a deck, the author has already decided on each slide. */
export function hasAuthorsDividers({ meta }: SlideContext['article']): boolean {
  return meta.density === 'slides' || meta.bareHeadings === 'kicker'
}

/**
 * Sets `hasDivider` on the first section of each chapter.
 * @param sections all sections of the article
 * @param context the deck's context
 * @param isDivider whether a section would be a divider on its own
 */
export function planDividers(
  sections: Section[],
  context: SlideContext,
  isDivider: (section: Section) => boolean,
): Section[] {
  if (hasAuthorsDividers(context.article)) {
    return sections.map(section =>
      section.blocks.length > 0 && isDivider(section) ? { ...section, hasDivider: true } : section,
    )
  }

  // A heading above only quizzes or exercises is their title.
  const chapters = listChapters(sections).filter(({ head }) => !head.activityIds)
  const decisions = new Map<Section, boolean>()
  for (const siblings of groupSiblings(chapters)) {
    const hasDividers = needsDividers(siblings, isDivider)
    for (const { head } of siblings)
      decisions.set(head, !head.isTocOnly && (hasDividers || isFlatDivider(head, siblings)))
  }

  return sections.map((section, at) =>
    isLeftToAuthor(section, sections[at + 1], context)
      ? section
      : { ...section, hasDivider: decisions.get(section) ?? false },
  )
}

/** Lists the sections from one heading up to the next of its level or above. */
export function listChapters(sections: Section[]): Chapter[] {
  const chapters: Chapter[] = []
  let open: Chapter[] = []

  for (const [at, section] of sections.entries()) {
    const { level, above, isContinued, isActivity } = section
    // The heading is repeated after a quiz or an exercise.
    const isRepeated = sections[at - 1]?.isActivity && open.some(({ head }) => getPath(head) === getPath(section))

    if (level > 0 && !isContinued && !isActivity && !isRepeated) {
      const chapter = { head: section, sections: [] }
      open = [...open.filter(({ head }) => head.level < level && head.above.length < above.length), chapter]
      chapters.push(chapter)
    }
    for (const chapter of open) chapter.sections.push(section)
  }

  return chapters
}

function getPath({ above, title }: Section): string {
  return [...above, toPlainText(title)].join('\n')
}

function groupSiblings(chapters: Chapter[]): Chapter[][] {
  const groups = new Map<string, Chapter[]>()
  for (const chapter of chapters) {
    const key = [chapter.head.level, ...chapter.head.above].join('\n')
    groups.set(key, [...(groups.get(key) ?? []), chapter])
  }
  return [...groups.values()]
}

function hasSubsections({ head, sections }: Chapter): boolean {
  return sections.some(({ level, isActivity }) => level > head.level && !isActivity)
}

/** A single divider among several chapters would only interrupt the talk. */
function needsDividers(siblings: Chapter[], isDivider: (section: Section) => boolean): boolean {
  const parents = siblings.filter(hasSubsections)
  const minimum = Math.max(Math.min(2, siblings.length), siblings.length * MIN_SHARE_WITH_SUBSECTIONS)
  return parents.length >= minimum && parents.some(({ head }) => isDivider(head))
}

/** Where no top-level heading has subsections, an empty one is the only way to divide the talk. */
function isFlatDivider({ blocks, above }: Section, siblings: Chapter[]): boolean {
  return blocks.length === 0 && above.length === 0 && !siblings.some(hasSubsections)
}

/** Whether a directive or the deck config refers to the slide of a heading without text, or turns it off. */
function isLeftToAuthor(section: Section, next: Section | undefined, context: SlideContext): boolean {
  const config = resolveSectionConfig(section, context)
  if (section.blocks.length > 0) return config.slide === false

  const isTargeted = context.article.slideDirectives.some(
    ({ line }) => line >= section.firstLine && line < (next?.firstLine ?? Infinity),
  )
  return Object.keys(config).length > 0 || (section.hasChildren && isTargeted)
}
