/** Parts the text of a list item from its images. An image inside a sentence stands for a word, and stays. */
import type { Paragraph, PhrasingContent } from 'mdast'
import { toPlainText } from '../../model/nodes.ts'
import { flattenInline, sliceInline } from '../../text/prose/split-sentences.ts'
import { containsImage } from '../layouts/gallery.ts'

const RE_SENTENCE_END = /[.:!?。：！？]$/

function isImage(node: PhrasingContent): boolean {
  return node.type === 'image' || (node.type === 'link' && containsImage(node) && isBlank(node.children))
}

/** Whether nodes have no text, apart from alt text. */
function isBlank(nodes: PhrasingContent[]): boolean {
  return flattenInline(nodes).trim() === ''
}

function hasLineBreak(node: PhrasingContent | undefined, pattern: RegExp): boolean {
  return node?.type === 'break' || (node?.type === 'text' && pattern.test(node.value))
}

/** Whether an image ends its paragraph, follows a sentence, or has a line of its own. */
function isDetached(children: PhrasingContent[], index: number, lastText: number): boolean {
  if (!isImage(children[index]!)) return false
  if (index > lastText) return true

  const before = children[index - 1]
  const hasOwnLine = hasLineBreak(before, /\n\s*$/) && hasLineBreak(children[index + 1], /^\s*\n/)
  return hasOwnLine || (before?.type === 'text' && RE_SENTENCE_END.test(toPlainText(before)))
}

function findLastText(children: PhrasingContent[]): number {
  return children.findLastIndex(child => !isBlank([child]))
}

function trimInline(nodes: PhrasingContent[]): PhrasingContent[] {
  const text = flattenInline(nodes)
  const start = text.length - text.trimStart().length

  // An image takes up no characters, so a slice would lose one at either end.
  return nodes.some(containsImage) ? nodes : sliceInline(nodes, start, text.trimEnd().length)
}

export function hasDetachedImage({ children }: Paragraph): boolean {
  const lastText = findLastText(children)
  return children.some((_, index) => isDetached(children, index, lastText))
}

/** Returns paragraphs of text and paragraphs of neighbouring images, in order. */
export function detachImages(block: Paragraph): Paragraph[] {
  const lastText = findLastText(block.children)
  if (lastText < 0 || !hasDetachedImage(block)) return [block]

  const runs: { isImages: boolean; nodes: PhrasingContent[] }[] = []
  for (const [index, child] of block.children.entries()) {
    const run = runs.at(-1)
    const isImages = isDetached(block.children, index, lastText) || (run?.isImages === true && isBlank([child]))

    if (run?.isImages === isImages) run.nodes.push(child)
    else runs.push({ isImages, nodes: [child] })
  }

  return runs.map(({ isImages, nodes }, index): Paragraph => {
    const position = (index > 0 && nodes[0]?.position) || block.position
    const children = isImages ? nodes.filter(isImage) : trimInline(nodes)
    return index === 0 ? { ...block, children } : { type: 'paragraph', children, position }
  })
}
