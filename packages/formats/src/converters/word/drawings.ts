/** Reads images, text boxes and SmartArt, and reports the drawings that have no Markdown form. */
import type { Element } from '@xmldom/xmldom'
import type { Image, List, ListItem } from 'mdast'
import type { WordContext } from './context.ts'
import type { WordBlock } from './paragraphs.ts'
import { createText } from '#compiler/source'
import { COVERED_COMMENT } from '../covered-content.ts'
import { readXmlPart } from '../office/read-parts.ts'
import {
  findChild,
  findChildren,
  findDescendants,
  getAttribute,
  getChildren,
  getName,
  selectAlternative,
} from '../office/xml.ts'
import { isCoveringShape } from './covering-shapes.ts'
import { isRotated, readCornerRadius, readCrop } from './images.ts'

/** `blocks` follow the paragraph that the drawing is anchored to. */
export interface Drawing {
  images: Image[]
  blocks: WordBlock[]
}

const SHAPES = ['wsp', 'contentPart', 'v:shape', 'v:line', 'v:oval', 'v:rect', 'v:roundrect', 'v:polyline', 'v:arc']
const SHAPE_CONTENT = ['w:txbxContent', 'a:blip', 'v:imagedata', 'v:textpath']

/** Returns the text of a SmartArt graphic as a nested list. */
function convertSmartArt(model: Element | undefined): List[] {
  const points = findChildren(findChild(model, 'ptLst'), 'pt')
  const pointsById = new Map(points.map(point => [point.getAttribute('modelId'), point]))
  const connections = findChildren(findChild(model, 'cxnLst'), 'cxn')
    .filter(connection => (connection.getAttribute('type') || 'parOf') === 'parOf')
    .sort((a, b) => Number(a.getAttribute('srcOrd')) - Number(b.getAttribute('srcOrd')))
  const childIds = new Map<string | null, (string | null)[]>()
  for (const connection of connections) {
    const ids = childIds.get(connection.getAttribute('srcId')) ?? []
    ids.push(connection.getAttribute('destId'))
    childIds.set(connection.getAttribute('srcId'), ids)
  }
  const toList = (children: ListItem[]): List[] =>
    children.length > 0 ? [{ type: 'list', spread: false, children }] : []
  function convertPoint(id: string | null): ListItem[] {
    const point = pointsById.get(id)
    // Deleting ends a cycle.
    if (!point || !pointsById.delete(id)) return []
    const text = findDescendants(point, ['a:p'])
      .map(line =>
        findDescendants(line, ['a:t', 'a:br'])
          .map(run => run.textContent || ' ')
          .join(''),
      )
      .join(' ')
      .trim()
    const nested = (childIds.get(id) ?? []).flatMap(convertPoint)
    return text === ''
      ? nested
      : [
          {
            type: 'listItem',
            spread: false,
            children: [{ type: 'paragraph', children: [createText(text)] }, ...toList(nested)],
          },
        ]
  }
  const roots = points.filter(point => point.getAttribute('type') === 'doc')
  return toList([...roots, ...points].flatMap(point => convertPoint(point.getAttribute('modelId'))))
}

/** Reads a `w:drawing`, `w:pict` or `w:object`. */
export function readDrawing(root: Element, context: WordContext): Drawing {
  const drawing: Drawing = { images: [], blocks: [] }
  const getTarget = (element: Element, name: string) => context.targets.get(getAttribute(element, name)?.value ?? '')

  function visit(element: Element, inheritedAlt: string): void {
    const name = getName(element)
    const alt = findChild(element, 'wp:docPr')?.getAttribute('descr') || element.getAttribute('alt') || inheritedAlt
    if (name === 'a:blip' || name === 'v:imagedata') {
      const node: Image = { type: 'image', url: '', alt: alt.replaceAll(/\s+/g, ' ').trim() }
      const part = getTarget(element, 'r:embed') ?? getTarget(element, 'r:id') ?? ''
      const hasUnknownShape = readCornerRadius(element) === undefined
      context.images.push({ node, part, crop: readCrop(element), hasUnknownShape, paragraph: context.warnings.place })
      if (isRotated(element)) context.warnings.add('rotated-image')
      drawing.images.push(node)
    } else if (name === 'w:txbxContent') {
      // A box with a title or a heading is part of the outline. Any other is a label or an aside.
      const blocks = context.readContainer(element)
      const isOutline = blocks.some(block => 'role' in block && ['title', 'heading'].includes(block.role))
      drawing.blocks.push(...(isOutline ? blocks : context.convertBlocks(blocks)))
    } else if (name === 'v:textpath' && element.getAttribute('string')) {
      drawing.blocks.push({ type: 'paragraph', children: [createText(element.getAttribute('string') ?? '')] })
    } else if (name === 'relIds') {
      context.warnings.add('simplified-smartart')
      drawing.blocks.push(...convertSmartArt(readXmlPart(context.parts, getTarget(element, 'r:dm'))))
    } else if (name === 'chart') {
      context.warnings.add('dropped-chart')
    } else if (name === 'OLEObject' || name === 'w:control' || name === 'w:objectEmbed') {
      context.warnings.add('dropped-object')
    } else if (isCoveringShape(element)) {
      context.coveringShapes.push(element)
      drawing.blocks.push({ type: 'html', value: COVERED_COMMENT })
    } else {
      const isHorizontalRule = getAttribute(element, 'hr') !== undefined
      if (SHAPES.includes(name) && !isHorizontalRule && findDescendants(element, SHAPE_CONTENT).length === 0)
        context.warnings.add('dropped-shape')
      const children = getChildren(name === 'AlternateContent' ? selectAlternative(element) : element)
      children.forEach(child => visit(child, alt))
    }
  }

  visit(root, '')
  return drawing
}
