import type { Page } from 'playwright-core'
import type { BrandingConfig } from '#client/themes'
import type { ImageRegion, PptxSlide, Shape } from '#formats/read-slides'
import type { LoadedTemplate } from './load-template.ts'
import type { PrintView, PrintViewOptions, ReadersHandle } from './pdf/export-pdf.ts'
import { Buffer } from 'node:buffer'
import { writeFile } from 'node:fs/promises'
import { resolve } from 'node:path'
import { SLIDEV_SELECTORS } from '#client/slidev'
import { isUneditedExport } from '#formats/documents'
import { loadOriginalImage, loadVideo } from '#formats/images'
import { createPptx } from '#formats/pptx'
import { HIDE_CONTENT_CSS, HIDE_TEXT_CSS, listPageNotes, MAX_LINK_LENGTH } from '#formats/read-slides'
import { formatProblem, parseProblem } from '../log/format-problems.ts'
import { logProgress } from '../log/log.ts'
import { writeAtomically } from '../safe-write/atomic-write.ts'
import { assertCanOverwrite } from '../safe-write/overwrite.ts'
import { withIsolatedTmpdir } from '../safe-write/temporary-folder.ts'
import { renderArticlePassages } from '../slidev/render-article-passages.ts'
import { loadSlides } from '../slidev/restore-deck.ts'
import { readPageClicks } from './page-clicks.ts'
import { withPrintView } from './pdf/export-pdf.ts'
import { listPageIds, SCREENSHOT_SCALE, showPage, takeScreenshot } from './screenshot.ts'
import { applyLook, createTemplateLook, removeBranding, TRANSPARENT_CSS } from './template-look.ts'

/** How much of a URL a notice quotes. */
const QUOTED_URL_LENGTH = 40

export interface PptxOptions extends PrintViewOptions {
  title: string
  language: string
  /** Includes the speaker notes. */
  notes: boolean
  template?: LoadedTemplate
}

/** Refuses to overwrite anything but an export that nobody has edited since. */
export async function assertCanWritePptx(path: string, template?: LoadedTemplate): Promise<void> {
  const inputs = template ? [template.path] : []
  assertCanOverwrite(path, { name: 'an unedited PowerPoint file', isGenerated: isUneditedExport }, { inputs })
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

interface Capturer {
  page: Page
  reader: ReadersHandle
  /** A template's background shows through the images. */
  isTransparent: boolean
}

/** Takes a screenshot of a page, while the CSS in `hidden` hides what is exported separately. */
async function capture({ page, isTransparent }: Capturer, id: string, hidden: string, region?: ImageRegion) {
  const format = region?.isPhoto ? 'jpeg' : 'png'
  const style = hidden + (isTransparent ? TRANSPARENT_CSS : '')

  await showPage(page, id)
  const bytes = await takeScreenshot(page, { clip: region?.box, type: format, style, omitBackground: isTransparent })
  return { format, bytes } as const
}

async function captureRegion(capturer: Capturer, id: string, region: ImageRegion): Promise<Shape> {
  const load = async (url: string) => {
    const dataUrl = await capturer.reader.evaluate(({ fetchDataUrl }, url) => fetchDataUrl(url), url)
    return Buffer.from(dataUrl.slice(dataUrl.indexOf(',') + 1), 'base64')
  }
  const original = await loadOriginalImage(region, load)
  const video = await loadVideo(region, load)
  if (original) return { ...original, video }

  const { box, alt, role, click } = region
  const image = await capture(capturer, id, role === 'inline' ? '' : HIDE_TEXT_CSS, region)
  return { type: 'image', box, alt, image, video, role, click }
}

function describeObstacle(obstacle: string, id: string): string {
  return `a picture on slide ${Number.parseInt(id)} has ${obstacle}, so it is an image instead of editable shapes`
}

function describeLongLink(url: string, id: string): string {
  return (
    `the link to ${url.slice(0, QUOTED_URL_LENGTH)}… on slide ${Number.parseInt(id)} isn't clickable, ` +
    `because PowerPoint rejects URLs of over ${MAX_LINK_LENGTH} characters. Use a shorter URL`
  )
}

/** @returns the slide, and a message for each thing that it couldn't keep */
async function convertPage(capturer: Capturer, id: string, ids: string[], isAnimated: boolean) {
  const { needsBackdrop, obstacles, longLinks, ...content } = await capturer.reader.evaluate(
    ({ readSlide }, { id, ids, isAnimated }) => readSlide(document.querySelector(`[id="${id}"]`)!, ids, isAnimated),
    { id, ids, isAnimated },
  )

  const shapes: PptxSlide['shapes'] = []
  for (const shape of content.shapes)
    shapes.push(shape.type === 'region' ? await captureRegion(capturer, id, shape) : shape)
  const backdrop = needsBackdrop ? (await capture(capturer, id, HIDE_CONTENT_CSS)).bytes : undefined

  const messages = [
    ...obstacles.map(obstacle => describeObstacle(obstacle, id)),
    ...longLinks.map(url => describeLongLink(url, id)),
  ]
  return { slide: { ...content, shapes, backdrop }, messages }
}

/** Returns a function that gives the print view the template's colours for one of its pages. */
async function prepareTemplate({ page, reader }: Capturer, { looks }: LoadedTemplate, entry: string) {
  const [cover] = await loadSlides(entry)
  const brand = (cover?.frontmatter.look as BrandingConfig | undefined)?.colours?.[0]
  await removeBranding(page)

  return async (id: string) => {
    const kind = await reader.evaluate(
      ({ getSlideKind }, id) => getSlideKind(document.querySelector(`[id="${id}"]`)!),
      id,
    )
    await applyLook(page, createTemplateLook(looks[kind], brand))
  }
}

function formatNotice(id: string, message: string, { sources }: PrintView): string {
  const location = sources[Number.parseInt(id) - 1]?.replace(/-\d+$/, '')
  return formatProblem(parseProblem('notice', location ? `${location}: ${message}` : message))
}

async function writePresentation(path: string, view: PrintView, options: PptxOptions): Promise<number> {
  const { page, facts, assertNoFailures } = view
  const { title, language, template, withClicks, noSteps } = options
  const reader = await view.loadReaders()
  if (!noSteps) {
    await reader.evaluate(
      ({ addAnswerPages }, selector) => addAnswerPages([...document.querySelectorAll(selector)]),
      SLIDEV_SELECTORS.printed,
    )
  }

  const ids = await listPageIds(page)
  const notes = options.notes ? await readNotes(view, options, reader) : []
  const capturer = { page, reader, isTransparent: template !== undefined }
  const applyTemplate = template && (await prepareTemplate(capturer, template, options.entry))

  const slides: PptxSlide[] = []
  const notices = new Set<string>()
  for (const id of ids) {
    await applyTemplate?.(id)
    const { slide, messages } = await convertPage(capturer, id, ids, !withClicks && !noSteps)
    messages.forEach(message => notices.add(formatNotice(id, message, view)))
    slides.push({ ...slide, notes: notes[slides.length] })
    options.onProgress?.(slides.length, ids.length)
  }

  const theme = await reader.evaluate(({ readTheme }) => readTheme())
  assertNoFailures()
  notices.forEach(logProgress)
  await writeFile(path, createPptx({ ...facts, title, language, theme, slides }, template))
  return slides.length
}

/**
 * Exports a deck as an editable PowerPoint file, with one slide for each page of the PDF and each `data-class` click.
 * @returns the number of slides
 */
export async function exportPptx(options: PptxOptions): Promise<number> {
  let count = 0
  await writeAtomically(resolve(options.out), async draft => {
    await withIsolatedTmpdir(async () => {
      count = await withPrintView({ ...options, scale: SCREENSHOT_SCALE, printsVersions: true }, view =>
        writePresentation(draft, view, options),
      )
    })
    // Someone may have saved the file in PowerPoint during the export.
    await assertCanWritePptx(options.out, options.template)
  })
  return count
}
