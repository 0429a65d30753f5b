import type { PDFDocument } from 'pdf-lib'
import { readFile } from 'node:fs/promises'
import { basename } from 'node:path'
import { UserError } from '../../errors.ts'
import { assertCanOverwrite } from '../safe-write/overwrite.ts'
import { resolveRealPath, statEntry } from '../safe-write/real-path.ts'

/** The Creator field, by which a later export recognizes the PDF as its own. */
export const PDF_CREATOR = 'Podium'

/** Released handouts and notes name only the browser as their creator, so they also need their default file name. */
const RE_RELEASED_NAME = /-(?:handout|notes)\.pdf$|^(?:handout|notes)\.[\w-]+\.pdf$/
const RE_RELEASED_CREATOR = /^Chromium$|HeadlessChrome/

async function loadPdf(bytes: Uint8Array): Promise<PDFDocument> {
  const { PDFDocument } = await import('pdf-lib')
  return PDFDocument.load(bytes, { updateMetadata: false })
}

export async function setPdfCreator(bytes: Uint8Array): Promise<Uint8Array> {
  const pdf = await loadPdf(bytes)
  pdf.setCreator(PDF_CREATOR)
  return pdf.save()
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

async function inspectPdf(path: string): Promise<{ creator?: string; isAnnotated?: boolean }> {
  if (!statEntry(resolveRealPath(path))?.isFile()) return {}
  try {
    const pdf = await loadPdf(await readFile(path))
    return { creator: pdf.getCreator(), isAnnotated: await hasUserAnnotations(pdf) }
  } catch {
    return {}
  }
}

/** Refuses to overwrite anything but a PDF that Podium exported and nobody has annotated. */
export async function assertCanWritePdf(path: string): Promise<void> {
  const { creator = '', isAnnotated } = await inspectPdf(path)
  const isGenerated =
    creator === PDF_CREATOR || (RE_RELEASED_NAME.test(basename(path)) && RE_RELEASED_CREATOR.test(creator))
  assertCanOverwrite(path, { name: 'a PDF', isGenerated: () => isGenerated })
  if (isAnnotated) {
    throw new UserError(
      `${path}: refusing to overwrite a PDF that has comments or drawings. ` +
        'Move it, or choose another path with --output',
    )
  }
}
