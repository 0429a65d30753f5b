import type { PDFDocument } from 'pdf-lib'
import type { Page } from 'playwright-core'
import type { PaperSize } from './handout.ts'
import type { DeckReading } from './prepare-from-deck.ts'
import { mkdir, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { withIdleTimeout } from '../browser/idle-timeout.ts'
import { withPage } from '../browser/shared-browser.ts'
import { proxyPageRequests } from '../browser/survive-network-change.ts'
import { withPrintTimeout } from '../browser/timeout.ts'
import { addAltTexts } from '../export/pdf/add-alt-texts.ts'
import { loadPrintedPdf, saveGeneratedPdf } from '../export/pdf/creator-metadata.ts'
import { replaceImagesWithStills } from '../export/pdf/image-stills.ts'
import { measurePageFill } from '../export/pdf/measure-page-fill.ts'
import { preloadPdfLibraries } from '../export/pdf/preload-pdf-libraries.ts'
import { findDestinationPages } from '../export/pdf/read-pdf.ts'
import { replaceVariableFonts } from '../export/pdf/replace-variable-fonts.ts'
import { resolveLessonLinks } from '../export/pdf/resolve-lesson-links.ts'
import { replaceVideosWithStills } from '../export/pdf/video-stills.ts'
import { writeAtomically } from '../safe-write/atomic-write.ts'
import { withTemporaryFolder } from '../safe-write/temporary-folder.ts'
import { serveFolder } from '../site/serve-folder.ts'
import { PAPER_SIZES, renderHandout } from './handout.ts'
import { writeClient } from './write-client.ts'

const POINTS_PER_MM = 72 / 25.4
/** In points. Must match `@page` in handout.ts. */
const MARGINS = { top: 34, bottom: 45 }
/**
 * A page that is less full than this holds only a few leftover lines. The line height is reduced in steps to avoid it.
 */
const MIN_PAGE_FILL = 0.2
const LINE_HEIGHT_FACTORS = [1, 0.985, 0.97, 0.955]

/** In px. Less than the height of a page's content on either paper size. */
const ONE_PAGE_HEIGHT = 800
/** In px. Each line height costs a full print, which one page saved out of more than ten isn't worth. */
const MAX_TIGHTENED_HEIGHT = 12 * ONE_PAGE_HEIGHT

/** Whether the back matter, which is the answers and the glossary, fits on one page. */
function hasOneBackPage(page: Page): Promise<boolean> {
  return page.evaluate(maxHeight => {
    const boxes = [...document.querySelectorAll('.back')].map(section => section.getBoundingClientRect())
    return boxes.length > 0 && boxes.at(-1)!.bottom - boxes[0]!.top < maxHeight
  }, ONE_PAGE_HEIGHT)
}

async function printWithFewestShortPages(page: Page, print: () => Promise<Uint8Array>): Promise<Uint8Array> {
  const setLineHeight = (lines: number) =>
    page.evaluate(lines => document.documentElement.style.setProperty('--lines', String(lines)), lines)
  // The back matter always starts a new page, so a smaller line height can't remove that page.
  const end = (await hasOneBackPage(page)) ? -1 : undefined
  let best: { lines: number; short: number; printed: Uint8Array } | undefined
  for (const lines of LINE_HEIGHT_FACTORS) {
    await setLineHeight(lines)
    const printed = await print()
    // The first page may be a title page.
    const short = (await measurePageFill(printed, MARGINS)).slice(1, end).filter(fill => fill < MIN_PAGE_FILL).length
    if (!best || short < best.short) best = { lines, short, printed }
    if (short === 0) break
  }
  await setLineHeight(best!.lines)
  return best!.printed
}

/** Chromium may print a lazy image far below the viewport as a blank area. */
function loadLazyImages(page: Page): Promise<void> {
  return page.evaluate(async () => {
    const images = [...document.images].filter(image => !image.complete)
    for (const image of images) image.loading = 'eager'
    await Promise.allSettled(images.map(image => image.decode()))
  })
}

/** Empties the frames of the pictures, which take most of a print's time, or restores them. */
async function setDraft(page: Page, isDraft: boolean): Promise<void> {
  await page.evaluate(isDraft => document.documentElement.classList.toggle('draft', isDraft), isDraft)
}

function fillInPageNumbers(page: Page, numbers: Record<string, number>): Promise<void> {
  return page.evaluate(numbers => {
    for (const link of document.querySelectorAll<HTMLElement>('[data-page]'))
      link.textContent = String(numbers[link.dataset.page!] ?? '')
  }, numbers)
}

/** Prints the open page. If it refers to page numbers, a draft determines them. */
async function printPage(page: Page): Promise<Uint8Array> {
  await loadLazyImages(page)
  await replaceVideosWithStills(page)
  await replaceImagesWithStills(page)
  await addAltTexts(page)

  const names = await page.$$eval('[data-page]', links => links.map(link => (link as HTMLElement).dataset.page!))
  const needsDraft = names.length > 0
  const isLong = (await page.evaluate(() => document.body.scrollHeight)) > MAX_TIGHTENED_HEIGHT
  // A short handout's draft keeps its pictures, whose text shows how full a page is.
  await replaceVariableFonts(page, () => setDraft(page, needsDraft && isLong))

  const printDraft = () => withPrintTimeout(page.pdf({ preferCSSPageSize: true }))
  const printTagged = () =>
    withPrintTimeout(page.pdf({ tagged: true, outline: true, preferCSSPageSize: true, printBackground: true }))
  const print = needsDraft ? printDraft : printTagged
  preloadPdfLibraries()
  const printed = await (isLong ? print() : printWithFewestShortPages(page, print))
  if (!needsDraft) return printed

  await fillInPageNumbers(page, await findDestinationPages(printed, names))
  await setDraft(page, false)
  return printTagged()
}

/** Writes the page, and the files that it loads. */
async function writeHandoutPage(prepared: DeckReading, papers: PaperSize[], folder: string): Promise<void> {
  const html = renderHandout(prepared.reading, prepared.context, ...papers)
  await writeFile(join(folder, 'index.html'), html)
  await writeClient(folder, 'paper', html)
  for (const [name, bytes] of prepared.files) {
    await mkdir(dirname(join(folder, name)), { recursive: true })
    await writeFile(join(folder, name), bytes)
  }
}

/** Prints one layout that fits on each of the papers. */
function printLayout(prepared: DeckReading, papers: PaperSize[]): Promise<Uint8Array> {
  return withTemporaryFolder(tmpdir(), async folder => {
    await writeHandoutPage(prepared, papers, folder)
    await using server = await serveFolder(folder)

    return await withPage({ reducedMotion: 'reduce' }, async page => {
      // `withIdleTimeout` catches hangs. Playwright's 30 seconds are too few on a busy machine.
      page.setDefaultTimeout(0)
      await proxyPageRequests(page)
      await page.emulateMedia({ media: 'print' })
      await withIdleTimeout(page, async () => {
        await page.goto(server.url)
        await page.waitForSelector('html.arranged', { state: 'attached' })
      })

      await resolveLessonLinks(page, prepared.context.address)
      return printPage(page)
    })
  })
}

/** Resizes each page around its centre. The content keeps its coordinates, so links and bookmarks stay valid. */
function setPaperSize(pdf: PDFDocument, paper: PaperSize): void {
  const width = PAPER_SIZES[paper].width * POINTS_PER_MM
  const height = PAPER_SIZES[paper].height * POINTS_PER_MM

  for (const page of pdf.getPages()) {
    const box = page.getMediaBox()
    page.setMediaBox(box.x + (box.width - width) / 2, box.y + (box.height - height) / 2, width, height)
  }
}

/**
 * Exports the handout as a tagged PDF with an outline. It is printed once, so all paper sizes have the same pages.
 * @param prepared the article
 * @param outputs the PDF path for each paper size
 */
export async function printHandout(prepared: DeckReading, outputs: Partial<Record<PaperSize, string>>): Promise<void> {
  const papers = Object.keys(outputs) as PaperSize[]
  const pdf = await loadPrintedPdf(await printLayout(prepared, papers))

  for (const paper of papers) {
    setPaperSize(pdf, paper)
    const bytes = await saveGeneratedPdf(pdf)
    await writeAtomically(resolve(outputs[paper]!), draft => writeFile(draft, bytes))
  }
}
