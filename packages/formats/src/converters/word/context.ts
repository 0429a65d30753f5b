import type { Element } from '@xmldom/xmldom'
import type { FootnoteReference, Image, RootContent } from 'mdast'
import type { WordPackage } from '../office/read-parts.ts'
import type { Crop } from '../types.ts'
import type { WarningLog } from '../warnings.ts'
import type { Field } from './field-codes.ts'
import type { Numbering } from './numbering.ts'
import type { WordBlock, WordParagraph } from './paragraphs.ts'
import type { Styles } from './styles.ts'

/** An image node that gets its URL once the file is cropped and stored. */
export interface PendingImage {
  node: Image
  part: string
  crop?: Crop
  /** It is cropped to a shape that can't be applied, such as a star. */
  hasUnknownShape: boolean
  paragraph?: Element
}

/** The state for reading one part of a document. */
export interface WordContext {
  parts: WordPackage
  /** Relationship ID → part path or URL. */
  targets: Map<string, string>
  styles: Styles
  numbering: Numbering
  /** A warning's place is a `w:p` element. */
  warnings: WarningLog<Element>
  /** What each `w:p` element became. */
  paragraphs: Map<Element, WordParagraph>
  images: PendingImage[]
  coveringShapes: Element[]
  /** The open fields, outermost first. A field can span paragraphs. */
  fields: Field[]
  /** Reads the content of a text box or a table cell. */
  readContainer: (container: Element) => WordBlock[]
  convertBlocks: (blocks: WordBlock[]) => RootContent[]
  referToNote: (type: 'footnote' | 'endnote', id: string) => FootnoteReference | undefined
}
