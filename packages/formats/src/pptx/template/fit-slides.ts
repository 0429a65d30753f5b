/** Moves slides that were laid out on our own canvas into the layouts of a user's template. */
import type { Box, ImageShape, PptxSlide, Shape, TextParagraph, TextShape } from '../types.ts'
import type { ChosenLayouts } from './choose-layouts.ts'
import type { Transform } from './scale-shape.ts'
import type { ArrangedSlide, Layout, LayoutPlaceholder } from './types.ts'
import { getCenter, inflateBox, intersectBoxes, SLIDE_BOX, uniteBoxes } from '../boxes.ts'
import { assignPlaceholders, getLayoutType, listTexts } from './assign-placeholders.ts'
import { fillPlaceholder, findFittingSize, getText } from './fill-placeholder.ts'
import { scaleShape } from './scale-shape.ts'

/** The width of our slides without their margins. */
const CONTENT_WIDTH = 868
/** A title that needs less than this share of its size doesn't shrink the others. */
const MIN_SHARED_TITLE_SCALE = 0.7
/** The share of a cover's width that its text keeps beside a picture. */
const COVER_TEXT_SHARE = 0.56
/** In px. A statement or a figure is larger, and stays so. */
const MAX_BODY_SIZE = 36
const SEPARATOR = ' · '

interface FitContext {
  layout: Layout
  layouts: ChosenLayouts
  /** The template's slide. */
  page: Box
}

const isDecoration = (shape: Shape) => shape.type === 'vector' && shape.isDecoration

/** A title with a formula stays with the formula's image. */
function findMovableTitle({ shapes }: PptxSlide<Shape>): TextShape | undefined {
  const [title] = listTexts(shapes, 'title')
  const formulas = shapes.filter(shape => shape.type === 'image' && shape.role === 'inline')
  return title && !formulas.some(({ box }) => intersectBoxes(box, title.box)) ? title : undefined
}

/** Our panels and lines may reach the slide's edges. In a template, they end with the content. */
function trimDecoration(shapes: Shape[]): Shape[] {
  const content = shapes.filter(shape => !isDecoration(shape)).map(({ box }) => box)
  const bounds = inflateBox(uniteBoxes(content.length > 0 ? content : [SLIDE_BOX]), 20)
  const inner = inflateBox(SLIDE_BOX, -2)

  return shapes.flatMap(shape => {
    const { width, height } = intersectBoxes(shape.box, inner) ?? SLIDE_BOX
    const reachesEdge = width < shape.box.width - 1 || height < shape.box.height - 1
    const box = isDecoration(shape) && reachesEdge ? intersectBoxes(shape.box, bounds) : shape.box
    return box ? { ...shape, box } : []
  })
}

/** Scales shapes uniformly into an area. Text stays at its top left corner, and a picture is centred. */
function fitShapes(all: Shape[], { box: area, letterWidth = 1 }: LayoutPlaceholder, slide: PptxSlide<Shape>): Shape[] {
  const { backdrop, figureBoxes = [] } = slide
  const shapes = trimDecoration(all)
  if (shapes.length === 0) return []

  const bounds = uniteBoxes([...figureBoxes, ...shapes.map(({ box }) => intersectBoxes(box, SLIDE_BOX) ?? box)])
  const scale = Math.min(area.width / Math.max(bounds.width, CONTENT_WIDTH), area.height / bounds.height)
  const isText = shapes.every(({ type }) => type === 'text' || type === 'table' || type === 'link')
  const place = (start: number, room: number) => (isText ? 0 : room / 2) - start * scale
  const transform: Transform = {
    scale,
    dx: area.x + place(bounds.x, area.width - bounds.width * scale),
    dy: area.y + place(bounds.y, area.height - bounds.height * scale),
    letterWidth,
  }

  const layer: ImageShape[] = backdrop
    ? [{ type: 'image', box: SLIDE_BOX, alt: '', image: { format: 'png', bytes: backdrop } }]
    : []
  return [...layer, ...shapes].map(shape => scaleShape(shape, transform))
}

function isPlainBody(shape: Shape): shape is TextShape {
  const runs = shape.type === 'text' && shape.role === 'body' ? shape.paragraphs.flatMap(({ runs }) => runs) : undefined
  return runs?.every(({ size = 0 }) => size <= MAX_BODY_SIZE) ?? false
}

function fitContent(slide: PptxSlide<Shape>, shapes: Shape[], { layout, layouts }: FitContext): Shape[] {
  const [only] = shapes
  const [body] = layout.bodies
  if (body && shapes.length === 1 && only && isPlainBody(only)) return [fillPlaceholder(only.paragraphs, body)]

  return assignPlaceholders(fitShapes(shapes, layouts.content, slide), layout)
}

function joinTexts(
  texts: TextShape[],
  getSeparator: (text: TextShape, previous: TextShape) => string,
): TextParagraph[] {
  const filled = texts.filter(({ paragraphs }) => paragraphs.some(getText))
  const runs = filled.flatMap((text, index) => [
    ...(index > 0 ? [{ text: getSeparator(text, filled[index - 1]!) }] : []),
    ...text.paragraphs.flatMap(({ runs }) => runs),
  ])
  return runs.length > 0 ? [{ ...filled[0]!.paragraphs[0], runs }] : []
}

/** Puts the list of sections on one line. A divider's own title is one of its rows. */
function joinAgenda({ kind, shapes }: PptxSlide<Shape>): TextParagraph[] {
  const agenda = listTexts(shapes, 'agenda')
  const rows = kind === 'section' && agenda.length > 1 ? [...agenda, ...listTexts(shapes, 'title')] : agenda
  const isNumber = ({ paragraphs }: TextShape) => /^\d+$/.test(paragraphs.map(getText).join(''))
  const inOrder = shapes.filter(shape => shape.type === 'text').filter(text => rows.includes(text))

  return joinTexts(inOrder, (_, previous) => (isNumber(previous) ? '\u00A0' : SEPARATOR))
}

/** Leaves the right of the slide to a picture. */
function narrow(placeholder: LayoutPlaceholder, page: Box): LayoutPlaceholder {
  const { box } = placeholder
  const x = Math.min(box.x, page.width * 0.1)
  return { ...placeholder, box: { ...box, x, width: Math.min(box.width, page.width * COVER_TEXT_SHARE - x) } }
}

/** On a cover or a divider, all text follows the title, in the subtitle's placeholder. */
function fitTitleSlide(slide: PptxSlide<Shape>, shapes: Shape[], { layout, layouts, page }: FitContext): Shape[] {
  const title = findMovableTitle(slide)
  const hasFormulas = shapes.some(shape => shape.type === 'image' && shape.role === 'inline')
  const isFlowing = (shape: Shape) => shape.type === 'text' && !shape.fill && !hasFormulas
  const texts = shapes.filter(shape => shape.type === 'text').filter(text => isFlowing(text) && text.role !== 'agenda')
  const pictures = shapes.filter(shape => !isFlowing(shape) && !isDecoration(shape))
  const paragraphs = [...texts.flatMap(text => text.paragraphs), ...(hasFormulas ? [] : joinAgenda(slide))]

  const { x, y, width, height } = layout.title!.box
  const below = { x, y: y + height + 8, width, height: page.height * 0.9 - y - height }
  const subtitle = layout.bodies[0] ?? { ...layout.title!, type: 'body', box: below, size: page.width / 48 }
  const fill = (text: TextParagraph[], placeholder: LayoutPlaceholder): TextShape => {
    const shape = fillPlaceholder(text, pictures.length > 0 ? narrow(placeholder, page) : placeholder)
    return pictures.length > 0 ? { ...shape, inherits: 'style' } : shape
  }

  const left = page.width * (COVER_TEXT_SHARE + 0.02)
  const box = { x: left, y: page.height * 0.15, width: page.width * 0.96 - left, height: page.height * 0.7 }
  const plain = paragraphs.map(paragraph => ({
    ...paragraph,
    runs: paragraph.runs.map(run => ({ ...run, color: undefined })),
  }))
  const body = plain.length > 0 ? [fill(plain, subtitle)] : []

  return [
    ...fitPictures(pictures, { ...layouts.content, box }),
    ...(title ? [fill(title.paragraphs, layout.title!)] : []),
    ...(layout.bodies[0] ? body : body.map(text => toTextBox(text, subtitle))),
  ]
}

/** Unlike a slide's content, a picture may grow to fill its area. */
function fitPictures(pictures: Shape[], { box: area, letterWidth = 1 }: LayoutPlaceholder): Shape[] {
  if (pictures.length === 0) return []

  const bounds = uniteBoxes(pictures.map(({ box }) => box))
  const scale = Math.min(area.width / bounds.width, area.height / bounds.height, 1)
  const [areaX, areaY] = getCenter(area)
  const [x, y] = getCenter(bounds)
  return pictures.map(shape => scaleShape(shape, { scale, dx: areaX - x * scale, dy: areaY - y * scale, letterWidth }))
}

/** Gives a text the style of a placeholder that the layout lacks. */
function toTextBox(text: TextShape, { size, color }: LayoutPlaceholder): TextShape {
  const paragraphs = text.paragraphs.map(paragraph => ({
    ...paragraph,
    runs: paragraph.runs.map(run => ({ ...run, size: run.size ?? size, color })),
  }))
  return { ...text, paragraphs, placeholder: undefined, inherits: undefined }
}

/** What the layout has no placeholder for goes to the middle of the slide's foot, because logos are in the corners. */
function fitFooter(slide: PptxSlide<Shape>, number: number, { layout, layouts, page }: FitContext): Shape[] {
  const { footer, slideNumber } = layout
  const textRuns = joinTexts(listTexts(slide.shapes, 'footer'), () => SEPARATOR).flatMap(({ runs }) => runs)
  const text = textRuns.map(({ text }) => ({ text }))
  const field = slide.slideNumber ? [{ text: String(number), isSlideNumber: true }] : []

  const shapes: Shape[] = []
  if (footer && text.length > 0) shapes.push(fillPlaceholder([{ runs: text }], footer))
  if (slideNumber && field.length > 0) shapes.push(fillPlaceholder([{ runs: field }], slideNumber, Infinity))

  const size = page.width / 70
  const color = (layout.bodies[0] ?? layouts.content).color ?? layout.schemeColors.tx1
  const rest = [footer ? [] : text, slideNumber ? [] : field].filter(runs => runs.length > 0)
  const runs = rest.flatMap((group, index) => (index > 0 ? [{ text: SEPARATOR }, ...group] : group))
  const box = { x: page.width * 0.2, y: page.height - size * 2, width: page.width * 0.6, height: size * 1.5 }
  const paragraphs = [{ runs: runs.map(run => ({ ...run, size, color })), align: 'center' as const }]

  return runs.length > 0 ? [...shapes, { type: 'text', role: 'footer', box, paragraphs }] : shapes
}

/** Returns the one size of the titles of ordinary slides. */
function findTitleSize(slides: PptxSlide<Shape>[], placeholder: LayoutPlaceholder): number {
  const titles = slides.flatMap(slide => (slide.kind === 'content' && findMovableTitle(slide)) || [])
  const sizes = titles.map(({ paragraphs }) => findFittingSize(paragraphs, placeholder))
  return Math.min(placeholder.size, ...sizes.filter(size => size >= placeholder.size * MIN_SHARED_TITLE_SCALE))
}

export function fitSlides(slides: PptxSlide<Shape>[], layouts: ChosenLayouts, page: Box): ArrangedSlide[] {
  const titleSize = findTitleSize(slides, layouts.obj.title!)

  return slides.map((slide, index) => {
    const layout = layouts[getLayoutType(slide)]
    const context = { layout: { ...layout, font: layouts.content.font }, layouts, page }
    const title = findMovableTitle(slide)
    const isFooter = (shape: Shape) => shape.type === 'text' && shape.role === 'footer'
    const body = slide.shapes.filter(shape => shape !== title && !isFooter(shape))

    const size = title && Math.min(titleSize, findFittingSize(title.paragraphs, layout.title!))
    const shapes =
      slide.kind === 'content'
        ? [
            ...(title ? [fillPlaceholder(title.paragraphs, layout.title!, size)] : []),
            ...fitContent(slide, body, context),
          ]
        : fitTitleSlide(slide, body, context)

    const { notes, openingClick } = slide
    return { layout: context.layout, shapes: [...shapes, ...fitFooter(slide, index + 1, context)], notes, openingClick }
  })
}
