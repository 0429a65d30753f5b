import type { PhrasingContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import { isImageBlock } from '../../model/blocks.ts'
import { toPlainText } from '../../model/nodes.ts'
import { createParagraph, getSlideBlocks, isParagraph } from '../../model/slide.ts'
import { capitalizeInline, flattenInline, sliceInline, splitSentences } from '../../text/prose/split-sentences.ts'
import { hasFixedLayout } from '../fit/arrange-slide.ts'
import { placeBlocks } from '../layouts/registry.ts'

/** In characters. */
const MAX_LABEL_LENGTH = 80

/** Lowercases text and strips punctuation. */
function normalizeForComparison(phrase: string): string {
  return phrase
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, ' ')
    .trim()
}

export function repeatsTitle(phrase: string, title: PhrasingContent[]): boolean {
  const normalizedTitle = normalizeForComparison(toPlainText(title))
  return normalizedTitle !== '' && normalizeForComparison(phrase) === normalizedTitle
}

/** Removes a first sentence that repeats the title, unless the slide has nothing else. */
export function removeRepeatedTitle(slide: Slide, language: string): Slide {
  const [first, ...others] = slide.body
  if (!first || !isParagraph(first) || isImageBlock(first) || first.data?.isPinned) return slide

  const flat = flattenInline(first.children)
  const start = getRepeatedTitleLength(flat, slide.title, language)
  const isLeft = start < flat.length
  if (start === 0 || (!isLeft && others.length === 0 && slide.slots.length === 0)) return slide

  const rest = capitalizeInline(sliceInline(first.children, start, flat.length))
  const body = isLeft ? [createParagraph(rest, first, true), ...others] : others
  const notes = first.data?.excerpt ? slide.notes : [...slide.notes, first]

  // An image that has lost its text takes the whole slide.
  const shortened = { ...slide, body, notes }
  return body.length === 0 && !hasFixedLayout(slide) ? placeBlocks(shortened, getSlideBlocks(shortened)) : shortened
}

/** Returns the length of an opening label or sentence that repeats the title, or 0. */
function getRepeatedTitleLength(flat: string, title: PhrasingContent[], language: string): number {
  const labels = [...flat.slice(0, MAX_LABEL_LENGTH).matchAll(/(?::|\s[–—])\s+/g)].map(
    ({ 0: separator, index }) => index + separator.length,
  )
  const end = labels.find(end => end < flat.trimEnd().length && repeatsTitle(flat.slice(0, end), title))
  if (end !== undefined) return end
  const [head, next] = splitSentences(flat, language)
  if (head && repeatsTitle(flat.slice(head.start, head.end), title)) return next?.start ?? flat.length
  return 0
}
