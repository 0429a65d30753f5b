import type { PDFDocumentProxy } from 'pdfjs-dist'
import type { Bookmark, PdfHints } from './text/types.ts'

interface OutlineItem {
  title: string
  dest: string | unknown[] | null
  items: OutlineItem[]
}

type PageReference = Parameters<PDFDocumentProxy['getPageIndex']>[0]

async function findPage(pdf: PDFDocumentProxy, { dest }: OutlineItem): Promise<number | undefined> {
  try {
    const destination = typeof dest === 'string' ? await pdf.getDestination(dest) : dest
    return (await pdf.getPageIndex(destination?.[0] as PageReference)) + 1
  } catch {
    // The bookmark leads to a URL or to a deleted page.
    return undefined
  }
}

async function readBookmarks(pdf: PDFDocumentProxy): Promise<Bookmark[]> {
  const bookmarks: Bookmark[] = []

  async function visit(items: OutlineItem[], depth: number): Promise<void> {
    for (const item of items) {
      const page = await findPage(pdf, item)
      if (page) bookmarks.push({ title: item.title, depth, page })
      await visit(item.items, depth + 1)
    }
  }

  await visit((await pdf.getOutline()) ?? [], 1)
  return bookmarks
}

export async function readHints(pdf: PDFDocumentProxy): Promise<PdfHints> {
  const { info } = await pdf.getMetadata()
  const { Creator, Producer } = info as Record<string, string | undefined>

  return { bookmarks: await readBookmarks(pdf), isHyphenated: /TeX|dvi/.test(`${Creator} ${Producer}`) }
}
