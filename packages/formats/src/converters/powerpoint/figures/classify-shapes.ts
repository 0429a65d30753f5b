/** Decides what a shape can be in a figure. */
import type { Element } from '@xmldom/xmldom'
import type { SourceShape, SourceSlide } from '../types.ts'
import { getArea, intersectBoxes } from '../../../pptx/boxes.ts'
import { findFill } from '../../../pptx/template/read-artwork.ts'
import { findChild, findDescendants, getChildren } from '../../office/xml.ts'
import { isRotated, readCornerRadius } from '../../word/images.ts'
import { getImagePath } from '../read-presentation.ts'
import { listLeaves } from '../read-shapes.ts'

/** `body` is never part of a figure. A `label` or a `picture` is one only with other shapes. */
export type Role = 'body' | 'label' | 'picture' | 'drawing'

const MAX_LABEL_LENGTH = 100
/** A box with more text is a note, which doesn't attract what is around it. */
const MAX_NODE_LENGTH = 25
/** Shares of the slide. */
const TITLE_BAND_HEIGHT = 0.2
const MIN_TITLE_WIDTH = 0.5
const MIN_PANEL_AREA = 0.5
const RE_PRINT_FORMAT = /\.(?:[ew]m[fz]|tiff?|pi?ct)$/i
const RE_POINTER = /arrow|brace|bracket|connector|^line/i
const RE_RECTANGLE = /rect$/i

export function readGeometry({ element }: SourceShape): string {
  return findChild(element, 'spPr', 'a:prstGeom')?.getAttribute('prst') ?? ''
}

export function isPointer(shape: SourceShape): boolean {
  return shape.kind === 'connector' || (!shape.text && RE_POINTER.test(readGeometry(shape)))
}

/** A line without an arrowhead. */
export function isRule(shape: SourceShape): boolean {
  const ends = findDescendants(shape.element, ['a:headEnd', 'a:tailEnd'])
  const isLine = shape.kind === 'connector' || readGeometry(shape) === 'line'
  return isLine && ends.every(end => (end.getAttribute('type') ?? 'none') === 'none')
}

export function isRectangle(shape: SourceShape): boolean {
  return RE_RECTANGLE.test(readGeometry(shape))
}

export function hasImage({ kind, element }: SourceShape): boolean {
  return !['text', 'shape', 'connector'].includes(kind) || findFill(element)?.localName === 'blipFill'
}

/** Whether it may hide what is behind it. */
export function isFilled(shape: SourceShape): boolean {
  if (shape.kind === 'group') return shape.children.some(isFilled)
  const fill = shape.sources.map(source => findFill(source)).find(Boolean)
  const usesBackground = shape.element.hasAttribute('useBgFill')
  return shape.kind !== 'connector' && (hasImage(shape) || usesBackground || (!!fill && fill.localName !== 'noFill'))
}

/** Such as transparency or a replaced colour. Google Slides writes an empty one for every picture. */
function isEffect(element: Element): boolean {
  return element.localName !== 'extLst' && element.attributes.length + element.childNodes.length > 0
}

/** Whether its file, once cropped, looks as it does on the slide. */
function isPlainPicture({ element }: SourceShape, slide: SourceSlide): boolean {
  const [image] = findDescendants(element, ['a:blip'])
  if (!image) return true

  const path = getImagePath(slide, image)
  const hasOwnLook = isRotated(image) || readCornerRadius(image) === undefined || getChildren(image).some(isEffect)
  return !hasOwnLook && !RE_PRINT_FORMAT.test(path)
}

function isBodyText({ element, kind, placeholder, text, box }: SourceShape, { presentation }: SourceSlide): boolean {
  if (!text) return false
  const isInTitleBand = box.y + box.height / 2 < TITLE_BAND_HEIGHT * presentation.box.height
  const isTitle = isInTitleBand && box.width > MIN_TITLE_WIDTH * presentation.box.width
  const isProse = text.length > MAX_LABEL_LENGTH || findDescendants(element, ['a:buChar', 'a:buAutoNum']).length > 0
  return placeholder !== undefined || isTitle || (kind === 'text' && isProse)
}

/** A rectangle that is the background of the slide or of its text. */
function isPanel(shape: SourceShape, slide: SourceSlide): boolean {
  if (shape.text || !isRectangle(shape) || hasImage(shape)) return false
  if (getArea(shape.box) > MIN_PANEL_AREA * getArea(slide.presentation.box)) return true

  return slide.shapes.some(other => {
    const overlap = other.zIndex > shape.zIndex && intersectBoxes(shape.box, other.box)
    return overlap && getArea(overlap) > getArea(other.box) / 2 && isBodyText(other, slide)
  })
}

export function classifyShape(shape: SourceShape, slide: SourceSlide): Role {
  switch (shape.kind) {
    case 'table':
      return 'body'
    case 'object':
      // Without a stored picture, there is nothing to draw.
      return findDescendants(shape.outerElement, ['a:blip']).length > 0 ? 'drawing' : 'body'
    case 'picture':
    case 'media':
      return isPlainPicture(shape, slide) ? 'picture' : 'drawing'
    case 'group':
      return listLeaves([shape]).every(leaf => classifyShape(leaf, slide) === 'body') ? 'body' : 'drawing'
    case 'text':
    case 'shape':
      if (isBodyText(shape, slide) || isPanel(shape, slide)) return 'body'
      if (shape.kind === 'shape' && (shape.text.length <= MAX_NODE_LENGTH || hasImage(shape))) return 'drawing'
      return shape.text ? 'label' : 'body'
    default:
      return 'drawing'
  }
}
