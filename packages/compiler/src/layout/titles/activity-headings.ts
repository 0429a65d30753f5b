/** A heading with only quizzes or exercises below it names their slides. It doesn't start a part of the talk. */
import type { Paragraph } from 'mdast'
import type { Section } from '../../model/section.ts'
import type { Slide } from '../../model/slide.ts'
import type { SlideContext } from '../slides/create-slide.ts'
import { toPlainText } from '../../model/nodes.ts'
import { arrangeSlide } from '../fit/arrange-slide.ts'

/** Sets `activityIds`, unless the author gave the heading's own slide a directive. */
export function markActivityHeadings(sections: Section[], { article }: SlideContext): Section[] {
  return sections.map((section, at) => {
    if (!section.hasChildren || !sections[at + 1]?.isActivity || Object.keys(section.config).length > 0) return section
    const end = sections.findIndex(({ level }, other) => other > at && level <= section.level)
    const children = sections.slice(at + 1, end < 0 ? undefined : end)
    const isTargeted = article.slideDirectives.some(
      ({ line }) => line >= section.firstLine && line <= sections[at + 1]!.firstLine,
    )
    return isTargeted || !children.every(({ isActivity }) => isActivity)
      ? section
      : { ...section, activityIds: children.map(({ id }) => id) }
  })
}

/** Returns undefined if a quiz's question doesn't fit above its choices. */
function retitle(slide: Slide, heading: Section, language: string): Slide | undefined {
  const titled = { ...slide, title: heading.title, section: heading.above }
  const { task } = slide.config
  if (typeof task === 'object') {
    const hasOwnTitle = task.title && task.title !== toPlainText(heading.title)
    return hasOwnTitle ? { ...titled, config: { ...slide.config, kicker: { [language]: task.title } } } : titled
  }
  const question: Paragraph = { type: 'paragraph', children: slide.title, data: { order: -1, isPrompt: true } }
  const asking = { ...titled, body: [question, ...slide.body], props: { ...slide.props, prompt: true } }
  return slide.layout === 'question' && arrangeSlide(asking, language) ? asking : undefined
}

/** Makes a heading without a slide the title of its quiz or exercise. Several keep their titles, below the heading. */
export function applyActivityTitles(slides: Slide[], sections: Section[], language: string): Slide[] {
  const ids = new Set(slides.map(({ id }) => id))
  const headings = new Map(
    sections.flatMap(section =>
      ids.has(section.id) ? [] : (section.activityIds ?? []).map(id => [id, section] as const),
    ),
  )
  return slides.map(slide => {
    const heading = headings.get(slide.id)
    if (!heading) return slide
    const titled = heading.activityIds?.length === 1 ? retitle(slide, heading, language) : undefined
    return titled ?? { ...slide, props: { ...slide.props, kicker: true } }
  })
}
