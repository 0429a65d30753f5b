import type { PDFDocument, PDFRef } from 'pdf-lib'
import { PDFDict, PDFHexString, PDFName } from 'pdf-lib'
import { loadPrintedPdf, saveGeneratedPdf } from './creator-metadata.ts'

export interface PdfPageInfo {
  /** One-based. Several pages may show the same slide. */
  slide: number
  /** One line of plain text. */
  title: string
  /** The slides that follow are nested under this one in the outline. */
  isChapter: boolean
}

export interface PdfMetadata {
  author?: string
  /** A one-sentence summary. */
  subject?: string
}

interface OutlineNode {
  title: string
  page: PDFRef
  entries: OutlineNode[]
}

/** Nests slides under their chapter. Slides before the first chapter are at the top level. */
function buildOutline(pages: PdfPageInfo[], pageRefs: PDFRef[]): OutlineNode[] {
  const top: OutlineNode[] = []
  let chapter: OutlineNode | undefined
  for (const [index, { slide, title, isChapter }] of pages.entries()) {
    const page = pageRefs[index]
    if (!page || title === '' || slide === pages[index - 1]?.slide) continue
    const entry = { title, page, entries: [] }
    if (isChapter) {
      chapter = entry
      top.push(entry)
    } else {
      ;(chapter?.entries ?? top).push(entry)
    }
  }
  return top
}

/** Writes the items below an outline or one of its items, and returns the number of descendants. */
function writeOutline(pdf: PDFDocument, parent: PDFRef, entries: OutlineNode[]): number {
  if (entries.length === 0) return 0
  const { context } = pdf
  const refs = entries.map(() => context.nextRef())
  let count = entries.length

  for (const [index, { title, page, entries: children }] of entries.entries()) {
    const ref = refs[index]!
    const item = context.obj({
      Title: PDFHexString.fromText(title),
      Dest: [page, 'Fit'],
      Parent: parent,
      Prev: refs[index - 1],
      Next: refs[index + 1],
    })
    context.assign(ref, item)
    count += writeOutline(pdf, ref, children)
  }

  const dict = context.lookup(parent, PDFDict)
  dict.set(PDFName.of('First'), refs[0]!)
  dict.set(PDFName.of('Last'), refs.at(-1)!)
  dict.set(PDFName.of('Count'), context.obj(count))
  return count
}

/** Labels each page with its slide number: `25`, or `25.1`, `25.2` if the slide has several pages. */
function buildPageLabels(pages: PdfPageInfo[]) {
  return pages.flatMap(({ slide }, page) => {
    if (slide === pages[page - 1]?.slide) return []
    const hasMore = slide === pages[page + 1]?.slide
    const label = hasMore ? { P: PDFHexString.fromText(`${slide}.`), S: 'D' } : { P: PDFHexString.fromText(`${slide}`) }
    return [page, label]
  })
}

/** Sets each link's alternative text: the title for a slide, the URL for a web page. */
function describeLinks(pdf: PDFDocument, pages: PdfPageInfo[]): void {
  const pagesBySlide = Map.groupBy(pages, ({ slide }) => slide)

  for (const ref of pdf.getPages().flatMap(({ node }) => node.Annots()?.asArray() ?? [])) {
    const link = pdf.context.lookup(ref, PDFDict)
    const url = link.lookupMaybe(PDFName.of('A'), PDFDict)?.get(PDFName.of('URI'))

    // Chromium's destination name for a slide's first page starts with the slide number.
    const destination = link.lookupMaybe(PDFName.of('Dest'), PDFName)?.decodeText() ?? ''
    const title = pagesBySlide.get(Number.parseInt(destination))?.[0]?.title

    const description = url ?? (title && PDFHexString.fromText(title))
    if (description) link.set(PDFName.of('Contents'), description)
  }
}

/**
 * Adds what Chromium's PDF lacks: an outline by chapter (Chromium's joins the lines of a title without spaces), page
 * labels, link descriptions, author, subject, and a role map for PDF 2.0 tags.
 * @param bytes the PDF; its pages, text and tags are unchanged
 * @param pages one entry per page, in order
 */
export async function finishPdf(
  bytes: Uint8Array,
  pages: PdfPageInfo[],
  { author, subject }: PdfMetadata,
): Promise<Uint8Array> {
  const pdf = await loadPrintedPdf(bytes)
  const { catalog, context } = pdf

  const outline = context.register(context.obj({ Type: 'Outlines' }))
  const pageRefs = pdf.getPages().map(({ ref }) => ref)
  writeOutline(pdf, outline, buildOutline(pages, pageRefs))
  catalog.set(PDFName.of('Outlines'), outline)
  catalog.set(PDFName.of('PageLabels'), context.obj({ Nums: buildPageLabels(pages) }))

  const tags = catalog.lookupMaybe(PDFName.of('StructTreeRoot'), PDFDict)
  tags?.set(PDFName.of('RoleMap'), context.obj({ Strong: 'Span', Em: 'Span' }))
  describeLinks(pdf, pages)

  if (author) pdf.setAuthor(author)
  if (subject) pdf.setSubject(subject)
  return saveGeneratedPdf(pdf)
}
