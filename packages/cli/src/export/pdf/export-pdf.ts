import type { JSHandle, Page } from 'playwright-core'
import type { Readers } from '#client/slidev'
import type { PrintedPdf } from './pdf-cache.ts'
import type { PrintPageSettings } from './print-page-options.ts'
import type { PrintSource, PrintSourceOptions } from './print-source.ts'
import type { PrintedSlide } from './read-printed-slides.ts'
import { writeFile } from 'node:fs/promises'
import { basename, resolve } from 'node:path'
import { parseRangeString } from '@slidev/parser/utils'
import { UserError } from '#base/errors'
import { findMissingFont, formatMissingFontWarning, PROGRESS_MESSAGE } from '#client/slidev'
import { withIdleTimeout } from '../../browser/idle-timeout.ts'
import { withPage } from '../../browser/shared-browser.ts'
import { gotoWithRetry, reloadAfterNetworkChange } from '../../browser/survive-network-change.ts'
import { withPrintTimeout } from '../../browser/timeout.ts'
import { formatCount, logWarning } from '../../log/log.ts'
import { writeAtomically } from '../../safe-write/atomic-write.ts'
import { withIsolatedTmpdir } from '../../safe-write/temporary-folder.ts'
import { formatSlideErrors } from '../../slidev/slide-errors.ts'
import { addAltTexts } from './add-alt-texts.ts'
import { addQuestionPages } from './add-question-pages.ts'
import { findRenderedErrors } from './find-rendered-errors.ts'
import { finishAndCheckPdf } from './finish-and-check-pdf.ts'
import { replaceImagesWithStills } from './image-stills.ts'
import { printWithCache } from './pdf-cache.ts'
import { preloadPdfLibraries } from './preload-pdf-libraries.ts'
import {
  findBrokenSlideNumbers,
  hideTransparentSvg,
  prepareForPrint,
  skipOffscreenLayout,
} from './prepare-for-print.ts'
import { getPrintPageOptions, getPrintQuery } from './print-page-options.ts'
import { withPrintSource } from './print-source.ts'
import { formatCutOffWarnings, readPrintedSlides } from './read-printed-slides.ts'
import { replaceVariableFonts } from './replace-variable-fonts.ts'
import { resolveLessonLinks } from './resolve-lesson-links.ts'
import { replaceVideosWithStills } from './video-stills.ts'

export interface PrintViewOptions extends PrintSourceOptions, PrintPageSettings {
  /** Path of the output. */
  out: string
  /** Slide numbers, such as `3,5-8,20-`. Defaults to all. */
  range?: string
  /** The deck's public URL, for its links to other lessons. */
  address?: string
  /** Leaves videos and image files in place of their stills. */
  keepsVideos?: boolean
  /** Blocks every request, except to the deck's own server. */
  isOffline?: boolean
  /** Called when the system has no font for some text. Defaults to printing the warning. */
  onMissingFont?: (warning: string) => void
  /** Called when the output lacks content. Defaults to printing the warning. */
  onWarning?: (warning: string) => void
  /** Called after each page by the formats that capture pages one by one. */
  onProgress?: (done: number, total: number) => void
  /** Called with the progress of the other steps, such as "20 of 60 slides rendered". */
  onStatus?: (status: string) => void
  /** Called when the PDF export no longer needs the browser. */
  onPrinted?: () => Promise<void>
}

export type ReadersHandle = JSHandle<Readers>

/** A deck's print view, fully rendered and reduced to the selected slides. */
export interface PrintView extends Pick<PrintSource, 'facts' | 'renderer' | 'sources'> {
  page: Page
  pages: PrintedSlide[]
  /** Throws a UserError if the page reported an error. */
  assertNoFailures: () => void
  loadReaders: () => Promise<ReadersHandle>
}

/**
 * Parses a range into ascending, one-based slide numbers.
 * @throws UserError if it is malformed or out of bounds
 */
export function parseSlideRange(range: string | undefined, total: number): number[] {
  if (range === undefined) return parseRangeString(total)
  const numbers = [...range.matchAll(/\d+/g)].map(Number)
  if (!/^\d+(?:-\d*)?(?:,\d+(?:-\d*)?)*$/.test(range))
    throw new UserError(`invalid --range "${range}". Use slide numbers, such as 3,5-8,20-`)
  if (numbers.some(number => number < 1 || number > total))
    throw new UserError(`invalid --range "${range}". The deck has slides 1 to ${total}`)
  const slides = parseRangeString(total, range)
  if (slides.length === 0) throw new UserError(`invalid --range "${range}". It selects no slides`)
  return slides
}

/**
 * Exports a deck as a tagged PDF with an outline and working links. The PDF is read back, and missing pages or text get
 * a warning.
 * @returns the number of pages
 * @throws UserError if a slide fails to render, or before printing if the path isn't writable
 */
export async function exportPdf(options: PrintViewOptions): Promise<number> {
  let pages = 0
  await writeAtomically(resolve(options.out), draft =>
    withIsolatedTmpdir(async () => {
      const pdf = await withPrintSource(options, source => printWithCache(source, options, printSlides))
      await writeFile(draft, pdf.bytes)
      pages = pdf.pages
    }),
  )
  return pages
}

async function blockOtherHosts(page: Page, url: string): Promise<void> {
  const isOtherHost = ({ host }: URL) => host !== new URL(url).host
  await page.context().route(isOtherHost, route => route.abort())
  await page.context().routeWebSocket(isOtherHost, socket => socket.close())
}

/** Reports the progress that a line of the page's console announces. */
function reportRendering(line: string, { slides }: PrintSource, { onStatus }: PrintViewOptions): void {
  const [prefix, done] = line.split(' ')
  if (prefix === PROGRESS_MESSAGE) onStatus?.(`${done} of ${slides} slides rendered`)
}

/** @returns the page's uncaught errors, a list that keeps growing */
async function loadPrintView(page: Page, source: PrintSource, options: PrintViewOptions): Promise<string[]> {
  const url = source.url(getPrintQuery(options))
  if (options.isOffline) await blockOtherHosts(page, url)

  const failures: string[] = []
  page.on('pageerror', error => failures.push(error.message))
  page.on('console', message => reportRendering(message.text(), source, options))
  page.setDefaultTimeout(0)
  // The aborted requests caused errors that the reloaded page won't have.
  reloadAfterNetworkChange(page, () => failures.splice(0))
  // Once the slides are there, this would compute their styles again.
  await page.emulateMedia({ media: 'screen' })
  await withIdleTimeout(page, async () => {
    await gotoWithRetry(page, url)
    await source.waitUntilRendered(page)
  })
  return failures
}

async function prepareView(
  page: Page,
  failures: string[],
  source: PrintSource,
  options: PrintViewOptions,
): Promise<PrintView> {
  const { out, range, keepsVideos, address, onWarning = logWarning, onMissingFont = logWarning } = options
  const { facts, renderer, sources, aliases } = source

  const broken = formatSlideErrors(await findBrokenSlideNumbers(page), sources, source.errors)
  if (broken) throw new UserError(broken)
  const font = await page.evaluate(findMissingFont)
  if (font) onMissingFont(formatMissingFontWarning(font))

  if (!keepsVideos) {
    await replaceVideosWithStills(page)
    await replaceImagesWithStills(page)
  }
  if (!options.withClicks && !options.noSteps) await addQuestionPages(page)
  await prepareForPrint(page, { aliases, slides: parseSlideRange(range, source.slides) })

  const pages = await readPrintedSlides(page)
  for (const warning of await findRenderedErrors(page, sources)) onWarning(warning)
  for (const warning of formatCutOffWarnings(pages, sources)) onWarning(warning)

  const assertNoFailures = () => {
    if (failures.length > 0) throw new UserError(`${basename(out)}: ${[...new Set(failures)].join('; ')}`)
  }
  await resolveLessonLinks(page, address)
  const loadReaders = () => page.evaluateHandle<Readers>(`import(${JSON.stringify(source.readersUrl)})`)
  return { page, pages, facts, renderer, sources, assertNoFailures, loadReaders }
}

async function openPrintView<T>(
  source: PrintSource,
  options: PrintViewOptions,
  work: (view: PrintView) => Promise<T>,
): Promise<T> {
  // An invalid range throws here, so that nothing is rendered in vain.
  parseSlideRange(options.range, source.slides)
  options.onStatus?.(`rendering ${formatCount(source.slides, 'slide')}`)

  return withPage(getPrintPageOptions(options), async page => {
    const failures = await loadPrintView(page, source, options)
    return work(await withPrintTimeout(prepareView(page, failures, source, options), source.slides))
  })
}

/** Opens a deck's print view in Chromium for the duration of `work`. */
export function withPrintView<T>(options: PrintViewOptions, work: (view: PrintView) => Promise<T>): Promise<T> {
  return withPrintSource(options, source => openPrintView(source, options, work))
}

async function printPages({ page, renderer }: PrintView) {
  await hideTransparentSvg(page)
  await replaceVariableFonts(page, async () => {
    // With Slidev, an author's component may react to leaving the viewport.
    if (renderer === 'prebuilt') await skipOffscreenLayout(page)
    await addAltTexts(page)
  })

  preloadPdfLibraries()
  return page.pdf({ tagged: true, preferCSSPageSize: true, printBackground: true })
}

async function printView(view: PrintView, options: PrintViewOptions): Promise<PrintedPdf> {
  const { out, onWarning = logWarning, onStatus, onPrinted } = options
  const { pages: expected, facts, assertNoFailures } = view
  // Chromium prints all pages in one call, and doesn't report its progress.
  onStatus?.(`printing ${formatCount(expected.length, 'page')}`)
  const printed = await withPrintTimeout(printPages(view), expected.length)
  await onPrinted?.()

  const onChecked = (done: number, total: number) => onStatus?.(`${done} of ${total} pages checked`)
  const { bytes, problems } = await finishAndCheckPdf(printed, expected, facts, onChecked)
  assertNoFailures()
  for (const problem of problems) onWarning(`${basename(out)} may be incomplete: ${problem}`)
  return { bytes, pages: expected.length }
}

function printSlides(source: PrintSource, options: PrintViewOptions): Promise<PrintedPdf> {
  return openPrintView(source, options, view => printView(view, options))
}
