/** Writes the converted slides as one article. */
import type { Image, Paragraph, RootContent } from 'mdast'
import type { Box } from '../../pptx/types.ts'
import type { ImportTarget } from '../import-target.ts'
import type { SlideBlock } from './arrange-items.ts'
import type { ConvertedSlide } from './convert-slide.ts'
import type { Figure } from './figures/types.ts'
import { createText, toPlainText } from '#compiler/source'
import { groupAdjacent } from '../office/spans-to-markdown.ts'
import { formatFrontmatter, serializeImported, serializeShown } from '../serialize-markdown.ts'
import { createRaw } from './arrange-items.ts'
import { MAX_IMAGES_IN_ROW } from './figures/join-images.ts'

type RenderedFigures = Map<Figure, Paragraph[]>

interface Cover {
  subtitle: string
  image?: string
  hasOtherImages: boolean
}

const MAX_SUBTITLE_LENGTH = 250
/** In points. A smaller picture is a logo or an icon. */
const MIN_COVER_IMAGE_WIDTH = 200
/** A wider image would be too small to read beside another. */
const MAX_ASPECT_IN_ROW = 2.5

const isImage = (block: RootContent): block is Paragraph & { children: [Image] } =>
  block.type === 'paragraph' && block.children[0]?.type === 'image'

export function listFigures(slides: ConvertedSlide[]): Figure[] {
  return slides.flatMap(({ body }) => body.flatMap(block => (block.type === 'figure' ? block.figure : [])))
}

function resolveBlock(block: SlideBlock, figures: RenderedFigures): RootContent[] {
  if (block.type === 'figure') return figures.get(block.figure) ?? []
  return [block.type === 'picture' ? { type: 'paragraph', children: [block.image] } : block]
}

function getImageBox(block: SlideBlock): Box | undefined {
  if (block.type === 'figure') return block.figure.box
  return block.type === 'picture' ? block.box : undefined
}

function fitsInRow(block: SlideBlock): boolean {
  const box = getImageBox(block)
  return box !== undefined && box.width <= MAX_ASPECT_IN_ROW * box.height
}

/** Puts adjacent images on one line, so that they share a slide. */
function resolveBody(body: SlideBlock[], figures: RenderedFigures): RootContent[] {
  return groupAdjacent(body, fitsInRow).flatMap(({ key, items }): RootContent[] => {
    const blocks = items.flatMap(block => resolveBlock(block, figures))
    if (!key || blocks.length > MAX_IMAGES_IN_ROW || !blocks.every(isImage)) return blocks

    const images = blocks.flatMap(({ children }) => [createText(' '), ...children])
    return [{ type: 'paragraph', children: images.slice(1) }]
  })
}

function writeSection({ title, layout, isHidden, privateBlocks }: ConvertedSlide, body: RootContent[]): string {
  const isDivider = layout === 'secHead' && body.length === 0
  return serializeShown([
    { type: 'heading', depth: 2, children: title },
    ...(isHidden ? [createRaw('<!-- slide: hide -->')] : []),
    ...(isDivider ? [createRaw('<!-- slide: layout section -->')] : []),
    ...body,
    ...privateBlocks,
  ])
}

/** Returns undefined if the slide has more than a cover can hold. */
function readCover({ title, layout, body }: ConvertedSlide, figures: RenderedFigures): Cover | undefined {
  const isLarge = (block: SlideBlock) => (getImageBox(block)?.width ?? 0) >= MIN_COVER_IMAGE_WIDTH
  const blocks = body.flatMap(block => resolveBlock(block, figures))
  const images = blocks.filter(isImage)
  const texts = blocks.filter(block => !isImage(block) && block.type !== 'html')
  const lines = texts.flatMap(block =>
    block.type === 'paragraph' ? groupAdjacent(block.children, ({ type }) => type === 'break') : [],
  )
  const subtitle = lines.flatMap(({ key, items }) => (key ? [] : toPlainText(items).trim() || [])).join(' · ')

  const isPlain = texts.every(({ type }) => type === 'paragraph') && subtitle.length <= MAX_SUBTITLE_LENGTH
  if (title.length === 0 || !isPlain || (layout !== 'title' && images.length > 0)) return undefined

  const [node] =
    body
      .filter(isLarge)
      .flatMap(block => resolveBlock(block, figures))
      .find(isImage)?.children ?? []
  const image = node?.type === 'image' ? node.url : undefined
  return { subtitle, image, hasOtherImages: images.length > (image ? 1 : 0) }
}

const isEmpty = ({ title, body, privateBlocks }: ConvertedSlide) =>
  title.length + body.length + privateBlocks.length === 0

export function writeMarkdown(
  converted: ConvertedSlide[],
  figures: RenderedFigures,
  report: ImportTarget['reportOmission'],
): string {
  converted.filter(isEmpty).forEach(({ number }) => report('slide that shows only its design', number))
  const slides = converted.filter(slide => !isEmpty(slide))

  const first = slides.find(({ isHidden }) => !isHidden)
  const cover = first && readCover(first, figures)
  if (cover?.hasOtherImages) report('logo or further picture on the cover', first?.number)

  for (const { title, number } of slides)
    if (title.length === 0) report("slide without a title, which shows the deck's (type one after its ##)", number)

  const frontmatter = formatFrontmatter({
    title: first && toPlainText(first.title),
    subtitle: cover?.subtitle,
    image: cover?.image,
    density: 'slides',
  })
  const coverNotes = first && cover ? serializeImported(first.privateBlocks) : ''
  const sections = slides
    .filter(slide => !cover || slide !== first)
    .map(slide => writeSection(slide, resolveBody(slide.body, figures)))

  return frontmatter + [coverNotes, ...sections].filter(Boolean).join('\n')
}
