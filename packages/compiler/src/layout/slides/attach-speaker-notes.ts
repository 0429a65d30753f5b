import type { RootContent } from 'mdast'
import type { PositionedDirective } from '../../model/directive.ts'
import type { Section } from '../../model/section.ts'
import type { Slide } from '../../model/slide.ts'
import { formatLabel } from '../../model/generated-labels.ts'
import { createText, withData } from '../../model/nodes.ts'
import { toNoteBlock } from '../sections/normalize-blocks.ts'

function prefixAnswer(block: RootContent, language: string): RootContent {
  const prefix = createText(formatLabel('answer-prefix', language))
  return block.data?.answer && !block.data.goesOn && block.type === 'paragraph'
    ? { ...block, children: [prefix, ...block.children] }
    : block
}

/** Attaches each question and note to the slide that covers its source line. */
export function attachSpeakerNotes(slides: Slide[], annotations: PositionedDirective[], language: string): Slide[] {
  const targets = annotations.map(({ line }) =>
    Math.max(
      0,
      slides.findLastIndex(({ source }) => source.first <= line),
    ),
  )
  return slides.map((slide, i) =>
    annotations.filter((_, at) => targets[at] === i).reduce(createNoteAppender(language), slide),
  )
}

function createNoteAppender(language: string) {
  return (slide: Slide, { question, notes = [] }: PositionedDirective): Slide => ({
    ...slide,
    config: question === undefined ? slide.config : { ...slide.config, ask: { [language]: question } },
    notes: [
      ...slide.notes,
      ...notes
        .map(block => prefixAnswer(toNoteBlock(block), language))
        .map(block => withData(block, { order: Infinity })),
    ],
  })
}

/** Builds each section's slides. If a section produces none, its text and notes go to the next slide, or the last. */
export function buildSlidesWithNotes(
  sections: Section[],
  language: string,
  buildSlides: (section: Section) => Slide[],
): Slide[] {
  let pending: PositionedDirective[] = []
  const all = sections.flatMap(section => {
    const slides = buildSlides(section)
    const { blocks, firstLine } = section
    const text =
      slides.length === 0 && blocks.length > 0 ? [{ config: {}, notes: blocks, line: firstLine, offset: 0 }] : []
    const annotations = [...pending, ...text, ...section.annotations]
    pending = slides.length === 0 ? annotations : []
    return slides.length === 0 ? [] : attachSpeakerNotes(slides, annotations, language)
  })
  return attachSpeakerNotes(
    all,
    pending.filter(({ question }) => question === undefined),
    language,
  )
}
