/** Reads the bands, logos and other fixed shapes of a master or a layout. */
import type { Element } from '@xmldom/xmldom'
import type { SchemeColors } from '../../converters/office/read-colors.ts'
import type { Box } from '../types.ts'
import type { Artwork } from './types.ts'
import { readFillColor } from '../../converters/office/read-colors.ts'
import { findChild, findDescendants, getChildren, getName } from '../../converters/office/xml.ts'
import { EMU_PER_PIXEL } from '../xml/text-xml.ts'

/** A larger group is a drawing, such as a logo. */
const MAX_GROUP_SHAPES = 20

export function findPlaceholderElement(shape: Element): Element | undefined {
  return findChild(getChildren(shape)[0], 'nvPr', 'ph')
}

export function readShapeText(shape: Element): string {
  const runs = findDescendants(shape, ['a:t']).map(({ textContent }) => textContent)
  return runs.join('').trim()
}

/** Lists the shapes of a shape tree or a group, without the placeholders. */
export function listFixedShapes(parent: Element | undefined): Element[] {
  return getChildren(parent).filter(
    shape => /^(?:sp|pic|cxnSp|grpSp|graphicFrame)$/.test(shape.localName) && !findPlaceholderElement(shape),
  )
}

/** The names are those of the children that hold the position and the size. */
export function readFrame(transform: Element | undefined, offset = 'a:off', extent = 'a:ext'): Box {
  const read = (child: string, name: string) => Number(findChild(transform, child)?.getAttribute(name)) / EMU_PER_PIXEL
  return { x: read(offset, 'x'), y: read(offset, 'y'), width: read(extent, 'cx'), height: read(extent, 'cy') }
}

/** Returns the element that says how a shape is filled, which may be `a:noFill`. */
export function findFill(shape: Element): Element | undefined {
  const own = getChildren(findChild(shape, 'spPr')).find(({ localName }) => localName.endsWith('Fill'))
  const themed = findChild(shape, 'style', 'a:fillRef')
  return own ?? (themed?.getAttribute('idx') === '0' ? undefined : themed)
}

/** A group's shapes have coordinates of their own. */
function readGroup(group: Element, schemeColors: SchemeColors): Artwork[] {
  const transform = findChild(group, 'grpSpPr', 'a:xfrm')
  const outer = readFrame(transform)
  const inner = readFrame(transform, 'a:chOff', 'a:chExt')
  const shapes = listFixedShapes(group)
  if (shapes.length > MAX_GROUP_SHAPES) return [{ type: 'picture', box: outer }]

  const scaleX = outer.width / inner.width
  const scaleY = outer.height / inner.height
  return readArtwork(shapes, schemeColors).map(({ box, ...artwork }) => ({
    ...artwork,
    box: {
      x: outer.x + (box.x - inner.x) * scaleX,
      y: outer.y + (box.y - inner.y) * scaleY,
      width: box.width * scaleX,
      height: box.height * scaleY,
    },
  }))
}

function readShape(shape: Element, schemeColors: SchemeColors): Artwork[] {
  if (shape.localName === 'grpSp') return readGroup(shape, schemeColors)

  const transform = findChild(shape, 'spPr', 'a:xfrm')
  const box = readFrame(transform)
  const fill = findFill(shape)
  if (shape.localName === 'pic' || fill?.localName === 'blipFill') return [{ type: 'picture', box }]
  if (readShapeText(shape)) return [{ type: 'text', box }]
  if (shape.localName === 'cxnSp') return [{ type: 'shape', box }]
  if (!fill || getName(fill) === 'a:noFill') return []

  const isRectangle = /rect$/i.test(findChild(shape, 'spPr', 'a:prstGeom')?.getAttribute('prst') ?? '')
  const isPlain = isRectangle && !Number(transform?.getAttribute('rot'))
  return [{ type: 'shape', box, color: isPlain ? readOpaqueColor(fill, schemeColors) : undefined }]
}

export function readOpaqueColor(fill: Element, schemeColors: SchemeColors): string | undefined {
  const isFaint = findDescendants(fill, ['a:alpha']).some(alpha => Number(alpha.getAttribute('val')) < 70_000)
  return isFaint ? undefined : readFillColor(fill, schemeColors)
}

export function readArtwork(shapes: Element[], schemeColors: SchemeColors): Artwork[] {
  return shapes
    .flatMap(shape => readShape(shape, schemeColors))
    .filter(({ box }) => Object.values(box).every(Number.isFinite))
}
