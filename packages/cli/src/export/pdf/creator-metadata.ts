import type { PDFDocument } from 'pdf-lib'
import type { PdfFile } from './pdf-file.ts'
import { Buffer } from 'node:buffer'
import { readFile } from 'node:fs/promises'
import { UserError } from '#base/errors'
import { isChromiumProducer, isUnmarkedExport } from '../../migrations/unmarked-pdfs.ts'
import { backUpFile, computeChecksum } from '../../safe-write/backup.ts'
import { assertCanOverwrite } from '../../safe-write/overwrite.ts'
import { resolveRealPath, statEntry } from '../../safe-write/real-path.ts'
import { fixUnicodeMaps } from './fix-unicode-maps.ts'
import { openChromiumPdf } from './open-chromium-pdf.ts'
import { encodeText, getDict, UnsupportedPdfError } from './pdf-file.ts'

/** The Creator field, by which a later export recognizes the PDF as its own. */
const PDF_CREATOR = 'Podium'

/** By default pdf-lib pauses for a timer every 50 or 100 objects, and a tagged PDF has thousands. */
const OBJECTS_PER_TICK = 5_000

export async function loadPdf(bytes: Uint8Array): Promise<PDFDocument> {
  const { PDFDocument } = await import('pdf-lib')
  return PDFDocument.load(bytes, { updateMetadata: false, parseSpeed: OBJECTS_PER_TICK })
}

/** A comment before the last `startxref` moves no object, so it can hold the checksum of all that precedes it. */
const RE_CHECKSUM_TRAILER = /%podium:([\da-f]+)\nstartxref\s+\d+\s+%%EOF\s*$/
const MAX_TRAILER_BYTES = 100

/** Serializes a PDF with searchable text, marked as Podium's and with its checksum. */
async function saveGeneratedPdf(pdf: PdfFile): Promise<Uint8Array> {
  fixUnicodeMaps(pdf)
  getDict(pdf, pdf.trailer, 'Info')?.set('Creator', encodeText(PDF_CREATOR)).set('Producer', encodeText(PDF_CREATOR))

  const bytes = Buffer.from(await pdf.save())
  const body = bytes.subarray(0, bytes.lastIndexOf('startxref'))
  return Buffer.concat([body, Buffer.from(`%podium:${computeChecksum(body)}\n`), bytes.subarray(body.length)])
}

export interface EditedPdf {
  bytes: Uint8Array
  /** The edited objects, unless it took pdf-lib to read them. */
  chromiumPdf?: PdfFile
}

/** Edits a printed PDF and saves it as Podium's. `edit` runs again with pdf-lib if the fast reader gives up. */
export async function editPdf(printed: Uint8Array, edit?: (pdf: PdfFile) => void): Promise<EditedPdf> {
  try {
    const chromiumPdf = openChromiumPdf(printed)
    edit?.(chromiumPdf)
    return { bytes: await saveGeneratedPdf(chromiumPdf), chromiumPdf }
  } catch (error) {
    if (!(error instanceof UnsupportedPdfError)) throw error
  }

  const { wrapPdfDocument } = await import('./wrap-pdf-document.ts')
  const pdf = wrapPdfDocument(await loadPdf(printed), OBJECTS_PER_TICK)
  edit?.(pdf)
  return { bytes: await saveGeneratedPdf(pdf) }
}

export async function setPdfCreator(printed: Uint8Array): Promise<Uint8Array> {
  return (await editPdf(printed)).bytes
}

function hasValidChecksum(bytes: Buffer): boolean {
  const trailer = RE_CHECKSUM_TRAILER.exec(bytes.subarray(-MAX_TRAILER_BYTES).toString('latin1'))
  return trailer !== null && trailer[1] === computeChecksum(bytes.subarray(0, -trailer[0].length))
}

/** Podium writes only links. A viewer adds highlights, comments and ink without changing the creator. */
async function hasUserAnnotations(pdf: PDFDocument): Promise<boolean> {
  const { PDFDict, PDFName } = await import('pdf-lib')
  return pdf
    .getPages()
    .flatMap(({ node }) => node.Annots()?.asArray() ?? [])
    .map(annotation => pdf.context.lookup(annotation))
    .some(annotation => annotation instanceof PDFDict && annotation.get(PDFName.of('Subtype')) !== PDFName.of('Link'))
}

async function inspectPdf(path: string): Promise<{ creator?: string; isAnnotated?: boolean; isEdited?: boolean }> {
  if (!statEntry(resolveRealPath(path))?.isFile()) return {}
  try {
    const bytes = await readFile(path)
    if (hasValidChecksum(bytes)) return { creator: PDF_CREATOR }
    const pdf = await loadPdf(bytes)
    const isEdited = !isChromiumProducer(pdf.getProducer())
    return { creator: pdf.getCreator(), isAnnotated: await hasUserAnnotations(pdf), isEdited }
  } catch {
    return {}
  }
}

/** Refuses to overwrite anything but a PDF that Podium exported and nobody has annotated. */
export async function assertCanWritePdf(path: string): Promise<void> {
  const { creator = '', isAnnotated } = await inspectPdf(path)
  const isGenerated = creator === PDF_CREATOR || isUnmarkedExport(path, creator)
  assertCanOverwrite(path, { name: 'a PDF', isGenerated: () => isGenerated })
  if (isAnnotated) {
    throw new UserError(
      `${path}: refusing to overwrite a PDF that has comments or drawings. ` +
        'Move it, or choose another path with --output',
    )
  }
}

/** Keeps a copy of an exported PDF that was changed in another way, such as by adding a page. */
export async function backUpEditedPdf(path: string): Promise<void> {
  if ((await inspectPdf(path)).isEdited) backUpFile(path)
}
