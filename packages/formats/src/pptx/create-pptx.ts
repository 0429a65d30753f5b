/** Writes a PPTX file, in Node or in a browser. */
import type { PptxPackage } from './pptx-package.ts'
import type { ArrangedSlide, Template } from './template/types.ts'
import type { PptxDeck, PptxSlide, Shape } from './types.ts'
import type { PartContext } from './xml/part-context.ts'
import { addNotes, addNotesMaster, NOTES_MASTER_PATH, NOTES_SIZE_XML } from './add-notes.ts'
import { addShapePart } from './add-shape-part.ts'
import { makeLinksReadable } from './link-colors.ts'
import { convertPicture } from './picture/convert-picture.ts'
import { addPart, createPackage, DRAWING_NAMESPACE, NAMESPACES, zipPackage } from './pptx-package.ts'
import { createBuiltInTemplate } from './template/built-in-template.ts'
import { renderShape, renderShapeTree } from './xml/shape-xml.ts'
import { escapeXml, renderFill } from './xml/text-xml.ts'
import { renderColorMap, renderLevelStyle } from './xml/theme-xml.ts'
import { renderTiming } from './xml/timing-xml.ts'

const PRESENTATION_PATH = 'ppt/presentation.xml'
const CORE_PATH = 'docProps/core.xml'
const APP_PATH = 'docProps/app.xml'
const FIRST_SLIDE_ID = 256

/** Parts without settings, which PowerPoint expects. */
const EMPTY_PARTS = [
  ['presProps', `<p:presentationPr ${NAMESPACES}/>`],
  ['viewProps', `<p:viewPr ${NAMESPACES}/>`],
  ['tableStyles', `<a:tblStyleLst xmlns:a="${DRAWING_NAMESPACE}" def="{5C22544A-7EE6-4342-B048-85BDC9FD1C3A}"/>`],
] as const

function convertPictures(slide: PptxSlide): PptxSlide<Shape> {
  return { ...slide, shapes: slide.shapes.flatMap(shape => (shape.type === 'picture' ? convertPicture(shape) : shape)) }
}

function renderBackground({ background }: ArrangedSlide, context: PartContext): string | undefined {
  if (typeof background !== 'object') return background && renderFill(background, context)

  const id = context.addRelationship('image', context.addMedia(background))
  return `<a:blipFill><a:blip r:embed="${id}"/><a:stretch><a:fillRect/></a:stretch></a:blipFill>`
}

function renderSlide(slide: ArrangedSlide, context: PartContext): string {
  const shapes = slide.shapes.map(shape => ({ shape, id: context.createShapeId() }))
  const tree = renderShapeTree(
    shapes.map(({ shape, id }) => renderShape(shape, context, id)),
    { fill: renderBackground(slide, context) },
  )
  const colorMap =
    slide.colorMap && `<p:clrMapOvr>${renderColorMap('a:overrideClrMapping', slide.colorMap)}</p:clrMapOvr>`

  return (
    `<p:sld ${NAMESPACES}${slide.hidesMasterShapes ? ' showMasterSp="0"' : ''}>${tree}` +
    `${colorMap ?? ''}${renderTiming(shapes, slide.openingClick)}</p:sld>`
  )
}

/** Returns the slide's path. */
function addSlide(pptx: PptxPackage, slide: ArrangedSlide, number: number, language: string): string {
  const path = `ppt/slides/slide${number}.xml`
  const { schemeColors, font } = slide.layout

  addShapePart(pptx, path, 'slide', { schemeColors, font, language }, context => {
    context.addRelationship('slideLayout', slide.layout.path)
    if (slide.notes) context.addRelationship('notesSlide', addNotes(pptx, path, slide.notes, language))
    return renderSlide(slide, context)
  })
  return path
}

function addPresentation(pptx: PptxPackage, template: Template, slidePaths: string[]): void {
  const {
    masters,
    size,
    defaultTextStyle = `<p:defaultTextStyle>${renderLevelStyle(1)}</p:defaultTextStyle>`,
  } = template
  const theme = pptx.xml.get(masters[0]!.path)!.relationships!.find(({ type }) => type === 'theme')!
  addNotesMaster(pptx, size.width / size.height)

  addPart(pptx, PRESENTATION_PATH, 'officeDocument', addRelationship => {
    addRelationship('theme', theme.target)
    for (const [type, xml] of EMPTY_PARTS) {
      addPart(pptx, `ppt/${type}.xml`, type, () => xml)
      addRelationship(type, `ppt/${type}.xml`)
    }

    const masterIds = masters.map(
      ({ id, path }) => `<p:sldMasterId id="${id}" r:id="${addRelationship('slideMaster', path)}"/>`,
    )
    const notesMasterId = `<p:notesMasterId r:id="${addRelationship('notesMaster', NOTES_MASTER_PATH)}"/>`
    const slideIds = slidePaths.map(
      (path, index) => `<p:sldId id="${FIRST_SLIDE_ID + index}" r:id="${addRelationship('slide', path)}"/>`,
    )
    return (
      `<p:presentation ${NAMESPACES}><p:sldMasterIdLst>${masterIds.join('')}</p:sldMasterIdLst>` +
      `<p:notesMasterIdLst>${notesMasterId}</p:notesMasterIdLst><p:sldIdLst>${slideIds.join('')}</p:sldIdLst>` +
      `<p:sldSz cx="${size.width}" cy="${size.height}"/>${NOTES_SIZE_XML}${defaultTextStyle}</p:presentation>`
    )
  })
}

function addProperties(pptx: PptxPackage, { title, author = '', subject = '', slides }: PptxDeck): void {
  const fields = Object.entries({ title, subject, creator: author }).map(
    ([name, value]) => `<dc:${name}>${escapeXml(value)}</dc:${name}>`,
  )
  pptx.xml.set(CORE_PATH, {
    type: 'core-properties',
    xml:
      '<cp:coreProperties xmlns:cp="http://schemas.openxmlformats.org/package/2006/metadata/core-properties" ' +
      `xmlns:dc="http://purl.org/dc/elements/1.1/">${fields.join('')}</cp:coreProperties>`,
  })
  pptx.xml.set(APP_PATH, {
    type: 'extended-properties',
    xml:
      '<Properties xmlns="http://schemas.openxmlformats.org/officeDocument/2006/extended-properties">' +
      `<Application>Podium</Application><Slides>${slides.length}</Slides></Properties>`,
  })
}

/** A user's template replaces Podium's own look. */
export function createPptx(deck: PptxDeck, userTemplate?: Template): Uint8Array {
  const slides = deck.slides.map(convertPictures)
  const template = userTemplate ?? createBuiltInTemplate(deck, slides)
  const pptx = createPackage(template.parts)

  const arranged = template.arrange(slides).map(makeLinksReadable)
  const slidePaths = arranged.map((slide, index) => addSlide(pptx, slide, index + 1, deck.language))
  addPresentation(pptx, template, slidePaths)
  addProperties(pptx, deck)

  return zipPackage(pptx, [PRESENTATION_PATH, CORE_PATH, APP_PATH])
}
