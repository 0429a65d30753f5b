/** Moves a cover or a divider into a template's layout. Its text follows the title, in the subtitle's placeholder. */
import type { Box, PptxSlide, Shape, TextParagraph, TextShape } from '../types.ts'
import type { Layout, LayoutPlaceholder } from './types.ts'
import { listTexts } from './assign-placeholders.ts'
import { fillPlaceholder, getText, joinTexts, SEPARATOR } from './fill-placeholder.ts'
import { fitIntoArea } from './scale-shape.ts'

/** The share of the slide's width that the text keeps beside a picture. */
const TEXT_SHARE = 0.56

/** Puts the list of sections on one line. A divider's own title is one of its rows. */
function joinAgenda({ kind, shapes }: PptxSlide<Shape>): TextParagraph[] {
  const agenda = listTexts(shapes, 'agenda')
  const rows = kind === 'section' && agenda.length > 1 ? [...agenda, ...listTexts(shapes, 'title')] : agenda
  const isNumber = ({ paragraphs }: TextShape) => /^\d+$/.test(paragraphs.map(getText).join(''))
  const inOrder = shapes.filter(shape => shape.type === 'text').filter(text => rows.includes(text))

  return joinTexts(inOrder, previous => (isNumber(previous) ? '\u00A0' : SEPARATOR))
}

/** Leaves the right of the slide to a picture. */
function narrow(placeholder: LayoutPlaceholder, page: Box): LayoutPlaceholder {
  const { box } = placeholder
  const x = Math.min(box.x, page.width * 0.1)
  return { ...placeholder, box: { ...box, x, width: Math.min(box.width, page.width * TEXT_SHARE - x) } }
}

/** Returns the area below the title, for a layout that has no placeholder there. */
function createSubtitleArea(title: LayoutPlaceholder, page: Box): LayoutPlaceholder {
  const y = title.box.y + title.box.height + 8
  const box = { ...title.box, y, height: Math.max(page.height * 0.9 - y, 1) }
  return { ...title, type: 'body', box, size: page.width / 48, needsOwnStyle: true }
}

/** The background may be anything, so only the placeholder's colour is known to be readable. */
function removeColors(paragraph: TextParagraph): TextParagraph {
  return { ...paragraph, runs: paragraph.runs.map(run => ({ ...run, color: undefined })) }
}

/** `shapes` are the slide's, without the title and the footer. */
export function fitTitleSlide(
  slide: PptxSlide<Shape>,
  title: TextShape | undefined,
  shapes: Shape[],
  layout: Layout,
  page: Box,
): Shape[] {
  const hasFormulas = shapes.some(shape => shape.type === 'image' && shape.role === 'inline')
  const isFlowing = (shape: Shape): shape is TextShape => shape.type === 'text' && !shape.fill && !hasFormulas
  const texts = shapes.filter(isFlowing).filter(({ role }) => role !== 'agenda')
  const paragraphs = [...texts.flatMap(text => text.paragraphs), ...(hasFormulas ? [] : joinAgenda(slide))]
  const pictures = shapes.filter(shape => !isFlowing(shape) && !(shape.type === 'vector' && shape.isDecoration))

  function fill(text: TextParagraph[] = [], placeholder: LayoutPlaceholder): TextShape[] {
    if (text.length === 0) return []
    if (pictures.length === 0) return [fillPlaceholder(text, placeholder)]
    return [{ ...fillPlaceholder(text, narrow(placeholder, page)), inherits: 'style' }]
  }

  const left = page.width * (TEXT_SHARE + 0.02)
  const box = { x: left, y: page.height * 0.15, width: page.width * 0.96 - left, height: page.height * 0.7 }
  const [subtitle] = layout.bodies
  const body = fill(paragraphs.map(removeColors), subtitle ?? createSubtitleArea(layout.title!, page))

  return [
    ...fitIntoArea(pictures, { ...layout.title!, box }, { maxScale: 1, isCentered: true }),
    ...fill(title?.paragraphs, layout.title!),
    ...body.map(text => (subtitle ? text : { ...text, placeholder: undefined, inherits: undefined })),
  ]
}
