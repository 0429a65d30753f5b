import type { Buffer } from 'node:buffer'
import type { PrintViewOptions } from './pdf/export-pdf.ts'
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { UserError } from '#base/errors'
import { assertCanWriteFolder, writeOutputFolder } from '../safe-write/folder.ts'
import { readManifest } from '../safe-write/generated-files-manifest.ts'
import { withIsolatedTmpdir } from '../safe-write/temporary-folder.ts'
import { withPrintView } from './pdf/export-pdf.ts'
import { listPageIds, SCREENSHOT_SCALE, showPage, takeScreenshot } from './screenshot.ts'

export interface CaptureOptions extends PrintViewOptions {
  /** Selects pages by their file name. Defaults to all. */
  isWanted?: (name: string) => boolean
}

/**
 * Names each page after its slide: `007.png`, or `007-01.png` and `007-02.png` if the slide has several pages.
 * @param slideNumbers the slide of each page, in ascending order
 */
export function getImageNames(slideNumbers: number[]): string[] {
  return slideNumbers.map((slide, index) => {
    const first = slideNumbers.indexOf(slide)
    const step = slideNumbers[first + 1] === slide ? `-${String(index - first + 1).padStart(2, '0')}` : ''
    return `${String(slide).padStart(3, '0')}${step}.png`
  })
}

/** The images replace everything that Podium generated in the folder, which must not be a site. */
export function assertCanWriteImages(path: string): void {
  assertCanWriteFolder({ path })
  if (readManifest(path)?.includes('index.html'))
    throw new UserError(`${path}: refusing to replace a site with images. Choose another folder with --output`)
}

/** Takes a screenshot of each page of the PDF, and passes it on with its file name. */
export function capturePages(
  options: CaptureOptions,
  onImage: (name: string, image: Buffer) => Promise<void>,
): Promise<number> {
  return withIsolatedTmpdir(() =>
    withPrintView(options, async ({ page, assertNoFailures }) => {
      const ids = await listPageIds(page)
      const names = getImageNames(ids.map(id => Number.parseInt(id)))
      for (const [index, id] of ids.entries()) {
        if (options.isWanted?.(names[index]!) === false) continue

        await showPage(page, id)
        await onImage(names[index]!, await takeScreenshot(page))
        options.onProgress?.(index + 1, ids.length)
      }
      assertNoFailures()
      return ids.length
    }),
  )
}

/**
 * Exports each page of the PDF as an image into the folder `out`. With a range, other slides' images stay.
 * @returns the number of images
 */
export async function exportPng(options: PrintViewOptions): Promise<number> {
  const slides: number[] = []
  const isRetained = (name: string) => options.range !== undefined && !slides.includes(Number.parseInt(name))
  await writeOutputFolder({ path: options.out, keepsEdits: true, isRetained }, async draft => {
    await mkdir(draft)
    await capturePages({ ...options, scale: SCREENSHOT_SCALE }, (name, image) => {
      slides.push(Number.parseInt(name))
      return writeFile(join(draft, name), image)
    })
  })
  return slides.length
}
