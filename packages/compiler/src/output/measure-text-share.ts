import type { RootContent } from 'mdast'
import type { Slide } from '../model/slide.ts'
import { isImageBlock, isNavigation, isNotesOnly } from '../model/blocks.ts'
import { toPlainText } from '../model/nodes.ts'
import { getSlideBlocks } from '../model/slide.ts'
import { getLeafText, listLeaves, splitWords } from '../text/prose/words.ts'

/**
 * Returns the share of the article's words that are on slides, from 0 to 1. Headings, code, alt text, footnotes and
 * skipped blocks don't count. Slides split and regroup blocks, so words are compared instead.
 */
export function measureTextShare(publicBlocks: RootContent[], slides: Slide[]): number {
  const words = listTexts(publicBlocks.filter(isForSlides)).flatMap(splitLowerCase)
  if (words.length === 0) return 1

  const unmatched = new Map<string, number>()
  for (const word of listShownTexts(slides).flatMap(splitLowerCase)) unmatched.set(word, (unmatched.get(word) ?? 0) + 1)

  let shown = 0
  for (const word of words) {
    const count = unmatched.get(word) ?? 0
    if (count > 0) shown++
    unmatched.set(word, count - 1)
  }
  return shown / words.length
}

function isForSlides(block: RootContent): boolean {
  return !isNotesOnly(block) && !isNavigation(block) && !block.data?.missing
}

function splitLowerCase(text: string): string[] {
  return splitWords(text.toLowerCase())
}

function listTexts(blocks: RootContent[]): string[] {
  return blocks
    .filter(block => !isImageBlock(block))
    .flatMap(listLeaves)
    .filter(({ type }) => type !== 'code' && type !== 'heading')
    .map(getLeafText)
}

/** A label or an item's name can become a title, and other text a subtitle, a byline or a scene's captions. */
function listShownTexts(slides: Slide[]): string[] {
  const blocks = slides.flatMap(slide => [...getSlideBlocks(slide), ...(slide.footnotes ?? [])])
  const titles = new Set(slides.map(({ title }) => toPlainText(title)))
  const props = slides.flatMap(({ props }) => [props.subtitle, props.authors, props.captions].flat())
  return [...listTexts(blocks), ...titles, ...props.filter(value => typeof value === 'string')]
}
