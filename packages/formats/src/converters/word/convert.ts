import type { Element } from '@xmldom/xmldom'
import type { FootnoteDefinition } from 'mdast'
import type { WordPackage } from '../office/read-parts.ts'
import type { ZipEntry } from '../read-zip.ts'
import type { SizeBudget } from '../size-budget.ts'
import type { ImportOptions, ImportResult } from '../types.ts'
import type { WordContext } from './context.ts'
import type { Role } from './paragraphs.ts'
import { strToU8 } from 'fflate'
import { markAsCovered } from '../covered-content.ts'
import { createImageFiles, getStem } from '../image-files.ts'
import { findPart, readRelationships, readXmlPart } from '../office/read-parts.ts'
import { hasColour } from '../office/spans-to-markdown.ts'
import { findChild, findDescendants, getAttribute, getChildren } from '../office/xml.ts'
import { formatFrontmatter, serializeImported } from '../serialize-markdown.ts'
import { createSizeBudget } from '../size-budget.ts'
import { createWarningLog } from '../warnings.ts'
import { convertBlocks } from './convert-blocks.ts'
import { buildOutline } from './find-headings.ts'
import { readHiddenStyles } from './hidden-styles.ts'
import { storeImages } from './images.ts'
import { locateParagraphs } from './locate-warnings.ts'
import { markNameLine } from './name-lines.ts'
import { readNumbering } from './numbering.ts'
import { hasHeaderText, readHeaderTitle } from './page-headers.ts'
import { readBlocks } from './paragraphs.ts'
import { removeInvisibleText } from './remove-invisible-text.ts'
import { removePrivateContent } from './remove-private-content.ts'
import { readStyles } from './styles.ts'

/** The state that all parts of a document share. */
type DocumentState = Pick<WordContext, 'parts' | 'warnings' | 'images' | 'coveringShapes' | 'paragraphs'>

/** Parsed XML takes many times its size in memory. */
export const MAX_XML_BYTES = 50_000_000

/** The colour of any other paragraph is decoration. */
const BODY_ROLES: Role[] = ['text', 'quote', 'caption', 'term']

/** Returns the document's blocks and frontmatter. Its images are still to be stored. */
function readDocument(state: DocumentState) {
  const { parts, warnings } = state
  const main = findPart(parts, readRelationships(parts, ''), 'officeDocument', 'document')
  const related = readRelationships(parts, main)
  const stylesRoot = readXmlPart(parts, findPart(parts, related, 'styles'))
  const hiddenStyles = readHiddenStyles(stylesRoot)
  const styles = readStyles(stylesRoot)
  const numbering = readNumbering(readXmlPart(parts, findPart(parts, related, 'numbering')), styles, warnings)
  const definitions: FootnoteDefinition[] = []
  const paragraphsByPart: Element[][] = []

  function openPart(path: string, referToNote: WordContext['referToNote'] = () => undefined) {
    const root = readXmlPart(parts, path)
    if (root) {
      paragraphsByPart.push(findDescendants(root, ['w:p']))
      removePrivateContent(root, hiddenStyles, paragraph => warnings.add('hidden-text', paragraph))
      removeInvisibleText(root, styles, paragraph => warnings.add('invisible-text', paragraph))
    }
    const targets = new Map(readRelationships(parts, path).entries.map(({ id, target }) => [id, target]))
    const context: WordContext = {
      ...state,
      ...{ targets, styles, numbering, referToNote },
      fields: [],
      readContainer: container => readBlocks(container, context),
      convertBlocks,
    }
    return { root, context }
  }

  function openNotes(type: string) {
    const { root, context } = openPart(findPart(parts, related, type))
    return { context, byId: new Map(getChildren(root).map(note => [getAttribute(note, 'w:id')?.value, note])) }
  }

  const notes = { footnote: openNotes('footnotes'), endnote: openNotes('endnotes') }
  const identifiers = new Map<Element, string>()
  const { root, context } = openPart(main, (type, id) => {
    const note = notes[type].byId.get(id)
    if (!note) return undefined
    const identifier = identifiers.get(note) ?? String(identifiers.size + 1)
    if (!identifiers.has(note)) {
      identifiers.set(note, identifier)
      const children = convertBlocks(readBlocks(note, notes[type].context)) as FootnoteDefinition['children']
      definitions.push({ type: 'footnoteDefinition', identifier, children })
    }
    return { type: 'footnoteReference', identifier }
  })
  const content = findChild(root, 'w:body')
  if (!content) throw new Error('not a Word document')
  const pageHeader = readHeaderTitle(content, id => openPart(context.targets.get(id) ?? '').root)
  const { frontmatter, body } = buildOutline(readBlocks(content, context), pageHeader)
  if (hasHeaderText(parts, related, frontmatter.title ?? '')) warnings.add('dropped-header')
  for (const [element, { role, spans }] of state.paragraphs) {
    if (BODY_ROLES.includes(role) && hasColour(spans)) warnings.add('simplified-colour', element)
  }
  // A field that never ends has swallowed the rest of the text as its instruction.
  if (context.fields.some(field => !field.isInResult)) warnings.add('dropped-object')
  return { frontmatter, blocks: [...markNameLine(convertBlocks(body)), ...definitions], paragraphsByPart }
}

/** Converts a Word document to Markdown, with its images next to it. */
export async function convertWordDocument(
  path: string,
  entries: ZipEntry[],
  options: ImportOptions,
  spend: SizeBudget,
): Promise<ImportResult> {
  const spendOnXml = createSizeBudget(MAX_XML_BYTES)
  entries.filter(({ name }) => /\.(?:xml|rels)$/i.test(name)).forEach(({ size }) => spendOnXml(size))
  const parts: WordPackage = new Map(entries.map(({ name, read }) => [name, read()]))
  const state: DocumentState = {
    parts,
    warnings: createWarningLog(),
    images: [],
    coveringShapes: [],
    paragraphs: new Map(),
  }
  const { frontmatter, blocks, paragraphsByPart } = readDocument(state)
  const imageFiles = createImageFiles(path)
  await storeImages(state, imageFiles, options, spend)
  const markdown = formatFrontmatter(frontmatter) + serializeImported(blocks, { hasNoteLabels: true })
  const text = state.coveringShapes.length > 0 ? markAsCovered(markdown) : markdown
  const locations = locateParagraphs(paragraphsByPart, state.paragraphs)
  return {
    files: [{ path: `${getStem(path)}.md`, bytes: strToU8(text) }, ...imageFiles.files],
    warnings: state.warnings.list(paragraph => locations.get(paragraph)),
  }
}
