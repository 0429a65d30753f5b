import type { LessonContents } from '#client/site'
import { readFile } from 'node:fs/promises'
import { withPdfDocument } from '../export/pdf/load-pdfjs.ts'

/** Converts each chapter's slide number to its page in the slides' PDF, where a scene takes several pages. */
export async function resolvePdfPages(contents: LessonContents, pdfFile: string): Promise<LessonContents> {
  // A page's label starts with its slide number.
  const labels = await withPdfDocument(await readFile(pdfFile), pdf => pdf.getPageLabels())
  const slides = labels?.map(label => Number.parseInt(label)) ?? []
  const findFirstPage = (slide: number) => Math.max(1, slides.indexOf(slide) + 1)

  const chapters = contents.chapters.map(chapter => ({ ...chapter, pdfPage: findFirstPage(chapter.pdfPage) }))
  return { ...contents, chapters }
}
