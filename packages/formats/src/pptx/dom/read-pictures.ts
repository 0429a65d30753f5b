/** Replaces the images of our own pictures, and the backdrop, with what they paint. */
import type { Picture, PicturePart, Shape } from '../types.ts'
import type { PaintedPart } from './picture/types.ts'
import type { SlideContext } from './read-blocks.ts'
import type { ImageRegion } from './read-region.ts'
import { inflateBox, intersectBoxes } from '../boxes.ts'
import { drawEffects } from './picture/draw-effects.ts'
import { findHiddenParts } from './picture/find-hidden-parts.ts'
import { readPaintedParts } from './picture/read-painted-parts.ts'
import { toPictureParts } from './picture/to-picture-parts.ts'
import { UnsupportedPaintError } from './picture/types.ts'
import { markExported, REGION_MARGIN } from './read-region.ts'

/** An author's own HTML and SVG may hide something in ways that we don't know. */
const OUR_PICTURES =
  '.svg-drawing, .diagram, .foreign-diagram, figure.scene, .scene-box, .step-picture, .terminal-session, .marked-file, ' +
  '.practice-task, .strand, .cluster-map, .cheat-sheet, .verdict'
/** These lie on top of other content. */
const LABELS = '.slide-map, .qr-code, .item-number, .slide-kicker, .slide-credit, .day-bar, .full-drawing > .slide-foot'
/** PowerPoint gets slow with more. */
const MAX_SHAPES = 2_000

/** An element that is neither text, code nor a table. */
export interface Figure {
  type: 'figure'
  element: Element
  region: ImageRegion
}

export interface SlidePictures {
  /** From back to front. */
  shapes: (Picture | ImageRegion)[]
  /** The layout's decoration has to be rasterized. */
  needsBackdrop: boolean
  /** What keeps each of our pictures from becoming shapes, such as "a gradient". */
  obstacles: string[]
  /** Clicks up to this one can't be animated. */
  coveringClick: number
}

export function isOurPicture(element: Element): boolean {
  return element.matches(OUR_PICTURES)
}

/** Returns the parts, or what keeps them from becoming shapes. */
async function tryReadParts(element: Element, { slide, readClick }: SlideContext): Promise<PaintedPart[] | string> {
  try {
    const parts = readPaintedParts(element, slide, readClick)
    const count = parts.filter(({ type }) => type !== 'glyph').length
    return count > MAX_SHAPES ? `more than ${MAX_SHAPES} shapes` : await drawEffects(parts)
  } catch (error) {
    if (error instanceof UnsupportedPaintError) return error.message
    throw error
  }
}

async function readFigure({ element, region }: Figure, figures: Figure[], context: SlideContext) {
  if (element.matches(LABELS)) return tryReadParts(element, context)
  if (!isOurPicture(element)) return undefined

  const core = inflateBox(region.box, -2 * REGION_MARGIN - 2)
  const others = figures.filter(other => !other.element.matches(`${OUR_PICTURES}, ${LABELS}`) && !other.region.role)
  const isOverlapped = others.some(other => intersectBoxes(core, other.region.box))
  return isOverlapped ? 'another element on it' : tryReadParts(element, context)
}

/** Reads what remains of a slide without its marked content. Text there comes from an author's own layer. */
async function readDecoration(context: SlideContext): Promise<PaintedPart[] | undefined> {
  const parts = await tryReadParts(context.slide, context)
  const isAuthorText = (part: PaintedPart) => part.type === 'glyph' && !part.owner.closest('.podium')
  return typeof parts === 'string' || parts.some(isAuthorText) ? undefined : parts
}

function listLabels(parts: PicturePart[]): string[] {
  return parts.flatMap(part => (part.type === 'line' ? part.runs.map(({ text }) => text).join('') : []))
}

/** Whether an alternative text only lists a picture's labels, as it does if the author wrote none. */
function isLabelList(alt: string, element: Element): boolean {
  const labels = Array.from(element.querySelectorAll('text, foreignObject'), ({ textContent }) => textContent).join('')
  return (alt.match(/[\p{L}\p{N}]+/gu) ?? []).every(word => labels.includes(word))
}

/** Call it after the slide's text is marked as exported. */
export async function readPictures(
  figures: Figure[],
  background: string,
  context: SlideContext,
): Promise<SlidePictures> {
  const results = await Promise.all(
    figures.map(async figure => ({ ...figure, parts: await readFigure(figure, figures, context) })),
  )
  const images = results.filter(({ parts }) => !Array.isArray(parts))
  const pictures = results.flatMap(({ parts, ...figure }) => (Array.isArray(parts) ? { figure, parts } : []))
  for (const { element, parts } of results) markExported(element, Array.isArray(parts) ? 'text' : 'image')

  const decoration = await readDecoration(context)
  const painted = [decoration ?? [], ...pictures.map(({ parts }) => parts)].flat()
  const { hidden, coveringClick } = findHiddenParts(painted, background)
  const toPicture = (parts: PaintedPart[], figure?: Figure): Picture => {
    const visible = toPictureParts(parts.filter(part => !hidden.has(part)))
    const hasHiddenText = parts.some(part => part.type === 'glyph' && hidden.has(part))
    const listsHiddenText = hasHiddenText && figure && isLabelList(figure.region.alt, figure.element)
    const alt = listsHiddenText ? listLabels(visible).join(', ') : figure?.region.alt
    return { type: 'picture', alt, parts: visible }
  }

  return {
    shapes: [
      toPicture(decoration ?? []),
      ...images.map(({ region }) => region),
      ...pictures.map(({ parts, figure }) => toPicture(parts, figure)),
    ],
    needsBackdrop: !decoration,
    obstacles: images.flatMap(({ parts }) => (typeof parts === 'string' ? parts : [])),
    coveringClick,
  }
}

/** Shows from the start whatever enters up to a click. */
export function removeClicks(shapes: (Shape | Picture | ImageRegion)[], lastClick: number): void {
  const targets = shapes.flatMap<{ click?: number }>(shape => {
    if (shape.type === 'picture') return shape.parts
    return shape.type === 'text' ? shape.paragraphs : shape
  })
  for (const target of targets) if (target.click && target.click <= lastClick) target.click = undefined
}
