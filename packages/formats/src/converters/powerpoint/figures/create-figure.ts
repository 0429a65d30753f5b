/** Writes the slides that LibreOffice draws for a figure, and lists its labels. */
import type { Element } from '@xmldom/xmldom'
import type { Box } from '../../../pptx/types.ts'
import type { SourceShape, SourceSlide } from '../types.ts'
import type { Figure } from './types.ts'
import { XMLSerializer } from '@xmldom/xmldom'
import { createText } from '#compiler/source'
import { inflateBox, intersectBoxes, uniteBoxes } from '../../../pptx/boxes.ts'
import { NAMESPACES } from '../../../pptx/pptx-package.ts'
import { getSpanText } from '../../office/spans-to-markdown.ts'
import { findChild } from '../../office/xml.ts'
import { readAltText } from '../convert-picture.ts'
import { joinLines, readLines } from '../convert-text.ts'
import { readShapeParagraphs } from '../read-paragraphs.ts'
import { listLeaves, readFlag } from '../read-shapes.ts'
import { classifyShape, isFilled } from './classify-shapes.ts'
import { removeText } from './prepare-part.ts'

/** As a share of the slide's height. Text that doesn't wrap may overflow by any width. */
const OVERFLOW_MARGIN = 0.15
const TREE_PROPERTIES = '<p:nvGrpSpPr><p:cNvPr id="1" name=""/><p:cNvGrpSpPr/><p:nvPr/></p:nvGrpSpPr><p:grpSpPr/>'

const serialize = (element: Element | undefined): string =>
  element ? new XMLSerializer().serializeToString(element) : ''

function serializeWithoutText({ outerElement }: SourceShape): string {
  const copy = outerElement.cloneNode(true) as Element
  removeText(copy)
  return serialize(copy)
}

function writeSlide({ root }: SourceSlide, shapes: string[]): string {
  const background = serialize(findChild(root, 'cSld', 'bg'))
  const content = `<p:cSld>${background}<p:spTree>${TREE_PROPERTIES}${shapes.join('')}</p:spTree></p:cSld>`
  const showsMaster = readFlag(root, 'showMasterSp') ?? true
  return `<p:sld ${NAMESPACES} showMasterSp="${Number(showsMaster)}">${content}${serialize(findChild(root, 'clrMapOvr'))}</p:sld>`
}

/** Decodes symbol fonts, and writes formulas as TeX: without their structure, B/2 would read as B2. */
function readLabel(shape: SourceShape, slide: SourceSlide): string {
  if (shape.kind === 'table') return shape.text

  // The image shows what can't be decoded.
  const lines = readLines(readShapeParagraphs(shape, slide), { slide, report: () => {} })
  const spans = joinLines(lines, createText(' '))
  return spans
    .map(span => (span.node.type === 'html' ? span.node.value.replaceAll('$', '') : getSpanText(span)))
    .join('')
}

function listLabels(members: SourceShape[], slide: SourceSlide): string[] {
  const covers = listLeaves(slide.shapes).filter(isFilled)

  function readLabels(shape: SourceShape): string[] {
    if (shape.kind !== 'smartart' && shape.kind !== 'picture')
      return shape.coveredBy.length > 0 ? [] : [readLabel(shape, slide)]

    const isCovered = covers.some(({ zIndex, box }) => zIndex > shape.zIndex && intersectBoxes(box, shape.box))
    if (isCovered) return []
    return shape.kind === 'picture' ? [readAltText(shape.element)] : shape.children.flatMap(readLabels)
  }

  return listLeaves(members)
    .sort((a, b) => Math.round(a.box.y) - Math.round(b.box.y) || a.box.x - b.box.x)
    .flatMap(readLabels)
    .map(label => label.replaceAll(/\s+/g, ' ').trim())
    .filter(Boolean)
}

export function createFigure(slide: SourceSlide, members: SourceShape[], box: Box): Figure {
  const slideBox = slide.presentation.box
  const bounds = uniteBoxes([box, ...listLeaves(members).map(({ textBox }) => textBox ?? box)])
  const region =
    intersectBoxes(inflateBox(bounds, slideBox.width, OVERFLOW_MARGIN * slideBox.height), slideBox) ?? slideBox

  // Other shapes stay without their text, so that they still cover the figure or give it a background.
  const memberSet = new Set(members)
  const shapes = slide.shapes
    .filter(shape => memberSet.has(shape) || (isFilled(shape) && intersectBoxes(shape.box, region)))
    .map(shape => {
      const isMember = memberSet.has(shape)
      return { isMember, xml: isMember ? serialize(shape.outerElement) : serializeWithoutText(shape) }
    })
  const all = shapes.map(({ xml }) => xml)
  const others = shapes.filter(({ isMember }) => !isMember).map(({ xml }) => xml)

  return {
    slideNumber: slide.number,
    slidePath: slide.path,
    box,
    region,
    isOnlyPictures: members.every(shape => classifyShape(shape, slide) === 'picture'),
    labels: listLabels(members, slide),
    xml: writeSlide(slide, all),
    backdropXml: writeSlide(slide, others),
  }
}
