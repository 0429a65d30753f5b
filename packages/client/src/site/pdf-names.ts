/** The names that a site's PDFs are saved under. Their URLs are the same for every talk. */
import type { TableOfContents, Unit } from './table-of-contents.ts'

/** File systems allow 255 bytes, and a letter can take three. */
const MAX_TITLE_LENGTH = 72

const RE_INVISIBLE = /[\u00AD\u200B\u2060]/g
const RE_COLON = /\s*:\s+/g
/** A browser would replace each of these with an underscore. */
const RE_RESERVED = /[\s\p{Cc}"*/:<>?\\|]+/gu
const RE_OUTER_DOTS = /^[\s.]+|[\s.]+$/g

/**
 * Turns a title into a file name that every system accepts.
 * @param title the talk's or the lesson's
 * @param variant tells another PDF from the slides, such as "Handout"
 */
export function getPdfName(title: string, variant?: string): string {
  const text = title.replace(RE_INVISIBLE, '').replace(RE_COLON, ' - ').replace(RE_RESERVED, ' ')
  const name = [...text].slice(0, MAX_TITLE_LENGTH).join('').replace(RE_OUTER_DOTS, '') || 'slides'

  return variant ? `${name} (${variant}).pdf` : `${name}.pdf`
}

/** Returns a link's `download` attribute. A link to a page has none, because a download can't open there. */
export function getDownloadName(contents: TableOfContents, unit: Unit, link: string | undefined): string | undefined {
  return link?.endsWith('.pdf') ? getPdfName(contents.isCourse ? unit.title : contents.title) : undefined
}
