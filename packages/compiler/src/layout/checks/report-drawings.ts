import type { Image, RootContent } from 'mdast'
import type { Reporter } from '../../model/diagnostics.ts'
import type { FoundDrawing } from '../../model/image-lookup.ts'
import type { Slide } from '../../model/slide.ts'
import { isImageBlock, isText } from '../../model/blocks.ts'
import { locateInDrawing } from '../../model/drawing-location.ts'
import { getSlideBlocks } from '../../model/slide.ts'
import { findNodes } from '../../model/tree.ts'
import { countTrackedLines } from '../../text/measure/display-text.ts'
import { body, columns, drawingSpace, MIN_DRAWING_SCALE, title } from '../../text/measure/geometry.ts'
import { measureBlocks } from '../../text/measure/heights.ts'
import { countTitleLines, getAvailableHeight } from '../fit/fit-title.ts'
import { getFullDrawingHeight } from '../layouts/full-drawing.ts'
import { getRole, LAYOUTS } from '../layouts/registry.ts'

/** What the ending's link takes from the body, in px. Only `tall` and `full` drawings need that room. */
const LINK_HEIGHT = 18
const MIN_FONT_SIZE = 14

/** A drawing's title shrinks if that saves its second line. */
function measureSavedTitleHeight(slide: Slide): number {
  const { titleSize } = slide.props
  if (typeof titleSize !== 'number') return 0

  const lines = countTitleLines(slide) - countTrackedLines(slide.title, titleSize, columns.full)
  return Math.max(0, lines) * title.size * title.lineHeight
}

/** Estimates the scale at which a drawing fits beside or between the slide's other content. */
function estimateScale({ data }: Image, slide: Slide): number {
  const { width = 1, height = 1 } = data ?? {}
  if (slide.props.fullDrawing) return getFullDrawingHeight(slide) / height
  if (slide.layout === 'picture-text') return columns.picture / width
  if (slide.layout === 'comparison') return columns.half / width

  const blocks = getSlideBlocks(slide)
  const text = blocks.filter(block => (LAYOUTS[slide.layout].placesImage ? isText(block) : !isImageBlock(block)))
  const link = slide.props.endLink && data?.svgDrawing?.size ? LINK_HEIGHT : 0
  const bodyHeight = getAvailableHeight(slide) + measureSavedTitleHeight(slide) + drawingSpace.extraHeight - link
  const space = bodyHeight - measureBlocks(text, columns.full, body, 'normal')
  return (space / findNodes(blocks, 'image').length - (data?.captionList ? drawingSpace.captionHeight : 0)) / height
}

/** A `tall` or `full` drawing may shrink further if all of its text is large. */
function getMinScale(image: Image | undefined): number {
  const fontSize = image?.data?.svgDrawing?.minFontSize ?? 0
  return Math.min(MIN_DRAWING_SCALE, MIN_FONT_SIZE / fontSize)
}

function reportShrunkDrawings(slide: Slide, report: Reporter): void {
  for (const image of findNodes(getSlideBlocks(slide), 'image')) {
    if (!image.data?.svgDrawing?.labels.length || estimateScale(image, slide) >= getMinScale(image)) continue

    const fix = slide.props.revealsAnswer
      ? `Beside a quiz, redraw it in viewBox="0 0 ${drawingSpace.widthBesideCode} 330"`
      : 'Keep only a title and one line'
    const message = `the slide's other content makes this drawing's text too small. ${fix}`
    report.warn(slide.source.first, message, 'drawing')
  }
}

function reportUnusedSize(slide: Slide, report: Reporter): void {
  const sizes = listSlideDrawings([slide]).flatMap(({ size }) => size ?? [])

  if (getRole(slide) === 'cover' && sizes.length > 0) {
    const message = `the cover has no room for a ${sizes[0]} drawing, so it may shrink. Remove the class, and use viewBox="0 0 420 400"`
    report.notify(slide.source.first, message, 'drawing')
  } else if (sizes.includes('full') && !slide.props.fullDrawing) {
    const message = "this full drawing can't fill a slide that has other content. Give it a heading of its own"
    report.notify(slide.source.first, message, 'drawing')
  }
}

/** A drawing that is only a little too wide is still legible, so it gets a notice. */
function reportWideDrawing(slide: Slide, report: Reporter): void {
  const [image] = findNodes(slide.body, 'image')
  const width = image?.data?.width ?? 0
  const available = drawingSpace.widthBesideCode
  if (width <= available) return

  const height = image?.data?.svgDrawing?.size === 'tall' ? 390 : 330
  const message = `this drawing is ${width} wide, but only ${available} fits beside code, so it shrinks. Redraw it in viewBox="0 0 ${available} ${height}"`
  const level = available / width < getMinScale(image) ? 'warn' : 'notify'
  report[level](slide.source.first, message, 'drawing')
}

/** A shared part's problem is reported once, with the first drawing that has it. */
function reportProblems(drawings: FoundDrawing[], report: Reporter): void {
  const reported = new Set<string>()

  for (const drawing of drawings) {
    for (const problem of drawing.problems) {
      const { code = 'drawing', message, isNotice } = problem
      const { file, line } = locateInDrawing(drawing, problem)
      const key = `${file}:${line}: ${message}`
      if (reported.has(key)) continue

      reported.add(key)
      const user = problem.file ? ` (used by ${drawing.file}:${(drawing.lineOffset ?? 0) + 1})` : ''
      const diagnostics = isNotice ? report.notices : report.warnings
      diagnostics.push({ code, file, line, message: message + user })
    }
  }
}

export function listSlideDrawings(slides: Slide[]): FoundDrawing[] {
  return findNodes(slides.flatMap(getSlideBlocks), 'image').flatMap(({ data }) => data?.svgDrawing ?? [])
}

/** Reports the problems of the drawings that some output shows, once for each. */
export function reportDrawings(slides: Slide[], publicBlocks: RootContent[], report: Reporter): void {
  const images = findNodes([...slides.flatMap(getSlideBlocks), ...publicBlocks], 'image')
  const drawings = images.flatMap(({ data }) => data?.svgDrawing ?? [])

  reportProblems(drawings, report)
  for (const slide of slides) {
    reportUnusedSize(slide, report)
    if (slide.props.drawingWidth) reportWideDrawing(slide, report)
    if (getRole(slide) !== 'cover') reportShrunkDrawings(slide, report)
  }
}
