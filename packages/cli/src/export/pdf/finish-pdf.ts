import type { EditedPdf } from './creator-metadata.ts'
import type { PdfDict, PdfFile, PdfValue } from './pdf-file.ts'
import { editPdf } from './creator-metadata.ts'
import { createDict, encodeText, getArray, getDict, listPages, lookUp } from './pdf-file.ts'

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
  page: PdfValue
  entries: OutlineNode[]
}

/** Nests slides under their chapter. Slides before the first chapter are at the top level. */
function buildOutline(pages: PdfPageInfo[], pageRefs: PdfValue[]): OutlineNode[] {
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

/** Adds an outline item with its descendants, and returns the number of those too. */
function writeOutline(pdf: PdfFile, dict: PdfDict, entries: OutlineNode[]): { ref: string; count: number } {
  const ref = pdf.add(dict)
  let previous: { ref: string; item: PdfDict } | undefined
  let count = 0

  for (const { title, page, entries: children } of entries) {
    const item = createDict({ Parent: ref, Dest: [page, '/Fit'], Title: encodeText(title) })
    const child = writeOutline(pdf, item, children)
    if (previous) item.set('Prev', previous.ref)
    else dict.set('First', child.ref)
    previous?.item.set('Next', child.ref)
    previous = { ref: child.ref, item }
    count += child.count + 1
  }
  if (previous) dict.set('Last', previous.ref).set('Count', `${count}`)
  return { ref, count }
}

/** Labels each page with its slide number: `25`, or `25.1`, `25.2` if the slide has several pages. */
function buildPageLabels(pages: PdfPageInfo[]): PdfValue[] {
  return pages.flatMap(({ slide }, page) => {
    if (slide === pages[page - 1]?.slide) return []
    const hasMore = slide === pages[page + 1]?.slide
    const label = createDict(hasMore ? { P: encodeText(`${slide}.`), S: '/D' } : { P: encodeText(`${slide}`) })
    return [`${page}`, label]
  })
}

/** Sets each link's alternative text: the title for a slide, the URL for a web page. */
function describeLinks(pdf: PdfFile, pages: PdfPageInfo[]): void {
  for (const link of listPages(pdf).flatMap(page => getArray(pdf, page, 'Annots'))) {
    // Chromium's destination name for a slide's first page starts with the slide number.
    const destination = lookUp(pdf, link, 'Dest')
    const slide = typeof destination === 'string' ? Number.parseInt(destination.slice(1)) : undefined

    const title = pages.find(page => page.slide === slide)?.title

    const description = lookUp(pdf, link, 'A', 'URI') ?? (title && encodeText(title))
    if (description) getDict(pdf, link)?.set('Contents', description)
  }
}

/**
 * Adds what Chromium's PDF lacks: an outline by chapter (Chromium's joins the lines of a title without spaces), page
 * labels, link descriptions, author, subject, and a role map for PDF 2.0 tags.
 * @param bytes the PDF; its pages, text and tags are unchanged
 * @param pages one entry per page, in order
 */
export function finishPdf(
  bytes: Uint8Array,
  pages: PdfPageInfo[],
  { author, subject }: PdfMetadata,
): Promise<EditedPdf> {
  return editPdf(bytes, pdf => {
    const catalog = getDict(pdf, pdf.trailer, 'Root')
    const outline = writeOutline(pdf, createDict({ Type: '/Outlines' }), buildOutline(pages, listPages(pdf)))
    catalog?.set('Outlines', outline.ref)
    catalog?.set('PageLabels', createDict({ Nums: buildPageLabels(pages) }))
    getDict(pdf, catalog, 'StructTreeRoot')?.set('RoleMap', createDict({ Strong: '/Span', Em: '/Span' }))
    describeLinks(pdf, pages)

    const info = getDict(pdf, pdf.trailer, 'Info')
    if (author) info?.set('Author', encodeText(author))
    if (subject) info?.set('Subject', encodeText(subject))
  })
}
