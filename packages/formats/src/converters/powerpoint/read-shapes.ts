/** Reads a slide's shapes with their places on the slide. */
import type { Element } from '@xmldom/xmldom'
import type { Point } from '#base/geometry'
import type { Box } from '../../pptx/types.ts'
import type { ShapeKind, SourceShape, XmlPart } from './types.ts'
import { getBounds, getCenter, listCorners, rotatePoint } from '../../pptx/boxes.ts'
import { findFill, findPlaceholderElement } from '../../pptx/template/read-artwork.ts'
import { findChild, findDescendants, getChildren, getName } from '../office/xml.ts'

export const EMU_PER_POINT = 12_700
const SHAPE_NAMES = ['sp', 'pic', 'cxnSp', 'grpSp', 'graphicFrame', 'contentPart']
const MEDIA_NAMES = ['a:videoFile', 'a:audioFile', 'a:quickTimeFile', 'a:wavAudioFile', 'a:audioCd']
/** By the last segment of a graphic's URI. */
const GRAPHIC_KINDS: Record<string, ShapeKind> = {
  table: 'table',
  chart: 'chart',
  chartex: 'chart',
  diagram: 'smartart',
}
/** A master has only these placeholders. Any other inherits from its body. */
const MASTER_TYPES: Record<string, string> = {
  title: 'title',
  ctrTitle: 'title',
  dt: 'dt',
  ftr: 'ftr',
  sldNum: 'sldNum',
}

/** Maps a group's coordinates to the slide's. */
interface Space {
  mapPoint: (point: Point) => Point
  rotation: number
}

/** Returns undefined if the attribute isn't set. */
export function readFlag(element: Element | undefined, name: string): boolean | undefined {
  const value = element?.getAttribute(name)?.trim()
  return value ? ['1', 'true'].includes(value) : undefined
}

/** Follows a path from the first source that has it. */
export function findInherited(sources: (Element | undefined)[], ...path: string[]): Element | undefined {
  return sources.map(source => findChild(source, ...path)).find(Boolean)
}

/** Lists shapes from back to front, with the members of groups in place of the groups. */
export function listLeaves(shapes: SourceShape[]): SourceShape[] {
  return shapes.flatMap(shape => (shape.kind === 'group' ? listLeaves(shape.children) : [shape]))
}

export function readPlainText(element: Element): string {
  const readLine = (paragraph: Element) =>
    findDescendants(paragraph, ['a:t', 'm:t', 'a:br']).map(run => (getName(run) === 'a:br' ? '\n' : run.textContent))
  return findDescendants(element, ['a:p'])
    .map(paragraph => readLine(paragraph).join(''))
    .join('\n')
    .trim()
}

function readPlaceholderType(shape: Element): string | undefined {
  const placeholder = findPlaceholderElement(shape)
  return placeholder && (placeholder.getAttribute('type') || 'obj')
}

function listInherited(shape: Element, layout: XmlPart | undefined, master: XmlPart | undefined): Element[] {
  if (!findPlaceholderElement(shape)) return []

  const listPlaceholders = (part: XmlPart | undefined) =>
    getChildren(findChild(part?.root, 'cSld', 'spTree')).filter(findPlaceholderElement)
  const getIndex = (element: Element) => findPlaceholderElement(element)?.getAttribute('idx') || '0'
  const getFamily = (element: Element) => MASTER_TYPES[readPlaceholderType(element) ?? ''] ?? 'body'
  const isSameFamily = (element: Element) => getFamily(element) === getFamily(shape)

  const candidates = listPlaceholders(layout).filter(isSameFamily)
  const inLayout = candidates.find(element => getIndex(element) === getIndex(shape)) ?? candidates[0]
  return [inLayout, listPlaceholders(master).find(isSameFamily)].filter(element => element !== undefined)
}

function hasOutline(shape: Element): boolean {
  const line = getChildren(findChild(shape, 'spPr', 'a:ln')).find(({ localName }) => localName.endsWith('Fill'))
  return line ? line.localName !== 'noFill' : Number(findChild(shape, 'style', 'a:lnRef')?.getAttribute('idx')) > 0
}

function readKind(element: Element): ShapeKind {
  const [properties] = getChildren(element)
  switch (element.localName) {
    case 'grpSp':
      return 'group'
    case 'cxnSp':
      return 'connector'
    case 'contentPart':
      return 'ink'
    case 'pic':
      return properties && findDescendants(properties, MEDIA_NAMES).length > 0 ? 'media' : 'picture'
    case 'graphicFrame': {
      const uri = findChild(element, 'a:graphic', 'a:graphicData')?.getAttribute('uri') ?? ''
      return GRAPHIC_KINDS[uri.slice(uri.lastIndexOf('/') + 1)] ?? 'object'
    }
    default: {
      const fill = findFill(element)?.localName ?? 'noFill'
      const isTextBox = findPlaceholderElement(element) || readFlag(findChild(properties, 'cNvSpPr'), 'txBox')
      const isDrawn = fill !== 'noFill' || hasOutline(element)
      return isDrawn && (!isTextBox || fill === 'blipFill' || !readPlainText(element)) ? 'shape' : 'text'
    }
  }
}

function readBox(transform: Element | undefined, offset: string, extent: string): Box {
  const read = (child: string, name: string) =>
    Number(findChild(transform, child)?.getAttribute(name)) / EMU_PER_POINT || 0
  return { x: read(offset, 'x'), y: read(offset, 'y'), width: read(extent, 'cx'), height: read(extent, 'cy') }
}

/** Returns the space of a shape's own box, which its flips and its rotation turn around the centre. */
function turnSpace(parent: Space, transform: Element | undefined, box: Box): Space {
  const degrees = Number(transform?.getAttribute('rot')) / 60_000 || 0
  const [centerX, centerY] = getCenter(box)
  const signX = readFlag(transform, 'flipH') ? -1 : 1
  const signY = readFlag(transform, 'flipV') ? -1 : 1

  function mapPoint([x, y]: Point): Point {
    const [turnedX, turnedY] = rotatePoint([(x - centerX) * signX, (y - centerY) * signY], degrees)
    return parent.mapPoint([centerX + turnedX, centerY + turnedY])
  }

  return { mapPoint, rotation: (parent.rotation + degrees) % 360 }
}

function createMemberSpace(group: Space, transform: Element | undefined, outer: Box): Space {
  const inner = readBox(transform, 'a:chOff', 'a:chExt')
  const scaleX = inner.width ? outer.width / inner.width : 1
  const scaleY = inner.height ? outer.height / inner.height : 1
  return {
    rotation: group.rotation,
    mapPoint: ([x, y]) => group.mapPoint([outer.x + (x - inner.x) * scaleX, outer.y + (y - inner.y) * scaleY]),
  }
}

export function readShapes(part: XmlPart, layout?: XmlPart, master?: XmlPart): SourceShape[] {
  let count = 0

  function readShape(element: Element, outerElement: Element, parent: Space): SourceShape {
    const sources = [element, ...listInherited(element, layout, master)]
    const transform =
      findChild(element, 'xfrm') ??
      findChild(element, 'txXfrm') ??
      findChild(element, 'grpSpPr', 'a:xfrm') ??
      findInherited(sources, 'spPr', 'a:xfrm')
    const ownBox = readBox(transform, 'a:off', 'a:ext')
    const space = turnSpace(parent, transform, ownBox)
    const kind = readKind(element)

    return {
      element,
      outerElement,
      id: findChild(getChildren(element)[0], 'cNvPr')?.getAttribute('id') ?? '',
      kind,
      placeholder: readPlaceholderType(element),
      sources,
      box: getBounds(listCorners(ownBox).map(space.mapPoint)),
      rotation: space.rotation,
      zIndex: count++,
      text: readPlainText(element),
      coveredBy: [],
      children: kind === 'group' ? readMembers(element, createMemberSpace(space, transform, ownBox)) : [],
    }
  }

  function readMembers(parent: Element | undefined, space: Space): SourceShape[] {
    return getChildren(parent).flatMap(outer => {
      const elements = outer.localName === 'AlternateContent' ? getChildren(findChild(outer, 'Choice')) : [outer]
      return elements
        .filter(({ localName }) => SHAPE_NAMES.includes(localName))
        .map(one => readShape(one, outer, space))
    })
  }

  const tree = findChild(part.root, 'cSld', 'spTree') ?? findChild(part.root, 'spTree')
  return readMembers(tree, { mapPoint: point => point, rotation: 0 })
}
