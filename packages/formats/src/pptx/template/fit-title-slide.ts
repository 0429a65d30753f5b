/** Moves a cover or a divider into a template's layout. Its text follows the title, in the other placeholders. */
import type { Box, PptxSlide, Shape, TextParagraph, TextShape } from '../types.ts'
import type { TitledLayout } from './choose-layouts.ts'
import type { LayoutPlaceholder } from './types.ts'
import { containsBox } from '../boxes.ts'
import { listTexts } from './assign-placeholders.ts'
import { avoidArtwork, ensureReadable, findBackdrop, findReadableColor } from './avoid-artwork.ts'
import { fillPlaceholder, getText, joinTexts, SEPARATOR } from './fill-placeholder.ts'
import { fillSubtitles } from './fill-subtitles.ts'
import { fitIntoArea } from './scale-shape.ts'

/** The share of the slide's width that the text keeps beside a picture. */
const TEXT_SHARE = 0.56
/** In px. A placeholder with smaller text holds a logo or a line, so that it lies above a photo. */
const MIN_TEXT_SIZE = 6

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
  const x = box.x < page.width * 0.25 ? box.x : page.width * 0.1
  const width = Math.min(box.width, page.width * TEXT_SHARE - x)
  return { ...placeholder, box: { ...box, x, width }, hasOwnFrame: true }
}

/** Returns the area below the title, for a layout that has no placeholder there. */
function createSubtitleArea(layout: TitledLayout, page: Box): LayoutPlaceholder {
  const { title } = layout
  const y = title.box.y + title.box.height + 8
  const box = { ...title.box, y, height: Math.max(page.height * 0.9 - y, 1) }
  const color = findReadableColor(title.color, findBackdrop(layout, { ...box, height: page.height / 10 }), 3)
  return { type: 'body', index: 1, box, size: page.width / 48, color, needsOwnStyle: true }
}

function convertToTextBox(text: TextShape, { isCentered }: LayoutPlaceholder): TextShape {
  const paragraphs = text.paragraphs.map(paragraph => ({
    ...paragraph,
    align: isCentered ? 'center' : paragraph.align,
  }))
  return { ...text, paragraphs, placeholder: undefined, inherits: undefined }
}

/** The subtitle comes first, and the others from top to bottom. LibreOffice may save one that covers the title. */
function listTextPlaceholders({ title, bodies }: TitledLayout): LayoutPlaceholder[] {
  return bodies
    .filter(body => body.size >= MIN_TEXT_SIZE && !containsBox(body.box, title.box))
    .toSorted((a, b) => Number(b.type === 'subTitle') - Number(a.type === 'subTitle') || a.box.y - b.box.y)
}

/** `shapes` are the slide's, without the title and the footer. */
export function fitTitleSlide(
  slide: PptxSlide<Shape>,
  title: TextShape | undefined,
  shapes: Shape[],
  layout: TitledLayout,
  page: Box,
): Shape[] {
  const hasFormulas = shapes.some(shape => shape.type === 'image' && shape.role === 'inline')
  const isFlowing = (shape: Shape): shape is TextShape => shape.type === 'text' && !shape.fill && !hasFormulas
  const texts = shapes.filter(isFlowing).filter(({ role }) => role !== 'agenda')
  const agenda = hasFormulas ? [] : joinAgenda(slide)
  const pictures = shapes.filter(shape => !isFlowing(shape) && !(shape.type === 'vector' && shape.isDecoration))

  const makeRoom = (placeholder: LayoutPlaceholder) => (pictures.length > 0 ? narrow(placeholder, page) : placeholder)
  const placeholders = listTextPlaceholders(layout).map(placeholder => ensureReadable(placeholder, layout))
  const areas = placeholders.length > 0 ? placeholders : [createSubtitleArea(layout, page)]
  const subtitles = fillSubtitles(texts, agenda, areas.map(makeRoom))

  const left = page.width * (TEXT_SHARE + 0.02)
  const right = { x: left, y: page.height * 0.15, width: page.width * 0.96 - left, height: page.height * 0.7 }

  return [
    ...fitIntoArea(pictures, { ...layout.title, box: avoidArtwork(layout, right) }, { maxScale: 1, isCentered: true }),
    ...(title ? [fillPlaceholder(title.paragraphs, makeRoom(layout.title))] : []),
    ...subtitles.map(text => (placeholders.length > 0 ? text : convertToTextBox(text, layout.title))),
  ]
}
