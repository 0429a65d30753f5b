import type { Image, Link, Paragraph, PhrasingContent, RootContent } from 'mdast'
import type { ImageBlock } from '../../model/blocks.ts'
import { isCredit } from '../../model/blocks.ts'
import { createText, mergeTextNodes, toPlainText } from '../../model/nodes.ts'
import { findNodes, rewriteTree } from '../../model/tree.ts'
import { canShareSlide, containsImage } from '../layouts/gallery.ts'
import { skipBlock } from '../selection/skip-boilerplate.ts'

const RE_IMAGE_URL = /\.(?:png|jpe?g|gif|svg|webp|avif)(?:$|[?#])/i

/** Splits a paragraph into its text, then one block per image. */
export function splitImages(block: Paragraph): RootContent[] {
  return splitAfterCaptions(block).flatMap(extractImages)
}

export function createImageBlock(image: Image, from: RootContent): ImageBlock {
  return { type: 'paragraph', children: [image], position: image.position ?? from.position }
}

/** Whether a paragraph has an image before any text, so that its text is a caption. */
function startsWithImage(block: Paragraph): boolean {
  const first = block.children.find(child => child.type === 'image' || toPlainText(child).trim() !== '')
  return first?.type === 'image'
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

function extractImages(block: Paragraph): RootContent[] {
  const images = findNodes(block, 'image')
  if (images.length === 0) {
    const isEmpty = toPlainText(block) === '' && !block.data?.anchors
    return isEmpty ? [] : [{ ...block, children: mergeTextNodes(block.children) }]
  }

  const text = rewriteTree(block.children, { enter: node => (node.type === 'image' ? [] : undefined) })
  const onlyImage = images.length === 1 && toPlainText({ ...block, children: text }) === '' ? images[0] : undefined
  if (!onlyImage) return placeTextAboveImages({ ...block, children: mergeTextNodes(text) }, images, block)

  const link = block.children.find((child): child is Link => child.type === 'link' && containsImage(child))
  if (!link) return [createImageBlock(onlyImage, block)]

  const textLink = { ...link, children: [createText(onlyImage.alt || link.url)] }
  const linkBlock = { ...block, children: [textLink] }

  // A link to the full-size image would take the place of the text that introduces it.
  if (RE_IMAGE_URL.test(link.url)) return [skipBlock(linkBlock), createImageBlock(onlyImage, block)]

  return placeTextAboveImages(linkBlock, images, block)
}

function placeTextAboveImages(text: Paragraph, images: Image[], original: Paragraph): RootContent[] {
  const isCaptioned = startsWithImage(original) && toPlainText(text).trim() !== ''
  const prose = isCaptioned ? [trimCaption(text)] : toPlainText(text) === '' ? [] : [text]

  const isRow =
    canShareSlide(images) &&
    !images.some(image => image.data?.appearsAlone) &&
    (isCaptioned || !original.children.some(({ type }) => type === 'break'))
  const data = {
    ...(isRow && { imageRow: Symbol('image row') }),
    ...(isCaptioned && !prose.some(isCredit) && { hasCaption: true }),
  }

  return [...prose, ...images.map(image => ({ ...createImageBlock(image, original), data }))]
}
