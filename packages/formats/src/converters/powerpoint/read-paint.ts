/** Finds the colour that a fill, a picture or a shape has at a point of the slide. */
import type { Element } from '@xmldom/xmldom'
import type { Point } from '#base/geometry'
import type { Box } from '../../pptx/types.ts'
import type { SlideServices, SourceShape, SourceSlide, XmlPart } from './types.ts'
import { inflateBox } from '../../pptx/boxes.ts'
import { findFill } from '../../pptx/template/read-artwork.ts'
import { WHITE } from '../colours.ts'
import { readFillColor } from '../office/read-colors.ts'
import { findChild, findDescendants, getChildren, getName } from '../office/xml.ts'
import { isRotated, readCrop } from '../word/images.ts'
import { getImagePath } from './read-presentation.ts'
import { EMU_PER_POINT, findInherited, readFlag } from './read-shapes.ts'

export interface Paint {
  /** `RRGGBB`, or undefined if it is unknown. */
  color?: string
  opacity: number
  /** False for a guess, such as the mean of a gradient or a point near a star's outline. */
  isExact: boolean
}

export type Painter = (point: Point) => Paint | undefined

interface PaintContext extends Pick<SlideServices, 'readThumbnail'> {
  slide: SourceSlide
  /** The slide, layout or master that has the fill. */
  part: XmlPart
}

export const UNKNOWN_PAINT: Paint = { opacity: 1, isExact: false }
/** In points. */
const MIN_COVER_STROKE = 8
const RE_RECTANGLE = /rect$|^flowChart(?:Alternate)?Process$/i
const RE_OUTLINE = /brace|bracket|connector\d|^(?:line|arc|frame|donut|noSmoking)/i

export function findFillChild(parent: Element | undefined): Element | undefined {
  return getChildren(parent).find(child => /^a:\w+Fill$/.test(getName(child)))
}

function readOpacity(fill: Element): number {
  const colors = findDescendants(fill, ['a:srgbClr', 'a:schemeClr', 'a:sysClr', 'a:prstClr', 'a:scrgbClr', 'a:hslClr'])
  const opacities = colors.map(color => {
    const value = findChild(color, 'a:alpha')?.getAttribute('val') ?? '100%'
    return Number.parseFloat(value) / (value.endsWith('%') ? 100 : 100_000)
  })
  return opacities.length > 0 ? opacities.reduce((sum, opacity) => sum + opacity) / opacities.length : 1
}

export function readPaint(fill: Element | undefined, { colors }: SourceSlide): Paint | undefined {
  if (!fill || fill.localName === 'noFill') return undefined

  const stops = fill.localName === 'gradFill' ? findDescendants(fill, ['a:gs']) : []
  const isUniform = new Set(stops.map(stop => readFillColor(stop, colors))).size <= 1 && fill.localName !== 'pattFill'
  const color = readFillColor(fill, colors)
  return { color, opacity: readOpacity(fill), isExact: isUniform && color !== undefined }
}

/** A thumbnail blurs detail, so its colours are guesses. */
function createImagePainter(fill: Element, box: Box, { part, readThumbnail }: PaintContext): Painter {
  const image = findChild(fill, 'a:blip')
  const path = getImagePath(part, image)
  if (!image || !path || isRotated(image)) return () => UNKNOWN_PAINT

  const { left = 0, top = 0, right = 0, bottom = 0 } = readCrop(image) ?? {}
  const amount = Number(findChild(image, 'a:alphaModFix')?.getAttribute('amt') || 100_000) / 100_000

  return ([x, y]) => {
    const thumbnail = readThumbnail(path)
    if (!thumbnail) return UNKNOWN_PAINT

    const toIndex = (share: number, length: number) => Math.max(0, Math.min(length - 1, Math.floor(share * length)))
    const column = toIndex(left + ((x - box.x) / box.width) * (1 - left - right), thumbnail.width)
    const row = toIndex(top + ((y - box.y) / box.height) * (1 - top - bottom), thumbnail.height)
    const start = 4 * (row * thumbnail.width + column)
    const color = Uint8Array.from(thumbnail.data.subarray(start, start + 3)).toHex()
    return { color, opacity: (amount * (thumbnail.data[start + 3] ?? 0)) / 255, isExact: false }
  }
}

function createFillPainter(fill: Element | undefined, box: Box, context: PaintContext): Painter {
  if (fill?.localName === 'blipFill') return createImagePainter(fill, box, context)

  const paint = readPaint(fill, context.slide)
  return () => paint
}

export function createBackgroundPainter(context: PaintContext): Painter {
  const { slide } = context
  const part = [slide, slide.layout, slide.master].find(part => findChild(part?.root, 'cSld', 'bg'))
  if (!part) return () => ({ color: slide.colors.bg1 ?? WHITE, opacity: 1, isExact: true })

  const background = findChild(part.root, 'cSld', 'bg')
  const reference = findChild(background, 'bgRef')
  const styles = findChild(slide.theme?.root, 'a:themeElements', 'a:fmtScheme', 'a:bgFillStyleLst')
  const themeFill = getChildren(styles)[Number(reference?.getAttribute('idx')) - 1001]
  const fill = findFillChild(findChild(background, 'bgPr')) ?? themeFill ?? reference

  // A theme's fill takes its colour from the reference.
  const colors = { ...slide.colors, phClr: readFillColor(reference, slide.colors) ?? WHITE }
  const owner = fill === themeFill ? slide.theme! : part
  const paint = createFillPainter(fill, slide.presentation.box, {
    ...context,
    part: owner,
    slide: { ...slide, colors },
  })
  return point => paint(point) ?? { color: WHITE, opacity: 1, isExact: true }
}

function findShapeFill({ element, outerElement, kind, sources }: SourceShape): Element | undefined {
  // They are stored with a picture of them.
  if (kind === 'ink' || kind === 'object') return findDescendants(outerElement, ['blipFill'])[0]

  let fill = findChild(element, 'blipFill') ?? sources.map(source => findFill(source)).find(Boolean)
  for (let group = element.parentElement; group && fill?.localName === 'grpFill'; group = group.parentElement)
    fill = findFillChild(findChild(group, 'grpSpPr'))
  return fill
}

export function isInside({ x, y, width, height }: Box, [pointX, pointY]: Point): boolean {
  return pointX >= x && pointX <= x + width && pointY >= y && pointY <= y + height
}

function isInEllipse({ x, y, width, height }: Box, [pointX, pointY]: Point): boolean {
  return Math.hypot((pointX - x) / width - 0.5, (pointY - y) / height - 0.5) <= 0.5
}

/** A thick line along a line of text, or a scribble, blacks it out. */
function createStrokePainter({ element, box }: SourceShape, slide: SourceSlide): Painter | undefined {
  const line = findChild(element, 'spPr', 'a:ln')
  const width = Number(line?.getAttribute('w')) / EMU_PER_POINT || 0
  const paint = readPaint(findFillChild(line) ?? findChild(element, 'style', 'a:lnRef'), slide)
  const isDense = box.height <= 2 * width || findChild(element, 'spPr', 'a:custGeom')
  if (!paint || width < MIN_COVER_STROKE || !isDense) return undefined

  const area = inflateBox(box, width / 2)
  return point => (isInside(area, point) ? { ...paint, isExact: false } : undefined)
}

/** Returns undefined for a shape that covers nothing. Any outline but a rectangle is taken for an ellipse. */
export function createShapePainter(shape: SourceShape, context: PaintContext): Painter | undefined {
  const { element, kind, box, rotation } = shape
  const fill = findShapeFill(shape)
  if (kind === 'chart' || kind === 'smartart' || (kind === 'ink' && !fill))
    return point => (isInside(box, point) ? UNKNOWN_PAINT : undefined)

  const custom = findChild(element, 'spPr', 'a:custGeom')
  const geometry = custom ? '' : (findInherited(shape.sources, 'spPr', 'a:prstGeom')?.getAttribute('prst') ?? 'rect')
  const usesBackground = readFlag(element, 'useBgFill')
  const isFilled = usesBackground || (fill && fill.localName !== 'noFill')
  if (!isFilled || kind === 'connector' || RE_OUTLINE.test(geometry)) return createStrokePainter(shape, context.slide)

  const paintAt = usesBackground ? createBackgroundPainter(context) : createFillPainter(fill, box, context)
  const isRectangle = RE_RECTANGLE.test(geometry)
  const isExact = rotation % 90 === 0 && (isRectangle || geometry === 'ellipse')

  return point => {
    const isHit = isRectangle || custom ? isInside(box, point) : isInEllipse(box, point)
    const paint = isHit ? paintAt(point) : undefined
    return paint && { ...paint, isExact: paint.isExact && isExact }
  }
}
