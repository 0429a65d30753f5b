/** Tells a slide's title, footers and logos from its content. */
import type { SourceShape, SourceSlide } from './types.ts'
import { getArea } from '../../pptx/boxes.ts'
import { findChild } from '../office/xml.ts'
import { readShapeParagraphs } from './read-paragraphs.ts'
import { getImagePath } from './read-presentation.ts'

const FOOTER_TYPES = ['dt', 'ftr', 'sldNum', 'hdr']
const MAX_TITLE_LENGTH = 80
/** The share of the slide's height that its header takes, and its footer. */
const BAND = 0.25
/** As a share of the slide. */
const MAX_LOGO_AREA = 0.06

export const isFooter = ({ placeholder = '' }: SourceShape): boolean => FOOTER_TYPES.includes(placeholder)

/** A small picture that was pasted into the header or the footer of many slides. */
export function isLogo({ element, kind, box }: SourceShape, slide: SourceSlide): boolean {
  const { box: slideBox, repeatedImages } = slide.presentation
  const path = getImagePath(slide, findChild(element, 'blipFill', 'a:blip'))
  if (kind !== 'picture' || !repeatedImages.has(path)) return false

  const middle = (box.y + box.height / 2) / slideBox.height
  return getArea(box) < MAX_LOGO_AREA * getArea(slideBox) && (middle < BAND || middle > 1 - BAND)
}

/** Without a title placeholder, takes the first slide's largest text, or another slide's topmost or only one. */
export function findTitle(shapes: SourceShape[], slide: SourceSlide): SourceShape | undefined {
  const texts = shapes.filter(({ text }) => text)
  const title = texts.find(({ placeholder }) => placeholder === 'title' || placeholder === 'ctrTitle')
  if (title) return title

  const getTop = ({ textBox, box }: SourceShape) => (textBox ?? box).y
  const getSize = (shape: SourceShape) => readShapeParagraphs(shape, slide)[0]?.size ?? 0
  const isFirst = slide.number === 1
  const [best] = texts.toSorted((a, b) => (isFirst ? getSize(b) - getSize(a) : 0) || getTop(a) - getTop(b))
  if (!best || !['text', 'shape'].includes(best.kind) || best.text.length > MAX_TITLE_LENGTH) return undefined

  const isAtTop = getTop(best) < BAND * slide.presentation.box.height
  const isAlone = shapes.every(shape => shape === best || (shape.kind === 'text' && !shape.text))
  const isOneLine = !best.text.includes('\n') && (isAtTop || isAlone)
  return isOneLine || (isFirst && !best.placeholder) ? best : undefined
}
