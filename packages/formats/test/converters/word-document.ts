import { Buffer } from 'node:buffer'
import { strToU8, zipSync } from 'fflate'

const PACKAGE = 'http://schemas.openxmlformats.org/package/2006'
const RELATIONS = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships'
const DRAWING = 'http://schemas.openxmlformats.org/drawingml/2006'
const MATH = 'http://schemas.openxmlformats.org/officeDocument/2006/math'
const WORD = 'http://schemas.openxmlformats.org/wordprocessingml/2006/main'

/** A 1×1 PNG. */
const PIXEL = [
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJ',
  'AAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
].join('')

function createRelationships(...all: [id: string, kind: string, target: string][]): string {
  const each = all.map(
    ([id, kind, target]) => `<Relationship Id="${id}" Type="${RELATIONS}/${kind}" Target="${target}"/>`,
  )
  return `<Relationships xmlns="${PACKAGE}/relationships">${each.join('')}</Relationships>`
}

function createStyle(id: string, name: string) {
  return `<w:style w:type="paragraph" w:styleId="${id}"><w:name w:val="${name}"/></w:style>`
}

function createParagraph(text: string, style = 'Normal') {
  return `<w:p><w:pPr><w:pStyle w:val="${style}"/></w:pPr><w:r><w:t>${text}</w:t></w:r></w:p>`
}

const IMAGE_PARAGRAPH = `<w:p><w:r><w:drawing><wp:inline><a:graphic><a:graphicData><pic:pic><pic:blipFill>
<a:blip r:embed="r1"/></pic:blipFill></pic:pic></a:graphicData></a:graphic></wp:inline></w:drawing></w:r></w:p>`

/** Creates a .docx lesson with a title, a heading, a sentence and an image. */
export function createWordLesson([title, heading]: [string, string], sentence: string): Uint8Array {
  const body = [
    createParagraph(title, 'Title'),
    createParagraph(heading, 'Heading1'),
    createParagraph(sentence),
    IMAGE_PARAGRAPH,
  ]
  return createWordDocument({ body: body.join('') })
}

export interface WordParts {
  body: string
  styles?: string
  footnotes?: string
  numbering?: string
  /** Further parts, by path. */
  parts?: Record<string, string>
  image?: Uint8Array
}

/** A .docx file from fragments of its XML parts. The image has the relationship ID `r1`. */
export function createWordDocument({
  body,
  styles = '',
  footnotes = '',
  numbering = '',
  parts,
  image,
}: WordParts): Uint8Array {
  const files = {
    '[Content_Types].xml': `<Types xmlns="${PACKAGE}/content-types">
<Default Extension="png" ContentType="image/png"/></Types>`,
    '_rels/.rels': createRelationships(['r1', 'officeDocument', 'word/document.xml']),
    'word/_rels/document.xml.rels': createRelationships(
      ['r1', 'image', 'media/image1.png'],
      ['r2', 'styles', 'styles.xml'],
      ['r3', 'diagramData', 'diagram.xml'],
    ),
    'word/styles.xml': `<w:styles xmlns:w="${WORD}">
${createStyle('Title', 'Title')}${createStyle('Heading1', 'heading 1')}${styles}</w:styles>`,
    'word/footnotes.xml': `<w:footnotes xmlns:w="${WORD}" xmlns:m="${MATH}">${footnotes}</w:footnotes>`,
    'word/numbering.xml': `<w:numbering xmlns:w="${WORD}">${numbering}</w:numbering>`,
    'word/document.xml': `<w:document xmlns:w="${WORD}" xmlns:r="${RELATIONS}" xmlns:a="${DRAWING}/main"
 xmlns:pic="${DRAWING}/picture" xmlns:wp="${DRAWING}/wordprocessingDrawing"
 xmlns:m="${MATH}" xmlns:v="urn:schemas-microsoft-com:vml">
<w:body>${body}</w:body></w:document>`,
    ...parts,
  }
  return zipSync({
    ...Object.fromEntries(Object.entries(files).map(([name, text]) => [name, strToU8(text)])),
    'word/media/image1.png': image ?? Buffer.from(PIXEL, 'base64'),
  })
}
