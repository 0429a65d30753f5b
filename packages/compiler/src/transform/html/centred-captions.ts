/** Markdown has no captions, so many authors centre a line below an image instead. */
import type { Nodes, RootContent } from 'mdast'
import type { PositionedDirective } from '../../model/directive.ts'
import { isCaption, isLabel, isLeadIn, isText } from '../../model/blocks.ts'
import { hasVisibleText, toPlainText, withData } from '../../model/nodes.ts'
import { hasNode } from '../../model/tree.ts'

const RE_CENTRED = /^\s*<(?:center\b|(?:p|div)\s[^<>]*align\s*[:=]\s*["']?center)/i
/** In characters. */
const MAX_CAPTION_LENGTH = 200
/** More paragraphs below an image are the article's running text. */
const MAX_CLOSING_PARAGRAPHS = 3

function hasImage(block: RootContent): boolean {
  return hasNode(block, ({ type }) => type === 'image')
}

function isVisibleText(node: Nodes): boolean {
  return node.type === 'text' && hasVisibleText(node.value)
}

/** A caption moves above its image, so it would appear before the click. */
function isAfterPause(block: RootContent, above: RootContent, directives: PositionedDirective[]): boolean {
  const from = above.position?.start.offset ?? 0
  const to = block.position?.start.offset ?? 0
  return directives.some(({ pause, offset }) => pause && from < offset && offset <= to)
}

/** Marks `converted`, which was made of `source`, as a caption if it is centred and `above` is only images. */
export function markCentredCaption(
  converted: RootContent[],
  source: RootContent,
  above: RootContent | undefined,
  directives: PositionedDirective[],
): RootContent[] {
  const [block, ...others] = converted
  if (source.type !== 'html' || !RE_CENTRED.test(source.value) || !block || others.length > 0) return converted

  const isBelowImage = above?.type === 'paragraph' && hasImage(above) && !hasNode(above, isVisibleText)
  const isShortText = isText(block) && !hasImage(block) && toPlainText(block).length <= MAX_CAPTION_LENGTH
  const describesImage = isBelowImage && isShortText && !isLeadIn(block) && !isAfterPause(block, above, directives)
  return describesImage ? [withData(block, { caption: true })] : converted
}

/** Keeps the text that ends one block of HTML with the image above it, since no blank line parts them. */
export function markTextBelowImage(converted: RootContent[], source: RootContent): RootContent[] {
  // An image without an element around it is in the line of its text, like an avatar.
  if (source.type !== 'html' || /^\s*<img\b/i.test(source.value)) return converted

  const start = converted.findLastIndex(hasImage) + 1
  const below = converted.slice(start).filter(block => hasNode(block, isVisibleText))
  if (start === 0 || below.length > MAX_CLOSING_PARAGRAPHS || !below.every(isText)) return converted

  const closing = new Set<RootContent>(below.filter(canCloseFigure))
  return converted.map(block => (closing.has(block) ? withData(block, { closesFigure: true }) : block))
}

function canCloseFigure(block: RootContent): boolean {
  return !isLeadIn(block) && !isLabel(block) && !isCaption(block)
}
