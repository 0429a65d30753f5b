import type { Blockquote, Image, Link, List, ListItem, Nodes, Paragraph, PhrasingContent, RootContent } from 'mdast'
import type { ImageBlock } from '../../model/blocks.ts'
import { isCaption, isCredit, isImageBlock, isNotesOnly } from '../../model/blocks.ts'
import { getRules } from '../../model/layout-rules.ts'
import { createText, mergeTextNodes, toPlainText } from '../../model/nodes.ts'
import { replaceImagesWithAlt } from '../../transform/images/resolve-images.ts'
import { repeatBlock } from '../fit/list-slices.ts'
import { canShareSlide, splitIntoGalleries } from '../layouts/gallery.ts'

/**
 * Normalizes a section's blocks for slides: images get their own block, quotes with more than prose are unwrapped,
 * lists are split at items with code or tables, and thematic breaks and empty paragraphs are dropped.
 */
export function normalizeBlocks(blocks: RootContent[]): RootContent[] {
  return moveCaptionsUp(
    blocks.flatMap((block, at) => (isPlot(block, blocks[at - 1]) ? [block] : keepPause(block, normalizeBlock(block)))),
  ).map((block, order, all) => {
    const data = { ...block.data, order, ...(isCredit(block) && { skipped: true }) }
    return { ...block, data: isImageBlock(block) ? { ...data, ...describeImage(all[order - 1]) } : data } as RootContent
  })
}

/** Returns what the block above an image says about it. */
function describeImage(above: RootContent | undefined): RootContent['data'] {
  if (above?.type !== 'paragraph' || isImageBlock(above) || isNotesOnly(above)) return {}
  if (isCredit(above)) return { credit: above.children }
  return above.data?.isFigureLabel ? { hasCaption: true } : {}
}

/** A pause belongs before the first of the blocks that `original` became. */
function keepPause(original: RootContent, blocks: RootContent[]): RootContent[] {
  const follows = original.data?.follows
  return follows
    ? blocks.map(
        (block, i) => ({ ...block, data: { ...block.data, follows: i === 0 ? follows : undefined } }) as RootContent,
      )
    : blocks
}

/** An image in the column beside a code block is its output, and stays in that column. */
function isPlot(block: RootContent, previous: RootContent | undefined): boolean {
  const [side, previousSide] = [block.data?.side, previous?.data?.side]
  return (
    isImageBlock(block) &&
    previous?.type === 'code' &&
    side?.at === 1 &&
    previousSide?.at === 0 &&
    side.group === previousSide.group
  )
}

/** Moves a caption before its image or table, so that it appears on that slide and not on the next. */
function moveCaptionsUp(blocks: RootContent[]): RootContent[] {
  const isCaptionAt = (at: number) => {
    const [above, block] = [blocks[at - 1], blocks[at]]
    return (
      above !== undefined &&
      block !== undefined &&
      isCaption(block) &&
      !block.data?.describesNext &&
      !isPlot(above, blocks[at - 2]) &&
      (isImageBlock(above) || (above.type === 'table' && block.data?.caption === true))
    )
  }
  return blocks.flatMap((block, at) =>
    isCaptionAt(at) ? [] : isCaptionAt(at + 1) ? [blocks[at + 1]!, block] : [block],
  )
}

function normalizeBlock(block: RootContent): RootContent[] {
  if (block.type === 'thematicBreak' || block.type === 'html' || block.type === 'yaml' || block.type === 'definition')
    return []
  if (isNotesOnly(block)) return [toNoteBlock(block)]
  if (block.type === 'paragraph') return splitAfterCaptions(block).flatMap(splitImages)
  if (block.type === 'heading')
    return [{ ...block, type: 'paragraph', children: [{ type: 'strong', children: block.children }] } as Paragraph]
  if (block.type === 'blockquote') return unwrapQuote(block)
  if (block.type === 'list') return splitList(block)
  const galleries = block.type === 'table' ? splitIntoGalleries(block) : undefined
  if (galleries) return galleries
  if (block.type === 'table' && toPlainText(block) === '') return []
  if (block.type === 'table')
    return [replaceImagesWithAlt(block), ...findImages(block).map(image => createImageBlock(image, block))]
  if (block.type === 'code' || block.type === 'math') return [block]
  return toPlainText(block) === ''
    ? []
    : [{ type: 'paragraph', children: [createText(toPlainText(block), block)], position: block.position }]
}

/** Replaces images with text, because notes can't show them. */
export function toNoteBlock(block: RootContent): RootContent {
  return { ...replaceImagesWithAlt(block), data: block.data } as RootContent
}

/** Whether a paragraph has an image before any text, so that its text is a caption. */
function startsWithImage(block: Paragraph): boolean {
  const first = block.children.find(child => child.type === 'image' || toPlainText(child).trim() !== '')
  return first?.type === 'image' && getRules(block).captionsLeadingImages
}

/** Splits a paragraph of images and captions before each image that starts a line after a caption. */
function splitAfterCaptions(block: Paragraph): Paragraph[] {
  if (!startsWithImage(block)) return [block]
  const runs: PhrasingContent[][] = [[]]
  let hasCaption = false
  let startsLine = false
  for (const child of block.children) {
    if (child.type === 'image' && hasCaption && startsLine) runs.push([])
    runs.at(-1)!.push(child)
    hasCaption = child.type !== 'image' && (hasCaption || toPlainText(child).trim() !== '')
    startsLine = child.type === 'break' || (child.type === 'text' && /\n\s*$/.test(child.value))
  }
  return runs.map(children => ({ ...block, children }))
}

/** Removes the line breaks and spaces that were around a caption's images. */
function trimCaption(block: Paragraph): Paragraph {
  const hasText = (child: PhrasingContent) => child.type === 'footnoteReference' || toPlainText(child).trim() !== ''
  const children = block.children.slice(block.children.findIndex(hasText), block.children.findLastIndex(hasText) + 1)
  return { ...block, children, data: { ...block.data, describesNext: true } }
}

/** Splits a paragraph into its text, then one block per image. */
function splitImages(block: Paragraph): RootContent[] {
  const images = findImages(block)
  if (images.length === 0)
    return toPlainText(block) === '' && !block.data?.anchors
      ? []
      : [{ ...block, children: mergeTextNodes(block.children) }]
  const only = images.length === 1 && toPlainText(dropImages(block)) === ''
  const link = block.children.find((child): child is Link => child.type === 'link' && findImages(child).length > 0)
  if (only && !link) return [createImageBlock(images[0]!, block)]
  const content =
    only && link
      ? { ...block, children: [{ ...link, children: [createText(images[0]!.alt || link.url, link)] }] }
      : { ...block, children: mergeTextNodes(dropImages(block).children) }
  const isCaptioned = startsWithImage(block) && toPlainText(content).trim() !== ''
  const prose = isCaptioned ? [trimCaption(content)] : toPlainText(content) === '' ? [] : [content]
  const isRow = canShareSlide(images) && (isCaptioned || !block.children.some(({ type }) => type === 'break'))
  const data = {
    ...(isRow && { imageRow: Symbol('image row') }),
    ...(isCaptioned && !prose.some(isCredit) && { hasCaption: true }),
  }
  return [...prose, ...images.map(image => ({ ...createImageBlock(image, block), data }))]
}

function createImageBlock(image: Image, from: RootContent): ImageBlock {
  return { type: 'paragraph', children: [image], position: image.position ?? from.position }
}

function findImages(node: Nodes): Image[] {
  if (node.type === 'image') return [node]
  return 'children' in node ? (node.children as Nodes[]).flatMap(findImages) : []
}

function dropImages<T extends Nodes>(node: T): T {
  if (!('children' in node)) return node
  const children = (node.children as Nodes[]).filter(child => child.type !== 'image').map(dropImages)
  return { ...node, children }
}

function unwrapQuote(quote: Blockquote): RootContent[] {
  const prose = quote.children.every(child => child.type === 'paragraph' && findImages(child).length === 0)
  if (prose) return toPlainText(quote) === '' ? [] : [quote]
  return quote.children.flatMap(normalizeBlock)
}

/** Ends a list at an item that contains a figure, and resumes it afterwards. */
function splitList(list: List): RootContent[] {
  const out: RootContent[] = []
  let items: ListItem[] = []
  let number = list.start ?? 1
  let first = number
  const close = (leads: boolean) => {
    if (items.length > 0) {
      out.push({
        ...list,
        start: list.ordered ? first : undefined,
        children: items,
        position: getItemsPosition(items, list),
        data: { ...list.data, leads, of: list },
      })
    }
    items = []
    first = number
  }
  for (const item of list.children) {
    const { simple, figures } = splitItem(item)
    if (figures.length > 0) close(false)
    items.push(simple)
    number++
    if (figures.length > 0) {
      close(true)
      const parent = { ...list, start: list.ordered ? number - 1 : undefined, children: [simple] }
      for (const block of figures.flatMap(normalizeBlock)) appendFigure(out, block, parent)
      first = number
    }
  }
  close(false)
  return out
}

/** Appends a block of the only item of `parent`. A sublist stays below that item, which is repeated after a figure. */
function appendFigure(out: RootContent[], block: RootContent, parent: List): void {
  const [item] = parent.children
  if (block.type !== 'list' || !item) return void out.push(block)
  const last = out.at(-1)
  const open = last?.type === 'list' && last.children.length === 1 ? last.children[0] : undefined
  const head = open?.children ?? item.children.slice(0, 1).map(repeatBlock)
  const start = (open ?? block).position?.start
  const position = start && block.position && { start, end: block.position.end }
  const children = [{ ...item, children: [...head, block], position }]
  const data = { ...(open ? last?.data : parent.data), leads: block.data?.leads }
  out.splice(open ? -1 : out.length, 1, { ...parent, children, position, data })
}

function getItemsPosition(items: ListItem[], list: List): List['position'] {
  const start = items[0]!.position?.start ?? list.position?.start
  const end = items.at(-1)!.position?.end ?? list.position?.end
  return start && end ? { start, end } : undefined
}

/** Splits an item into its leading text and its figures: everything from the first non-text block on. */
function splitItem(item: ListItem): { simple: ListItem; figures: RootContent[] } {
  const at = item.children.findIndex(child => !isTextOnly(child))
  const content = at < 0 ? item.children : item.children.slice(0, at)
  const textBlocks = content.length > 0 ? content : [{ type: 'paragraph', children: [] } as Paragraph]
  const simple = replaceCheckboxes({ ...item, children: textBlocks.map(child => replaceImagesWithAlt(child)) })
  const images = content.flatMap(findImages).map(image => createImageBlock(image, item as unknown as RootContent))
  return { simple, figures: [...images, ...(at < 0 ? [] : item.children.slice(at))] }
}

/** Replaces task list checkboxes with characters, since they aren't interactive on a slide. */
function replaceCheckboxes<T extends Nodes>(node: T): T {
  if (!('children' in node)) return node
  const children = (node.children as Nodes[]).map(replaceCheckboxes)
  const [head] = children
  if (node.type !== 'listItem' || typeof node.checked !== 'boolean' || head?.type !== 'paragraph')
    return { ...node, children }
  const checkbox = createText(node.checked ? '☑ ' : '☐ ')
  return {
    ...node,
    checked: null,
    children: [{ ...head, children: mergeTextNodes([checkbox, ...head.children]) }, ...children.slice(1)],
  }
}

/** Paragraphs and lists of paragraphs. */
function isTextOnly(node: Nodes): boolean {
  if (node.type === 'list') return node.children.every(item => item.children.every(isTextOnly))
  return node.type === 'paragraph' || node.type === 'heading'
}
