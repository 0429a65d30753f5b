/** Builds decks with drawings, on a template in which everything private starts with `ZQ`. Lengths are points. */
import type { Figure } from '../../src/converters/powerpoint/figures/types.ts'
import type { Presentation, SourceShape } from '../../src/converters/powerpoint/types.ts'
import { groupFigures } from '../../src/converters/powerpoint/figures/group-figures.ts'
import { readAnimations } from '../../src/converters/powerpoint/read-animations.ts'
import { readPresentation, readSlide } from '../../src/converters/powerpoint/read-presentation.ts'
import { EMU_PER_POINT } from '../../src/converters/powerpoint/read-shapes.ts'
import {
  createTemplateParts,
  NAMESPACES,
  renderFrame,
  renderRelationships,
  zipTemplate,
} from '../pptx/create-template.ts'

type Frame = [x: number, y: number, width: number, height: number]

export interface DrawnSlide {
  shapes: string[]
  background?: string
  /** The ID of a shape that appears on a click. */
  lateId?: number
  /** Each is an ID, a type and a target. */
  relationships?: string[][]
}

interface ShapeOptions {
  text?: string
  fill?: string
  geometry?: string
  /** The attributes of `p:ph`. */
  placeholder?: string
}

interface GroupedDeck {
  presentation: Presentation
  figures: Figure[]
  rest: SourceShape[]
  omissions: string[]
}

const OFFICE = 'http://schemas.openxmlformats.org'
const toFrame = (frame: Frame) => renderFrame(frame.map(length => length * EMU_PER_POINT))
const toFill = (color?: string) => (color ? `<a:solidFill><a:srgbClr val="${color}"/></a:solidFill>` : '<a:noFill/>')

export function drawShape(frame: Frame, { text, fill, geometry = 'rect', placeholder }: ShapeOptions): string {
  const role = placeholder ? `<p:ph ${placeholder}/>` : ''
  const run = text ? `<a:r><a:rPr sz="1400"/><a:t>${text}</a:t></a:r>` : ''
  return (
    `<p:sp><p:nvSpPr><p:cNvPr id="2" name=""/><p:cNvSpPr/><p:nvPr>${role}</p:nvPr></p:nvSpPr>` +
    `<p:spPr>${toFrame(frame)}<a:prstGeom prst="${geometry}"/>${toFill(fill)}<a:ln><a:noFill/></a:ln></p:spPr>` +
    `<p:txBody><a:bodyPr><a:spAutoFit/></a:bodyPr><a:p>${run}</a:p></p:txBody></p:sp>`
  )
}

export function drawArrow(frame: Frame, color = '000000'): string {
  const line = `<a:ln w="38100">${toFill(color)}<a:tailEnd type="arrow"/></a:ln>`
  return `<p:cxnSp><p:nvCxnSpPr><p:cNvPr id="3" name=""/><p:cNvCxnSpPr/><p:nvPr/></p:nvCxnSpPr><p:spPr>${toFrame(frame)}<a:prstGeom prst="line"/>${line}</p:spPr></p:cxnSp>`
}

export function drawPicture(frame: Frame, reference: string, { crop = '', geometry = 'rect' } = {}): string {
  const fill = `<p:blipFill><a:blip ${reference}/><a:srcRect ${crop}/><a:stretch><a:fillRect/></a:stretch></p:blipFill>`
  return `<p:pic><p:nvPicPr><p:cNvPr id="4" name=""/><p:cNvPicPr/><p:nvPr/></p:nvPicPr>${fill}<p:spPr>${toFrame(frame)}<a:prstGeom prst="${geometry}"/></p:spPr></p:pic>`
}

export function drawGraphic(frame: Frame, type: string, content: string): string {
  const transform = toFrame(frame).replaceAll('a:xfrm', 'p:xfrm')
  const graphic = `<a:graphic><a:graphicData uri="${OFFICE}/drawingml/2006/${type}">${content}</a:graphicData></a:graphic>`
  return `<p:graphicFrame><p:nvGraphicFramePr><p:cNvPr id="5" name=""/><p:cNvGraphicFramePr/><p:nvPr/></p:nvGraphicFramePr>${transform}${graphic}</p:graphicFrame>`
}

export function drawAlternatives(choice: string, fallback: string): string {
  const namespaces = `xmlns:mc="${OFFICE}/markup-compatibility/2006" xmlns:a14="http://schemas.microsoft.com/office/drawing/2010/main"`
  return `<mc:AlternateContent ${namespaces}><mc:Choice Requires="a14">${choice}</mc:Choice><mc:Fallback>${fallback}</mc:Fallback></mc:AlternateContent>`
}

/** Two blue boxes and an arrow, 300 × 50 points. */
export function drawFlow(x: number, y: number, from = 'Egg', to = 'Tadpole'): string[] {
  return [
    drawShape([x, y, 100, 50], { text: from, fill: '0000FF' }),
    drawArrow([x + 100, y + 25, 100, 0]),
    drawShape([x + 200, y, 100, 50], { text: to, fill: '0000FF' }),
  ]
}

/** The slides are 720 × 540 points, and their master has a logo. */
export function createDrawnDeck(
  slides: DrawnSlide[],
  extraParts: Record<string, string | Uint8Array> = {},
): Uint8Array {
  const parts = { ...createTemplateParts(), ...extraParts }

  slides.forEach(({ shapes, background = 'FFFFFF', lateId, relationships = [] }, index) => {
    const content = `<p:bg><p:bgPr>${toFill(background)}</p:bgPr></p:bg><p:spTree>${shapes.join('')}</p:spTree>`
    const effect = `<p:cTn presetClass="entr" nodeType="clickEffect"><p:spTgt spid="${lateId}"/></p:cTn>`
    const timing = lateId ? `<p:timing><p:seq><p:cTn nodeType="mainSeq">${effect}</p:cTn></p:seq></p:timing>` : ''
    parts[`slides/${index}.xml`] = `<p:sld ${NAMESPACES}><p:cSld>${content}</p:cSld>${timing}</p:sld>`
    const layout = ['layout', 'slideLayout', '/ppt/slideLayouts/layout3.xml']
    parts[`slides/_rels/${index}.xml.rels`] = renderRelationships(layout, ...relationships)
  })

  const list = slides.map((_, index) => `<p:sldId r:id="slide${index}"/>`).join('')
  const main = String(parts['ppt/presentation.xml'])
  parts['ppt/presentation.xml'] = main.replace('<p:sldSz', `<p:sldIdLst>${list}</p:sldIdLst>$&`)
  parts['ppt/_rels/presentation.xml.rels'] = renderRelationships(
    ['master', 'slideMaster', '/ppt/slideMasters/master.xml'],
    ['macros', 'vbaProject', 'vbaProject.bin'],
    ...slides.map((_, index) => [`slide${index}`, 'slide', `/slides/${index}.xml`]),
  )
  return zipTemplate(parts)
}

export function groupDeck(bytes: Uint8Array, canDrawFigures = false): GroupedDeck {
  const presentation = readPresentation(bytes)
  const omissions: string[] = []
  const report = (description: string) => omissions.push(description)
  const groups = presentation.slidePaths.map((_, index) => {
    const slide = readSlide(presentation, index + 1)!
    return groupFigures(slide.shapes, { slide, animations: readAnimations(slide), canDrawFigures, report })
  })

  const figures = groups.flatMap(group => group.figures).map(({ figure }) => figure)
  return { presentation, figures, rest: groups.flatMap(group => group.rest), omissions }
}
