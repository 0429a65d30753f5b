import type { Site, SiteDeck } from './site.ts'
import { cp } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import { preloadBrowser } from '../browser/shared-browser.ts'
import { exportPdf } from '../export/pdf/export-pdf.ts'
import { printNotes } from '../export/pdf/print-speaker-notes.ts'
import { withProgress } from '../log/progress.ts'
import { readPageSlides } from '../reading-view/resolve-pdf-pages.ts'
import { withTemporaryFolder } from '../safe-write/temporary-folder.ts'
import { preloadPrerenderPage } from './prerender.ts'
import { NOTES_PDF, SLIDES_PDF } from './site-paths.ts'
import { getDeckAddress, getDeckPage } from './site.ts'
import { writeFirstPage } from './write-first-page.ts'

async function printPdfs(deck: SiteDeck, site: Site, out: string, slidevBuild: Promise<string>): Promise<number[]> {
  const { entry, title } = deck
  const options = { entry, site: slidevBuild, address: getDeckAddress(deck, site) }

  await withProgress(`Printing the slides of "${title}"`, () =>
    exportPdf({ ...options, out: join(out, SLIDES_PDF), onWarning: site.onWarning }),
  )
  if (site.notes) {
    // The slides' PDF has reported the same warnings.
    await withProgress(`Printing the notes of "${title}"`, () =>
      printNotes({ ...options, title, out: join(out, NOTES_PDF), paper: 'A4', onWarning: () => {} }),
    )
  }
  return readPageSlides(join(out, SLIDES_PDF))
}

/**
 * Prints a deck's PDFs while Slidev builds its slides, and then inlines the first slide.
 * @param deck the deck
 * @param site its site
 * @param out the folder of Slidev's output
 * @param slidevBuild resolves to that folder
 * @returns the slide number of each page of the PDF
 */
export async function finishSlides(
  deck: SiteDeck,
  site: Site,
  out: string,
  slidevBuild: Promise<string>,
): Promise<number[] | undefined> {
  const { entry, pdf = true } = deck
  const page = getDeckPage(deck, site, 'slides')
  const options = { page, pdf: pdf ? SLIDES_PDF : undefined, address: getDeckAddress(deck, site) }
  await preloadBrowser()

  // Slidev empties its own folder.
  return withTemporaryFolder(dirname(out), async pdfs => {
    const pageSlides = pdf ? await printPdfs(deck, site, pdfs, slidevBuild) : undefined
    await preloadPrerenderPage()
    await writeFirstPage(await slidevBuild, resolve(entry), options)
    await cp(pdfs, out, { recursive: true })
    return pageSlides
  })
}
