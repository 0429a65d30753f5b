import type { PDFDocument } from 'pdf-lib'
import { Buffer } from 'node:buffer'
import { readFile } from 'node:fs/promises'
import { UserError } from '#base/errors'
import { backUpFile, computeChecksum } from '../../safe-write/backup.ts'
import { assertCanOverwrite } from '../../safe-write/overwrite.ts'
import { resolveRealPath, statEntry } from '../../safe-write/real-path.ts'

/** The Creator field, by which a later export recognizes the PDF as its own. */
const PDF_CREATOR = 'Podium'

/** By default pdf-lib pauses for a timer every 50 or 100 objects, and a tagged PDF has thousands. */
const OBJECTS_PER_TICK = 5_000
/** Tags compress better in larger streams than the 50 objects of `PDFDocument.save`. */
const OBJECTS_PER_STREAM = 200

async function loadPdf(bytes: Uint8Array): Promise<PDFDocument> {
  const { PDFDocument } = await import('pdf-lib')
  return PDFDocument.load(bytes, { updateMetadata: false, parseSpeed: OBJECTS_PER_TICK })
}

/** Loads a PDF that Chromium printed, and makes its text searchable. */
export async function loadPrintedPdf(bytes: Uint8Array): Promise<PDFDocument> {
  const { fixUnicodeMaps } = await import('./fix-unicode-maps.ts')

  const pdf = await loadPdf(bytes)
  fixUnicodeMaps(pdf)
  return pdf
}

/** A comment before the last `startxref` moves no object, so it can hold the checksum of all that precedes it. */
const RE_CHECKSUM_TRAILER = /%podium:([\da-f]+)\nstartxref\s+\d+\s+%%EOF\s*$/
const MAX_TRAILER_BYTES = 100

/** Serializes a PDF, marked as Podium's and with its checksum. */
export async function saveGeneratedPdf(pdf: PDFDocument): Promise<Uint8Array> {
  const { PDFStreamWriter } = await import('pdf-lib')

  pdf.setCreator(PDF_CREATOR)
  pdf.setProducer(PDF_CREATOR)

  const writer = PDFStreamWriter.forContext(pdf.context, OBJECTS_PER_TICK, true, OBJECTS_PER_STREAM)
  const bytes = Buffer.from(await writer.serializeToBuffer())
  const body = bytes.subarray(0, bytes.lastIndexOf('startxref'))
  return Buffer.concat([body, Buffer.from(`%podium:${computeChecksum(body)}\n`), bytes.subarray(body.length)])
}

export async function setPdfCreator(printed: Uint8Array): Promise<Uint8Array> {
  return saveGeneratedPdf(await loadPrintedPdf(printed))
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
    return { creator: pdf.getCreator(), isAnnotated: await hasUserAnnotations(pdf), isEdited: true }
  } catch {
    return {}
  }
}

/** Refuses to overwrite anything but a PDF that Podium exported and nobody has annotated. */
export async function assertCanWritePdf(path: string): Promise<void> {
  const { creator, isAnnotated } = await inspectPdf(path)
  assertCanOverwrite(path, { name: 'a PDF', isGenerated: () => creator === PDF_CREATOR })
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
