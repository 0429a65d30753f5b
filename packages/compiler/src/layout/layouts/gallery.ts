import type { Image, Nodes, Paragraph, PhrasingContent, Table, TableCell, TableRow } from 'mdast'
import type { ImageBlock } from '../../model/blocks.ts'
import type { Slide } from '../../model/slide.ts'
import { createText, toPlainText } from '../../model/nodes.ts'
import { hasNode } from '../../model/tree.ts'
import { columns } from '../../text/measure/geometry.ts'
import { countLines, toTextRuns, weights } from '../../text/measure/text-metrics.ts'
import { canShrink, isIcon } from './cell-images.ts'

/** One of several images that are shown side by side. */
export interface GalleryItem {
  image: ImageBlock
  caption: Paragraph
}

const MAX_IMAGES = 4
/** In px, as in side-by-side.css. */
const GAP = 24
const CAPTION_SIZE = 20
const MAX_CAPTION_LINES = 4
const RE_PLACEHOLDER_ALT = /\.(?:png|jpe?g|gif|svg|webp|avif)$|^(?:image|img|picture|screenshot|alt(?: text)?|bg\b.*)$/i

/** Whether images can share a slide. */
export function canShareSlide(images: Image[]): boolean {
  return images.length >= 2 && images.length <= MAX_IMAGES && images.every(canShrink)
}

function fitsBelowImage(caption: PhrasingContent[], count: number): boolean {
  const width = (columns.full - GAP * (count - 1)) / count
  return countLines(toTextRuns(caption, CAPTION_SIZE, weights.strong), width) <= MAX_CAPTION_LINES
}

/** Uses alt texts as captions, unless one is missing, a file name or a long description. */
export function captionWithAltText(images: ImageBlock[]): GalleryItem[] {
  const texts = images.map(image => toPlainText(image))
  const isUsable = texts.every(
    text => text !== '' && !RE_PLACEHOLDER_ALT.test(text) && fitsBelowImage([createText(text)], images.length),
  )
  return images.map((image, i) => ({
    image,
    caption: { type: 'paragraph', children: isUsable ? [createText(texts[i]!)] : [], data: { excerpt: true } },
  }))
}

function getImages({ children }: TableCell): Image[] {
  return children.filter(child => child.type === 'image')
}

function isImageRow({ children }: TableRow): boolean {
  const images = children.flatMap(getImages)
  return children.every(cell => getImages(cell).length === 1) && canShareSlide(images) && !images.some(isIcon)
}

/** Joins the text of a column's cells, one line each. */
function createCaption(cells: TableCell[]): Paragraph {
  const lines = cells
    .map(({ children }) => children.filter(({ type }) => type !== 'image'))
    .map(line =>
      line.slice(
        line.findIndex(node => toPlainText(node) !== ''),
        line.findLastIndex(node => toPlainText(node) !== '') + 1,
      ),
    )
    .filter(line => line.length > 0)
  const children = lines.flatMap((line, i): PhrasingContent[] => (i > 0 ? [{ type: 'break' }, ...line] : line))
  return { type: 'paragraph', children, position: cells[0]?.position }
}

export function containsImage(node: Nodes): boolean {
  return hasNode(node, ({ type }) => type === 'image')
}

/** Parses a table with one row of images. The text in each image's column becomes its caption. */
export function parseGallery({ children: rows }: Table): GalleryItem[] | undefined {
  const [imageRow, ...others] = rows.filter(containsImage)
  if (!imageRow || others.length > 0 || !isImageRow(imageRow)) return undefined
  const count = imageRow.children.length
  const items = imageRow.children.map((cell, column): GalleryItem => ({
    image: { type: 'paragraph', children: [getImages(cell)[0]!], position: cell.position },
    caption: createCaption(rows.flatMap(row => row.children[column] ?? [])),
  }))
  const fits =
    rows.every(row => row.children.length <= count) &&
    items.every(({ caption }) => !containsImage(caption) && fitsBelowImage(caption.children, count))
  if (!fits) return undefined
  return items.some(({ caption }) => caption.children.length > 0)
    ? items
    : captionWithAltText(items.map(({ image }) => image))
}

/** Splits a table of images into one table per row of images. Returns undefined for any other table. */
export function splitIntoGalleries(table: Table): Table[] | undefined {
  const rows = table.children.filter(row => containsImage(row) || toPlainText(row) !== '')
  const count = rows.filter(containsImage).length
  if (count === 0 || rows.length % count !== 0) return undefined
  const size = rows.length / count
  const tables = Array.from({ length: count }, (_, i) => ({ ...table, children: rows.slice(i * size, (i + 1) * size) }))
  return tables.every(parseGallery) ? tables : undefined
}

/** Returns the layout, slot and frontmatter of a slide with images side by side. */
export function arrangeGallery(items: GalleryItem[]): Pick<Slide, 'layout' | 'slots' | 'props'> {
  const hasCaptions = items.some(({ caption }) => caption.children.length > 0)
  // A blank caption holds its grid cell, so that the next caption stays below its own image.
  const nodes = items.flatMap(({ image, caption }) =>
    hasCaptions
      ? [image, caption.children.length > 0 ? caption : { ...caption, children: [createText('\u200B')] }]
      : [image],
  )
  return { layout: 'picture', slots: [{ name: 'picture', nodes }], props: { gallery: items.length } }
}
