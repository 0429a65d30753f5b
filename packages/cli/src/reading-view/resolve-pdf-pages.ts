import type { LessonContents } from '#client/site'
import { readFile } from 'node:fs/promises'
import { withPdfDocument } from '../export/pdf/load-pdfjs.ts'

/** Returns the slide number of each page of the slides' PDF. A page's label starts with it. */
export async function readPageSlides(file: string): Promise<number[]> {
  const labels = await withPdfDocument(await readFile(file), pdf => pdf.getPageLabels())
  return labels?.map(label => Number.parseInt(label)) ?? []
}

/** Converts each chapter's slide number to its page in the slides' PDF, where a scene takes several pages. */
export function resolvePdfPages(contents: LessonContents, pageSlides: number[]): LessonContents {
  const findFirstPage = (slide: number) => Math.max(1, pageSlides.indexOf(slide) + 1)
  const chapters = contents.chapters.map(chapter => ({ ...chapter, pdfPage: findFirstPage(chapter.pdfPage) }))
  return { ...contents, chapters }
}
