import type { Page } from 'playwright-core'
import type { ImageRegion, PptxSlide, Shape } from '#formats/read-slides'
import type { PrintView, PrintViewOptions, ReadersHandle } from './pdf/export-pdf.ts'
import { Buffer } from 'node:buffer'
import { writeFile } from 'node:fs/promises'
import { resolve } from 'node:path'
import { SLIDEV_SELECTORS } from '#client/slidev'
import { isUneditedExport } from '#formats/documents'
import { loadOriginalImage, loadVideo } from '#formats/images'
import { HIDE_CONTENT_CSS, HIDE_TEXT_CSS, listPageNotes } from '#formats/read-slides'
import { writeAtomically } from '../safe-write/atomic-write.ts'
import { assertCanOverwrite } from '../safe-write/overwrite.ts'
import { withIsolatedTmpdir } from '../safe-write/temporary-folder.ts'
import { renderArticlePassages } from '../slidev/import-article-text.ts'
import { loadSlides } from '../slidev/restore-deck.ts'
import { readPageClicks } from './page-clicks.ts'
import { withPrintView } from './pdf/export-pdf.ts'
import { listPageIds, SCREENSHOT_SCALE, showPage, takeScreenshot } from './screenshot.ts'

export interface PptxOptions extends PrintViewOptions {
  title: string
  language: string
  /** Includes the speaker notes. */
  notes: boolean
}

/** Refuses to overwrite anything but an export that nobody has edited since. */
export async function assertCanWritePptx(path: string): Promise<void> {
  assertCanOverwrite(path, { name: 'an unedited PowerPoint file', isGenerated: isUneditedExport })
}

/** Returns each page's notes as plain text. */
async function readNotes(view: PrintView, options: PptxOptions, reader: ReadersHandle): Promise<string[]> {
  const getClicks = await readPageClicks(view, options)
  const texts = (await loadSlides(options.entry)).flatMap(slide => {
    const clicks = getClicks(slide)
    return clicks.length > 0 ? listPageNotes(slide.note ?? '', clicks) : []
  })
  const notes = texts.map(text => renderArticlePassages(text, [[1, text.split('\n').length]]))
  return reader.evaluate(({ convertNotesToText }, notes) => notes.map(convertNotesToText), notes)
}

/**
 * Captures what remains of a slide without its text and images, unless that is a plain colour.
 * @param page the print view
 * @param background the slide's background colour
 * @param blanks caches a screenshot of an empty slide for each background colour
 */
async function captureBackdrop(
  page: Page,
  background: string,
  blanks: Map<string, Buffer>,
): Promise<Buffer | undefined> {
  let blank = blanks.get(background)
  if (!blank) {
    const cover = `${SLIDEV_SELECTORS.printed}::after`
    const style = `${cover} { content: ''; position: absolute; inset: 0; z-index: 9999; background: #${background} }`
    blank = await page.screenshot({ style })
    blanks.set(background, blank)
  }
  const backdrop = await takeScreenshot(page, { style: HIDE_CONTENT_CSS })
  return backdrop.equals(blank) ? undefined : backdrop
}

async function captureRegion(page: Page, reader: ReadersHandle, region: ImageRegion): Promise<Shape> {
  const load = async (url: string) => {
    const dataUrl = await reader.evaluate(({ fetchDataUrl }, url) => fetchDataUrl(url), url)
    return Buffer.from(dataUrl.slice(dataUrl.indexOf(',') + 1), 'base64')
  }
  const [original, video] = [await loadOriginalImage(region, load), await loadVideo(region, load)]
  if (original) return { ...original, video }
  const { box, alt, isPhoto, isInline } = region
  const format = isPhoto ? 'jpeg' : 'png'
  const bytes = await takeScreenshot(page, { clip: box, type: format, style: isInline ? undefined : HIDE_TEXT_CSS })
  return { type: 'image', box, alt, image: { format, bytes }, video }
}

async function writePresentation(path: string, view: PrintView, options: PptxOptions): Promise<number> {
  const { page, facts, assertNoFailures } = view
  const { title, language } = options
  const reader = await view.loadReaders()
  if (!options.noSteps) {
    await reader.evaluate(
      ({ addAnswerPages }, selector) => addAnswerPages([...document.querySelectorAll(selector)]),
      SLIDEV_SELECTORS.printed,
    )
  }

  const ids = await listPageIds(page)
  const notes = options.notes ? await readNotes(view, options, reader) : []
  const blanks = new Map<string, Buffer>()
  const slides: PptxSlide[] = []
  for (const id of ids) {
    await showPage(page, id)
    const content = await reader.evaluate(
      ({ readSlide }, { id, ids }) => readSlide(document.querySelector(`[id="${id}"]`)!, ids),
      { id, ids },
    )
    const shapes: Shape[] = []
    for (const shape of content.shapes)
      shapes.push(shape.type === 'region' ? await captureRegion(page, reader, shape) : shape)
    const backdrop = await captureBackdrop(page, content.background, blanks)
    slides.push({ ...content, shapes, backdrop, notes: notes[slides.length] })
    options.onProgress?.(slides.length, ids.length)
  }
  const theme = await reader.evaluate(({ readTheme }) => readTheme())
  assertNoFailures()
  // Loaded on demand, so that the other formats don't load PptxGenJS.
  const { createPptx } = await import('#formats/pptx')
  await writeFile(path, await createPptx({ ...facts, title, language, theme, slides }))
  return slides.length
}

/**
 * Exports a deck as an editable PowerPoint file, with one slide for each page of the PDF.
 * @returns the number of slides
 */
export async function exportPptx(options: PptxOptions): Promise<number> {
  let count = 0
  await writeAtomically(resolve(options.out), async draft => {
    await withIsolatedTmpdir(async () => {
      count = await withPrintView({ ...options, scale: SCREENSHOT_SCALE }, view =>
        writePresentation(draft, view, options),
      )
    })
    // Someone may have saved the file in PowerPoint during the export.
    await assertCanWritePptx(options.out)
  })
  return count
}
