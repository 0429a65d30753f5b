import type { Image, RootContent } from 'mdast'
import type { Reporter } from '../../model/diagnostics.ts'
import type { FoundDrawing } from '../../model/image-lookup.ts'
import type { Slide } from '../../model/slide.ts'
import { isImageBlock } from '../../model/blocks.ts'
import { getSlideBlocks } from '../../model/slide.ts'
import { findNodes } from '../../model/tree.ts'
import { body, columns, MIN_DRAWING_SCALE } from '../../text/measure/geometry.ts'
import { measureBlocks } from '../../text/measure/heights.ts'
import { getAvailableHeight } from '../fit/fit-title.ts'
import { getRole } from '../layouts/registry.ts'

/** The picture layout gives a drawing this much of its margins, in px. */
const EXTRA_HEIGHT = 22
const CAPTION_HEIGHT = 40

/** Estimates the scale at which a drawing fits beside or between the slide's other content. */
function estimateScale({ data }: Image, slide: Slide): number {
  const { width = 1, height = 1 } = data ?? {}
  if (slide.layout === 'picture-text') return columns.picture / width
  if (slide.layout === 'comparison') return columns.half / width

  const blocks = getSlideBlocks(slide)
  const text = blocks.filter(block => !isImageBlock(block))
  const space = getAvailableHeight(slide) + EXTRA_HEIGHT - measureBlocks(text, columns.full, body, 'normal')
  return (space / findNodes(blocks, 'image').length - (data?.captionList ? CAPTION_HEIGHT : 0)) / height
}

function reportShrunkDrawings(slide: Slide, report: Reporter): void {
  for (const image of findNodes(getSlideBlocks(slide), 'image')) {
    if (!image.data?.svgDrawing?.labels.length || estimateScale(image, slide) >= MIN_DRAWING_SCALE) continue

    const message = "the slide's other content makes this drawing's text too small. Keep only a title and one line"
    report.warn(image.position?.start.line ?? slide.source.first, message, 'drawing')
  }
}

function reportProblems({ file, lineOffset = 0, problems }: FoundDrawing, report: Reporter): void {
  for (const { line, message, isNotice } of problems) {
    const diagnostics = isNotice ? report.notices : report.warnings
    diagnostics.push({ code: 'drawing', file, line: line + lineOffset, message })
  }
}

export function listSlideDrawings(slides: Slide[]): FoundDrawing[] {
  return findNodes(slides.flatMap(getSlideBlocks), 'image').flatMap(({ data }) => data?.svgDrawing ?? [])
}

/** Reports the problems of the drawings that some output shows, once for each. */
export function reportDrawings(slides: Slide[], publicBlocks: RootContent[], report: Reporter): void {
  const images = findNodes([...slides.flatMap(getSlideBlocks), ...publicBlocks], 'image')
  const drawings = images.flatMap(({ data }) => data?.svgDrawing ?? [])
  const byLocation = new Map(drawings.map(drawing => [`${drawing.file}:${drawing.lineOffset}`, drawing]))

  for (const drawing of byLocation.values()) reportProblems(drawing, report)
  for (const slide of slides) {
    if (getRole(slide) !== 'cover') reportShrunkDrawings(slide, report)
  }
}
