import type { Section } from '../../model/section.ts'
import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import { isAuthorNote, isScript } from '../../model/scripts.ts'

/** Options that don't need the heading's own slide. Every slide that is added to the talk has the last two. */
const TIMING_OPTIONS = ['minutes', 'clock', 'isOwn']

/** A custom slide can't take over another slide's options and answers, or an outline's citations. */
function hasAdditions(slide: Slide, { options }: TransformContext): boolean {
  const { config, directives = [], notes, mergedIds, isVerbatim = false } = slide
  const hasOtherNotes = notes.some(block => !options.addSlideNote || !(isScript(block) || isAuthorNote(block)))
  const hasOptions = Object.keys(config).some(key => !TIMING_OPTIONS.includes(key))
  return isVerbatim || hasOptions || directives.length > 0 || hasOtherNotes || mergedIds !== undefined
}

/** Returns the section of a custom slide, if it has a heading and no other content. */
function findBareSection({ source }: Slide, { structure: { sections } }: TransformContext): Section | undefined {
  const section = sections.findLast(({ firstLine }) => firstLine <= source.first)
  const parts = sections.filter(({ id }) => id === section?.id)
  const isBare = parts.every(({ level, blocks, hasChildren }) => level > 0 && blocks.length === 0 && !hasChildren)
  return isBare ? section : undefined
}

/** The reading view and the agenda find a section's slide by the heading's names. Its other URL becomes a redirect. */
function replaceHeading(heading: Slide, custom: Slide, section: Section): Slide {
  return {
    ...custom,
    id: heading.id,
    alias: heading.alias,
    mergedIds: [custom.id],
    droppedAliases: [...(heading.droppedAliases ?? []), custom.alias],
    headingId: section.id,
    title: section.title,
    config: heading.config,
    notes: heading.notes,
  }
}

/** Replaces the slide of a heading that has only custom slides with the first of them. Aliases must be final. */
export function replaceBareHeadings(slides: Slide[], context: TransformContext): Slide[] {
  const result: Slide[] = []

  for (const slide of slides) {
    const section = slide.file === undefined ? undefined : findBareSection(slide, context)
    if (!section) {
      result.push(slide)
      continue
    }

    const custom = { ...slide, section: section.above }
    const previous = result.at(-1)
    const followsHeading =
      previous?.id === section.id && previous.file === undefined && !hasAdditions(previous, context)
    result.push(followsHeading ? replaceHeading(result.pop()!, custom, section) : custom)
  }

  return result
}
