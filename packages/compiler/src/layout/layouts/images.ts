import type { Image, Paragraph, RootContent } from 'mdast'
import type { ImageBlock } from '../../model/blocks.ts'
import type { Json } from '../../model/deck-config.ts'
import type { Slide } from '../../model/slide.ts'
import type { Arrangement, SlideContent, SlideSpace } from './definition.ts'
import { isImageBlock, isText } from '../../model/blocks.ts'
import { formatLabel } from '../../model/generated-labels.ts'
import { isMediaFile } from '../../model/media.ts'
import { createText, toPlainText } from '../../model/nodes.ts'
import { getSlideBlocks } from '../../model/slide.ts'
import { findNodes } from '../../model/tree.ts'
import { body, columns, gaps } from '../../text/measure/geometry.ts'
import { measureBlocks } from '../../text/measure/heights.ts'
import { getMaxImageWidth } from '../../text/measure/image-width.ts'
import { splitCredits } from './credits.ts'
import {
  findOneLineTitleSize,
  getCaptionHeight,
  getFigureHeight,
  getFullHeight,
  measureCaption,
  measureDisplay,
  measureText,
} from './measure.ts'

/** Whether an image needs the full slide width, with its text above it. */
export function isPanorama({ children: [{ data }] }: ImageBlock): boolean {
  // A diagram's labels shrink with its width.
  if (data?.drawing) return (data.width ?? 0) > columns.picture
  return (data?.width ?? 1) / (data?.height ?? 1) > 1.9
}

function getAspectRatio({ data }: Image): number {
  return (data?.width ?? 1) / (data?.height ?? 1)
}

/** A wider image is larger below a short caption than beside it. */
const MAX_RATIO_BESIDE_TEXT = 1.35

/** Whether the content is one image, with lists or text that are better beside it than above it. */
export function hasTextBesideImage({ lead, figures, closing }: SlideContent): boolean {
  const [block, ...others] = figures.filter(isImageBlock)
  const lists = figures.filter(figure => figure !== block)
  if (!block || others.length > 0 || lists.some(({ type }) => type !== 'list' && type !== 'paragraph')) return false
  if (lists.length > 0) return true
  const [image] = block.children
  const isWide = !image.data?.drawing && getAspectRatio(image) > MAX_RATIO_BESIDE_TEXT
  return !isPanorama(block) && measureCaption([...lead, ...closing]) > (isWide ? getCaptionHeight(2) : 0)
}

/** The space for the title and the text, and for the image beside them. */
interface SideColumn {
  width: number
  titleSizes: number[]
  image: { width: number; height: number }
  props?: { sideWidth: number }
}

const COLUMN: SideColumn = { width: 350, titleSizes: [38, 32], image: { width: 436, height: 428 } }
/** Leaves a landscape image more room than a title above it would. */
const NARROW_COLUMN: SideColumn = {
  width: 250,
  titleSizes: [38, 32, 28],
  image: { width: 576, height: 428 },
  props: { sideWidth: 330 },
}
const TEXT_SIZES = [
  ['medium', 25],
  ['normal', 22],
  ['small', 20],
] as const
/** Between the title and the text. */
const COLUMN_GAP = 22
/** The white plate's padding and border. */
const PLATE = 26
/** An image that keeps this share of its width doesn't look smaller. */
const SAME_SIZE = 0.89

function getWidthIn(image: Image, { width, height }: SideColumn['image']): number {
  const maxWidth = image.data?.drawing ? (image.data.width ?? 0) : getMaxImageWidth(image)
  return Math.min(width, height * getAspectRatio(image), maxWidth)
}

function getWidthBelow(image: Image, content: SlideContent, space: SlideSpace): number {
  return getWidthIn(image, { width: columns.full - PLATE, height: getFigureHeight(content, space) - PLATE })
}

/** Finds the only figure among text and lists. A video's size isn't known. */
function findSizedImage({ figures }: SlideContent): Image | undefined {
  const [block, ...others] = figures.filter(isImageBlock)
  const isAlone = others.length === 0 && figures.every(({ type }) => type === 'list' || type === 'paragraph')
  const image = isAlone ? block?.children[0] : undefined
  return image?.data?.width !== undefined && !isMediaFile(image.url) ? image : undefined
}

/** A diagram is drawn for its room. */
function findScalableImage(content: SlideContent): Image | undefined {
  const image = findSizedImage(content)
  return image?.data?.drawing ? undefined : image
}

function listTextBlocks({ lead, figures, closing }: SlideContent): RootContent[] {
  return [...lead, ...figures.filter(block => !isImageBlock(block)), ...closing]
}

function arrangeInColumn(
  blocks: RootContent[],
  space: SlideSpace,
  column: Omit<SideColumn, 'image'>,
): Arrangement | undefined {
  const { width, titleSizes } = column

  for (const [size, text] of TEXT_SIZES) {
    const height = getFullHeight(space) - COLUMN_GAP - measureBlocks(blocks, width - 8, body, size)
    const title = titleSizes.find(px => measureDisplay(space.title, px, width) <= height)
    if (title) return { sizes: { title, text }, props: { size, caption: blocks.length, closing: 0, ...column.props } }
  }
  return undefined
}

/** Whether an image has more text than a caption can hold. */
function hasBodyText(content: SlideContent): boolean {
  const { lead, figures, closing } = content
  return figures.length > 1 || measureCaption([...lead, ...closing]) > getCaptionHeight(3) + gaps.paragraph
}

/** Text that follows an image stays below it, unless a list precedes the image too. */
function divideRows(content: SlideContent): { caption: Paragraph[]; blocks: RootContent[]; pictureAt: string } {
  const blocks = listTextBlocks(content)
  const imageOrder = content.figures.find(isImageBlock)?.data?.order ?? Infinity
  const before = blocks.filter(({ data }) => (data?.order ?? 0) < imageOrder)

  return before.length < blocks.length && before.every(isText)
    ? { caption: before, blocks: blocks.slice(before.length), pictureAt: 'top' }
    : { caption: [], blocks, pictureAt: 'bottom' }
}

/** The text and the image each at full width, if the image is then clearly larger than in half of the slide. */
function arrangeInRows(content: SlideContent, space: SlideSpace): (Arrangement & { imageWidth: number }) | undefined {
  const image = findSizedImage(content)
  if (!image || image.data?.svgDrawing || space.isRequested || !hasBodyText(content)) return undefined

  const { caption, blocks, pictureAt } = divideRows(content)
  const room = space.height - measureCaption(caption) - gaps.block - PLATE

  const options = TEXT_SIZES.map(([size]) => {
    const height = room - measureBlocks(blocks, columns.full, body, size)
    const imageWidth = getWidthIn(image, { width: columns.full - PLATE, height })
    return { sizes: {}, props: { size, pictureAt, caption: caption.length }, imageWidth }
  }).filter(({ imageWidth }) => SAME_SIZE * imageWidth > getWidthIn(image, COLUMN.image))

  // The largest text that doesn't cost the image its size.
  return options.find(({ imageWidth }) => imageWidth >= SAME_SIZE * options.at(-1)!.imageWidth)
}

/** Applies only if no word has to break, and the image is clearly larger than in any other arrangement. */
function arrangeInNarrowColumn(content: SlideContent, space: SlideSpace): Arrangement | undefined {
  const image = findScalableImage(content)
  if (!image || space.isVerbatim) return undefined

  const below = arrangeInRows(content, space)?.imageWidth ?? (content.figure ? getWidthBelow(image, content, space) : 0)
  const elsewhere = Math.max(below, getWidthIn(image, COLUMN.image))
  if (elsewhere >= SAME_SIZE * getWidthIn(image, NARROW_COLUMN.image)) return undefined

  const arrangement = arrangeInColumn(listTextBlocks(content), space, NARROW_COLUMN)
  const paragraphs = findNodes([...content.lead, ...content.figures, ...content.closing], 'paragraph').filter(isText)
  const size = arrangement?.sizes.text ?? 0
  const breaksWord = paragraphs.some(({ children }) => measureText(children, size, NARROW_COLUMN.width, 1) === Infinity)
  return breaksWord ? undefined : arrangement
}

/** Whether a long title and a caption would leave an image smaller than it is beside them. */
function isLargerBeside(content: SlideContent, space: SlideSpace): boolean {
  const image = findScalableImage(content)
  if (!image || content.lead.length === 0 || content.closing.length > 0) return false

  return getWidthIn(image, COLUMN.image) > getWidthBelow(image, content, space)
}

/** The title and text in a column beside the image, or above a wide one. Otherwise the title stays at the top. */
export function arrangeImageBesideText(content: SlideContent, space: SlideSpace): Arrangement | undefined {
  const isImage = content.figure !== undefined && isImageBlock(content.figure)
  const isChosen = (isImage && (space.isRequested || isLargerBeside(content, space))) || hasTextBesideImage(content)

  return (
    arrangeInNarrowColumn(content, space) ??
    arrangeInRows(content, space) ??
    (isChosen ? arrangeInColumn(listTextBlocks(content), space, COLUMN) : undefined)
  )
}

/** Whether an image is smaller with its text than with a caption of one line, wherever the text goes. */
export function isShrunkByText(content: SlideContent, space: SlideSpace): boolean {
  const image = findScalableImage(content)
  if (!image || arrangeInNarrowColumn(content, space)) return false

  const alone = getWidthIn(image, { width: columns.full - PLATE, height: space.height - getCaptionHeight(1) - PLATE })
  const isBeside = hasTextBesideImage(content) || isLargerBeside(content, space)
  const width = isBeside ? getWidthIn(image, COLUMN.image) : getWidthBelow(image, content, space)
  return (arrangeInRows(content, space)?.imageWidth ?? width) < SAME_SIZE * alone
}

/** An outline's credit is still among its text, but takes none of that room. */
function listPhotoText(content: SlideContent, { isVerbatim, language }: SlideSpace): RootContent[] {
  const blocks = listTextBlocks(content)
  return isVerbatim ? splitCredits(blocks, language).text : blocks
}

const HALF_COLUMN = { width: 394, titleSizes: [44, 38, 32] }

/** An image cropped to fill half of the slide, beside its title and text. Its footnotes lie on the image. */
export function arrangeHalfPhoto(content: SlideContent, space: SlideSpace): Arrangement | undefined {
  if (!space.isRequested || !findScalableImage(content)) return undefined
  return arrangeInColumn(listPhotoText(content, space), { ...space, footnoteHeight: 0 }, HALF_COLUMN)
}

/** An image cropped to run from edge to edge above its title. Only on request: nothing tells a photograph from a chart. */
export function arrangePhoto(content: SlideContent, space: SlideSpace): Arrangement | undefined {
  const { figure } = content
  if (!space.isRequested || !figure || !isImageBlock(figure) || figure.children[0].data?.drawing) return undefined

  // All the text is below the photograph.
  const text = listPhotoText(content, space).filter(isText)
  return measureCaption(text) <= getCaptionHeight(2) ? { sizes: {}, props: { closing: 0 } } : undefined
}

const RE_QUESTION_END = /[?？؟]$/
/** A question's band in layout-parts.css leaves room for the page number. */
const QUESTION_WIDTH = columns.full - 120

function fitClosingLine(closing: RootContent[], width: number): { closingSize?: number } {
  const line = closing.flatMap(block => (block.type === 'paragraph' ? block.children : []))
  const closingSize = [25, 22].find(px => measureText(line, px, width, 1) < 2 * px) ?? 20
  return closingSize < 25 ? { closingSize } : {}
}

/** Shrinks a diagram's title and closing line to one line each, because a second line would shrink the diagram. */
export function getDiagramProps(slide: Slide, closing: RootContent[]): { [key: string]: Json } {
  const { title, slots, layout } = slide
  const hasDrawing = findNodes(getSlideBlocks(slide), 'image').some(({ data }) => data?.svgDrawing)
  const isOnBand = hasDrawing && RE_QUESTION_END.test(toPlainText(closing))
  const question = isOnBand ? fitClosingLine(closing, QUESTION_WIDTH) : {}

  const [block] = slots[0]?.nodes ?? []
  if (layout !== 'picture' || !block || !isImageBlock(block) || !block.children[0].data?.drawing) return question

  const mayWrap = measureDisplay(title, 38, columns.full, { maxLines: 1 }) === Infinity
  return {
    ...(mayWrap && { titleSize: findOneLineTitleSize(title) ?? 32 }),
    ...fitClosingLine(closing, columns.full),
    ...question,
  }
}

/** The frame around a placeholder's text, on each side. */
const PLACEHOLDER_PADDING = 32

/** A remote image is only a link, so it gets a label that says what it stands for. */
function labelRemoteImage(block: Paragraph, language: string): Paragraph {
  const [link, ...others] = block.children
  if (link?.type !== 'link' || others.length > 0 || !URL.canParse(link.url)) return block
  const label = formatLabel('remote-image', language, { host: new URL(link.url).host })
  return { ...block, children: [createText(label), { type: 'break' }, link] }
}

/** Shows a placeholder for images that are missing or on another site. */
export function arrangePlaceholder(content: SlideContent, space: SlideSpace): Arrangement | undefined {
  const { lead, figures, closing } = content
  if (figures.length === 0 || !figures.every(({ data }) => data?.missing)) return undefined
  const blocks = figures.map(block => (block.type === 'paragraph' ? labelRemoteImage(block, space.language) : block))
  const height = measureBlocks(blocks, columns.full - 2 * PLACEHOLDER_PADDING, body, 'normal') + 2 * PLACEHOLDER_PADDING
  return height <= getFigureHeight(content, space) ? { sizes: {}, body: [...lead, ...blocks, ...closing] } : undefined
}
