/** Sizes the images that stay in a table's cells. Sizes are in em, so they follow the table's font on slides and pages. */
import type { Image, Nodes, Table, TableCell } from 'mdast'
import { isMediaFile } from '../../model/media.ts'
import { withData } from '../../model/nodes.ts'
import { findNodes, rewriteTree } from '../../model/tree.ts'
import { table as tableType } from '../../text/measure/geometry.ts'
import { flattenInline } from '../../text/prose/split-sentences.ts'

/** In px. */
const MAX_ICON_SIZE = 64
/** An icon fits in a line of text. */
const ICON_HEIGHT = 1.15
const THUMBNAIL_HEIGHT = 3
/** A column of symbols has at most this many that appear only once. */
const MAX_SINGLE_SYMBOLS = 2
/** The columns share this width, and the rows of a short table this height. */
const TABLE_SPACE = { width: 28, height: 9 }

/** Drawings have clicks and videos have controls, so they need the width of a slide. */
export function canShrink({ url, data }: Image): boolean {
  return !data?.drawing && !isMediaFile(url)
}

function getAspectRatio({ data: { width, height } = {} }: Image): number {
  return width && height ? width / height : 1
}

/** In px: the height that the author gave an image, or else its own. */
function getPageHeight({ data }: Image): number {
  return data?.pageHeight ?? data?.height ?? Infinity
}

export function isIcon(image: Image): boolean {
  return getPageHeight(image) <= MAX_ICON_SIZE
}

/** Lists the images that share a line with text. */
function listInlineImages(cell: TableCell): Image[] {
  const lines: TableCell['children'][] = [[]]
  for (const child of cell.children) {
    if (child.type === 'break') lines.push([])
    else lines.at(-1)?.push(child)
  }

  return lines.filter(line => flattenInline(line).trim() !== '').flatMap(line => findNodes(line, 'image'))
}

function findRepeatedUrls(table: Table): Set<string> {
  const seen = new Set<string>()
  const repeated = new Set<string>()
  for (const { url } of findNodes(table, 'image')) (seen.has(url) ? repeated : seen).add(url)
  return repeated
}

/**
 * A table repeats a symbol, such as a tick, however large its file is. The column decides, so that its only cross matches
 * the ticks, and a photo that two rows share matches the other photos.
 */
function findSymbolColumns(table: Table): boolean[] {
  const repeatedUrls = findRepeatedUrls(table)
  const urlsByColumn: string[][] = []
  for (const row of table.children) {
    for (const [column, cell] of row.children.entries()) {
      const inlineImages = new Set(listInlineImages(cell))
      const images = findNodes(cell, 'image').filter(image => !isIcon(image) && !inlineImages.has(image))
      const urls = (urlsByColumn[column] ??= [])
      for (const { url } of images) urls.push(url)
    }
  }

  return urlsByColumn.map(urls => {
    const singles = urls.filter(url => !repeatedUrls.has(url)).length
    return singles < urls.length && singles <= MAX_SINGLE_SYMBOLS
  })
}

/** Gives each image that can shrink a `cellSize`: the height of a line for an icon, and of a row for any other. */
export function sizeCellImages(table: Table): Table {
  const isSymbolColumn = findSymbolColumns(table)

  function sizeCell(cell: TableCell, column: number, rowHeight: number, columnWidth: number): TableCell {
    const images = findNodes(cell, 'image')
    if (images.length === 0) return cell

    const inlineImages = new Set(listInlineImages(cell))
    const maxHeight = Math.max(ICON_HEIGHT, Math.min(rowHeight, TABLE_SPACE.height / images.length))

    function sizeImage(image: Nodes): Image | undefined {
      if (image.type !== 'image' || !canShrink(image)) return undefined

      const isSymbol = isIcon(image) || inlineImages.has(image) || isSymbolColumn[column]
      const wanted = isSymbol ? ICON_HEIGHT : Math.min(maxHeight, getPageHeight(image) / tableType.size)
      const ratio = getAspectRatio(image)
      const height = Number(Math.min(wanted, columnWidth / ratio).toPrecision(3))
      return withData(image, { cellSize: { width: height * ratio, height } })
    }

    return rewriteTree(cell, { enter: sizeImage })
  }

  const bodyRowHeight = Math.max(THUMBNAIL_HEIGHT, TABLE_SPACE.height / (table.children.length - 1))
  const children = table.children.map((row, index) => {
    const rowHeight = index === 0 ? THUMBNAIL_HEIGHT : bodyRowHeight
    const columnWidth = TABLE_SPACE.width / row.children.length
    return { ...row, children: row.children.map((cell, column) => sizeCell(cell, column, rowHeight, columnWidth)) }
  })
  return { ...table, children }
}
