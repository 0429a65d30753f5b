import type { PhrasingContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import type { FitContext } from './context.ts'
import { createText, toPlainText } from '../../model/nodes.ts'
import { createParagraph } from '../../model/slide.ts'
import { countDisplayLines } from '../../text/measure/display-text.ts'
import { columns, getBodyHeight, title } from '../../text/measure/geometry.ts'
import { measureInlineHeight } from '../../text/measure/heights.ts'
import { truncateInline } from '../../text/prose/truncate-inline.ts'
import { LAYOUTS } from '../layouts/registry.ts'

/** Reserves space for a part counter. */
const PART_SUFFIX = createText(' (10/12)')

/** Appends a counter or a label, in place of a final colon. */
export function appendToTitle(content: PhrasingContent[], suffix: string): PhrasingContent[] {
  const last = content.at(-1)
  const head =
    last?.type === 'text' ? content.with(-1, { ...last, value: last.value.replace(/\s?[:：]$/, '') }) : content
  return [...head, createText(suffix)]
}

/** Truncates a title that has too many lines, and puts the full title first in the notes. */
export function fitTitle(slide: Slide, { report }: FitContext): Slide {
  const { maxLines } = LAYOUTS[slide.layout].title ?? title
  if (countTitleLines(slide) <= maxLines) return slide
  let cap = toPlainText(slide.title).length
  let short = slide.title
  while (cap > 8 && countTitleLines({ ...slide, title: short }) > maxLines) {
    cap = Math.floor(cap * 0.93)
    short = truncateInline(slide.title, cap)
  }
  report.warn(slide.source.first, 'title cut to fit its slide; the full text is in presenter mode', 'text-shortened')
  return { ...slide, title: short, notes: [{ ...createParagraph(slide.title), data: { order: -1 } }, ...slide.notes] }
}

/** Returns the title with room for its part number. */
export function getMeasuredTitle({ title, isPart, props }: Slide): PhrasingContent[] {
  return isPart && !props.part ? [...title, PART_SUFFIX] : title
}

/** Counts the lines of a slide's title, including its part counter. */
export function countTitleLines(slide: Slide): number {
  const { size, width } = LAYOUTS[slide.layout].title ?? { size: title.size, width: getTitleWidth(slide) }
  return countDisplayLines(getMeasuredTitle(slide), size, width)
}

/** Slides about an actor have a minimap in the corner. */
function getTitleWidth(slide: Slide): number {
  return slide.config.actor ? columns.titleWithMap - 44 : columns.full
}

/** Returns the body height in px below the title. A formula makes the title taller. */
export function getAvailableHeight(slide: Slide): number {
  const lines = countTitleLines(slide)
  return (
    getBodyHeight(lines) -
    (slide.reservedHeight ?? 0) -
    (slide.footnoteHeight ?? 0) -
    measureInlineHeight(slide.title, Infinity, title.size, title.lineHeight) +
    title.size * title.lineHeight
  )
}
