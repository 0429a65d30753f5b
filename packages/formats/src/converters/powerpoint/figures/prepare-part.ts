/** Rewrites a part so that LibreOffice draws what PowerPoint shows, and no more. */
import type { Element } from '@xmldom/xmldom'
import type { Box } from '../../../pptx/types.ts'
import { parseXml } from '#base/xml'
import { getArea } from '../../../pptx/boxes.ts'
import { NAMESPACES } from '../../../pptx/pptx-package.ts'
import { findChild, findChildren, findDescendants, getAttribute, getChildren, removeElement } from '../../office/xml.ts'
import { readFlag, readShapes } from '../read-shapes.ts'

/** As a share of the slide. A larger shape on a layout is the background that a figure's colours were chosen for. */
const MIN_BACKGROUND_AREA = 0.3
/** LibreOffice doesn't draw the fill of an empty placeholder. */
const BLANK_PARAGRAPH = `<a:p ${NAMESPACES}><a:pPr><a:buNone/></a:pPr><a:r><a:rPr sz="100"/><a:t>\u00A0</a:t></a:r></a:p>`

export const MISSING_IMAGE_ID = 'missingImage'
const MISSING_PICTURE =
  `<p:pic ${NAMESPACES}><p:nvPicPr><p:cNvPr id="0" name=""/><p:cNvPicPr/><p:nvPr/></p:nvPicPr>` +
  `<p:blipFill><a:blip r:embed="${MISSING_IMAGE_ID}"/><a:stretch/></p:blipFill><p:spPr><a:xfrm/></p:spPr></p:pic>`

function createMissingPicture(frame: Element): Element {
  const picture = frame.ownerDocument.importNode(parseXml(MISSING_PICTURE), true)
  const transform = findChild(picture, 'spPr', 'a:xfrm')!
  getChildren(findChild(frame, 'xfrm')).forEach(child => transform.appendChild(child))
  return picture
}

function replaceElement(element: Element, replacements: Element[]): void {
  replacements.forEach(replacement => element.parentNode?.insertBefore(replacement, element))
  removeElement(element)
}

export function removeText(root: Element): void {
  const blank = parseXml(BLANK_PARAGRAPH)
  for (const body of findDescendants(root, ['txBody', 'a:txBody'])) {
    findChildren(body, 'a:p').forEach(removeElement)
    body.appendChild(root.ownerDocument.importNode(blank, true))
  }

  // A shape with a formula has a picture of its text there.
  for (const fallback of findDescendants(root, ['Fallback']))
    if (findChild(fallback.parentElement!, 'Choice', 'sp')) removeElement(fallback)
}

function removeDecoration(root: Element, slideBox: Box): void {
  for (const { placeholder, box, outerElement } of readShapes({ path: '', root, relationships: [] })) {
    if (placeholder) continue
    if (getArea(box) < MIN_BACKGROUND_AREA * getArea(slideBox)) removeElement(outerElement)
    else removeText(outerElement)
  }
}

/** Formulas, ink and embedded objects are stored with a picture of them, which is all that LibreOffice gets. */
function useStoredPictures(root: Element): void {
  for (const content of findDescendants(root, ['AlternateContent']))
    replaceElement(content, getChildren(findChild(content, 'Fallback') ?? findChild(content, 'Choice')))

  for (const frame of findDescendants(root, ['graphicFrame'])) {
    const object = findChild(frame, 'a:graphic', 'a:graphicData', 'oleObj')
    if (object) replaceElement(frame, [findChild(object, 'pic') ?? createMissingPicture(frame)])
  }
}

/** Prefers the bitmap that is stored with an SVG image. A linked image gets a stand-in, so it must be embedded. */
function embedImage(image: Element): void {
  const [vector] = findDescendants(image, ['svgBlip'])
  const link = getAttribute(image, 'r:link')
  const source = getAttribute(image, 'r:embed') ?? getAttribute(vector, 'r:embed') ?? link

  if (source) image.setAttributeNS(source.namespaceURI, `${source.prefix}:embed`, source.value)
  if (link) image.removeAttributeNode(link)
  findChildren(image, 'a:extLst').forEach(removeElement)
}

export function preparePart(root: Element, slideBox: Box): void {
  if (['sldLayout', 'sldMaster'].includes(root.localName)) removeDecoration(root, slideBox)

  for (const properties of findDescendants(root, ['cNvPr']))
    if (readFlag(properties, 'hidden')) removeElement(properties.parentElement!.parentElement!)

  useStoredPictures(root)
  findDescendants(root, ['a:blip']).forEach(embedImage)
  // With another font, a shape that fits its text could shrink, and uncover what is behind it.
  findDescendants(root, ['a:spAutoFit', 'timing', 'transition']).forEach(removeElement)
  // A field would show the copy's slide number or path instead of its stored text.
  if (root.localName === 'sld') findDescendants(root, ['a:fld']).forEach(field => field.removeAttribute('type'))
}
