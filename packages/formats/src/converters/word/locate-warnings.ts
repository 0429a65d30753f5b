/** Describes where a warning applies, in words that you can search for in Word. */
import type { Element } from '@xmldom/xmldom'
import type { ImportLocation } from '../types.ts'
import type { WordParagraph } from './paragraphs.ts'
import { getSpanText } from '../office/spans-to-markdown.ts'

const MAX_EXCERPT_LENGTH = 40

function getExcerpt({ spans }: WordParagraph): string {
  const text = spans
    .map(getSpanText)
    .join('')
    .replaceAll(/[\s\p{Cc}]+/gu, ' ')
    .trim()
  if (text.length <= MAX_EXCERPT_LENGTH) return text
  return `${text.slice(0, MAX_EXCERPT_LENGTH).replace(/ \S*$|[\uD800-\uDBFF]$/, '')}…`
}

/**
 * Locates each paragraph by its text, or else by the last text before it. Only imported text is quoted, so a warning
 * never repeats what is hidden.
 * @param parts the `w:p` elements of each document part in order, including those that were removed
 * @param imported what became of the others
 */
export function locateParagraphs(
  parts: Element[][],
  imported: Map<Element, WordParagraph>,
): Map<Element, ImportLocation> {
  const locations = new Map<Element, ImportLocation>()
  for (const elements of parts) {
    let location: ImportLocation | undefined
    for (const element of elements) {
      const paragraph = imported.get(element)
      const text = paragraph && getExcerpt(paragraph)
      if (text && /[\p{L}\p{N}]/u.test(text))
        location = paragraph.role === 'heading' ? { heading: text } : { ...location, text }
      if (location) locations.set(element, location)
    }
  }
  return locations
}
