/** Page headers and footers aren't imported, but one of them may have the document's only title. */
import type { Element } from '@xmldom/xmldom'
import type { Relationships, WordPackage } from '../office/read-parts.ts'
import { readXmlPart } from '../office/read-parts.ts'
import { findChild, findDescendants, getAttribute, getChildren, getName } from '../office/xml.ts'

const MAX_TITLE_LENGTH = 80

function listLines(root: Element | undefined): string[] {
  const readLine = (paragraph: Element) =>
    findDescendants(paragraph, ['w:t', 'w:tab'])
      .map(node => (getName(node) === 'w:tab' ? '\t' : node.textContent))
      .join('')
      .trim()
  // Page numbers alone aren't text.
  return (root ? findDescendants(root, ['w:p']) : []).map(readLine).filter(line => /\p{L}{3}/u.test(line))
}

/** Whether a header or footer has text other than the title. */
export function hasHeaderText(parts: WordPackage, { entries }: Relationships, title: string): boolean {
  return entries
    .filter(({ type }) => type === 'header' || type === 'footer')
    .some(({ target }) => listLines(readXmlPart(parts, target)).some(line => line !== title))
}

/**
 * Returns the header of the first page if it is one short line, or else an empty string.
 * @param body the document's body
 * @param openPart returns the part that a relationship names, without its hidden text
 */
export function readHeaderTitle(body: Element, openPart: (id: string) => Element | undefined): string {
  const [section] = findDescendants(body, ['w:sectPr'])
  const type = findChild(section, 'w:titlePg') ? 'first' : 'default'
  const reference = getChildren(section).find(
    child => getName(child) === 'w:headerReference' && getAttribute(child, 'w:type')?.value === type,
  )
  const root = openPart(getAttribute(reference, 'r:id')?.value ?? '')
  const [line = '', ...others] = listLines(root)
  // A field is a page number or a date, and a single word is a name or a mark such as "Draft". Brackets are a placeholder.
  const hasField = root && findDescendants(root, ['w:fldChar', 'w:fldSimple']).length > 0
  return others.length === 0 && !hasField && line.length <= MAX_TITLE_LENGTH && /^[^\t _[]+ [^\t_[]+$/.test(line)
    ? line
    : ''
}
