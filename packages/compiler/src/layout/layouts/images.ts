import type { Image, Paragraph, RootContent } from 'mdast'
import type { ImageBlock } from '../../model/blocks.ts'
import type { Json } from '../../model/deck-config.ts'
import type { Slide } from '../../model/slide.ts'
import type { Arrangement, SlideContent, SlideSpace } from './definition.ts'
import { isImageBlock } from '../../model/blocks.ts'
import { formatLabel } from '../../model/generated-labels.ts'
import { isMediaFile } from '../../model/media.ts'
import { createText } from '../../model/nodes.ts'
import { body, columns } from '../../text/measure/geometry.ts'
import { measureBlocks } from '../../text/measure/heights.ts'
import {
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

const BESIDE = { width: 350, gap: 22, image: { width: 436, height: 428 } }
/** The white plate's padding and border. */
const PLATE = 26

/** Whether a long title and a caption would leave an image smaller than it is beside them. */
function isLargerBeside(image: Image, content: SlideContent, space: SlideSpace): boolean {
  const ratio = getAspectRatio(image)
  const beside = Math.min(BESIDE.image.width, BESIDE.image.height * ratio)
  const hasSize = image.data?.width !== undefined && !image.data.drawing && !isMediaFile(image.url)
  return (
    hasSize &&
    content.lead.length > 0 &&
    content.closing.length === 0 &&
    beside > (getFigureHeight(content, space) - PLATE) * ratio
  )
}

/** The title and text in a column beside the image. Otherwise the title stays at the top. */
export function arrangeImageBesideText(content: SlideContent, space: SlideSpace): Arrangement | undefined {
  const { lead, figure, figures, closing } = content
  const isImage = figure !== undefined && isImageBlock(figure)
  const isChosen = isImage && (space.isRequested || isLargerBeside(figure.children[0], content, space))
  if (!isChosen && !hasTextBesideImage(content)) return undefined
  const blocks = [...lead, ...figures.filter(block => !isImageBlock(block)), ...closing]
  for (const [size, text] of [
    ['medium', 25],
    ['normal', 22],
    ['small', 20],
  ] as const) {
    const height = getFullHeight(space) - BESIDE.gap - measureBlocks(blocks, BESIDE.width - 8, body, size)
    const title = [38, 32].find(px => measureDisplay(space.title, px, BESIDE.width) <= height)
    if (title) return { sizes: { title, text }, props: { size, caption: blocks.length, closing: 0 } }
  }
  return undefined
}

/** An image cropped to run from edge to edge above its title. Only on request: nothing tells a photograph from a chart. */
export function arrangePhoto({ lead, figure, closing }: SlideContent, space: SlideSpace): Arrangement | undefined {
  if (!space.isRequested || !figure || !isImageBlock(figure) || figure.children[0].data?.drawing) return undefined
  // All the text is below the photograph.
  return measureCaption([...lead, ...closing]) <= getCaptionHeight(2) ? { sizes: {}, props: { closing: 0 } } : undefined
}

/** Shrinks a diagram's title and closing line to one line each, because a second line would shrink the diagram. */
export function getDiagramProps({ title, slots, layout }: Slide, closing: RootContent[]): { [key: string]: Json } {
  const [block] = slots[0]?.nodes ?? []
  if (layout !== 'picture' || !block || !isImageBlock(block) || !block.children[0].data?.drawing) return {}
  const titleSize = [38, 34].find(px => measureDisplay(title, px, columns.full, { maxLines: 1 }) < Infinity) ?? 32
  const line = closing.flatMap(block => (block.type === 'paragraph' ? block.children : []))
  const closingSize = [25, 22].find(px => measureText(line, px, columns.full, 1) < 2 * px) ?? 20
  return { ...(titleSize < 38 && { titleSize }), ...(closingSize < 25 && { closingSize }) }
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

/** Stands in for images that are missing or on another site. */
export function arrangePlaceholder(content: SlideContent, space: SlideSpace): Arrangement | undefined {
  const { lead, figures, closing } = content
  if (figures.length === 0 || !figures.every(({ data }) => data?.missing)) return undefined
  const blocks = figures.map(block => (block.type === 'paragraph' ? labelRemoteImage(block, space.language) : block))
  const height = measureBlocks(blocks, columns.full - 2 * PLACEHOLDER_PADDING, body, 'normal') + 2 * PLACEHOLDER_PADDING
  return height <= getFigureHeight(content, space) ? { sizes: {}, body: [...lead, ...blocks, ...closing] } : undefined
}
