/** Imports the formats that other commands convert in memory, and gathers their images in one folder. */
import type { ImportTarget } from '#formats/documents'
import type { ImageFiles } from '../deck/image-lookup.ts'
import type { ImportFormat } from './detect-format.ts'
import { readFile } from 'node:fs/promises'
import { dirname, extname, join, parse } from 'node:path'
import { UserError } from '#base/errors'
import { splitHiddenText } from '#compiler'
import { parseCached, reportInlineLimits } from '#compiler/source'
import { applyEdits, decodeText, isRemoteUrl } from '#compiler/utils'
import { COVERED_COMMENT } from '#formats/documents'
import { stripImageMetadata } from '#formats/images'
import { createImageLookup } from '../deck/image-lookup.ts'
import { yieldToProgress } from '../log/progress.ts'
import { createRetryQueue } from '../remote-images/retry-queue.ts'
import { findImageUrls } from './find-image-urls.ts'
import { convertDocument } from './import-document.ts'

interface DocumentOptions {
  downloadImages: boolean
}

/** The lookup has applied these. */
const RE_APPLIED_FRAGMENT = /\b(?:xywh|page)=/

/** Saves an image as a deck would publish it: cropped, without metadata, and as a PNG if it is a PDF. */
function copyImage(url: string, images: ImageFiles, target: ImportTarget): string | undefined {
  const found = images.find(url)
  const bytes = 'url' in found ? images.files.get(join('.', found.url)) : undefined
  if (!bytes || !('url' in found)) return undefined

  const fragment = /#[\w=,.&-]+$/.exec(url)?.[0] ?? ''
  return target.saveImage(bytes, extname(found.url)) + (RE_APPLIED_FRAGMENT.test(fragment) ? '' : fragment)
}

/** As in other commands, an image in private text is never requested. */
async function createDownloader(markdown: string, file: string, target: ImportTarget) {
  const { fetchImage } = await import('../remote-images/download-image.ts')
  const withRetries = createRetryQueue()
  const hiddenText = splitHiddenText(markdown, file)
    .hiddenLines.map(({ text }) => text)
    .join('\n')

  return async (url: string): Promise<string | undefined> => {
    if (hiddenText.includes(url.split('&')[0]!)) return undefined

    try {
      const { bytes, type } = await fetchImage(url, withRetries)
      return target.saveImage(stripImageMetadata(bytes), type) + (/#xywh=[\w:,.]+$/.exec(url)?.[0] ?? '')
    } catch (error) {
      if (!(error instanceof UserError)) throw error
      target.reportOmission(`a remote image, because ${error.message}`)
      return undefined
    }
  }
}

export async function readDocument(
  path: string,
  format: ImportFormat,
  target: ImportTarget,
  { downloadImages }: DocumentOptions,
): Promise<string> {
  // The converter is chosen by the extension, which may be wrong.
  const file =
    extname(path).toLowerCase() === `.${format}` ? path : join(dirname(path), `${parse(path).name}.${format}`)
  const { article, warnings, embedded } = await convertDocument(file, await readFile(path), path)
  const markdown = decodeText(article, file).replaceAll(/\r\n?/g, '\n')
  warnings.forEach(warning => target.reportOmission(warning))
  if (markdown.includes(COVERED_COMMENT))
    target.reportOmission('content that a shape covers. Search the Markdown for "covered:", and delete it')

  const found = findImageUrls(
    reportInlineLimits(markdown, file, () => parseCached(markdown)),
    markdown,
  )
  const urls = [...new Set(found.map(({ url }) => url))]
  const images = createImageLookup(path, 'deck.md', embedded)
  const download = downloadImages ? await createDownloader(markdown, file, target) : undefined

  const copies = new Map<string, string>()
  for (const [index, url] of urls.entries()) {
    const copy = copyImage(url, images, target) ?? (isRemoteUrl(url) ? await download?.(url) : undefined)
    if (copy) copies.set(url, copy)
    else if (!isRemoteUrl(url))
      target.reportOmission('images that are missing or unreadable. "podium check" names them')
    else if (!download) target.reportOmission('remote images. To save them, add --download-images to any command')

    target.reportProgress(index + 1, urls.length)
    await yieldToProgress()
  }

  const edits = found
    .filter(({ url }) => copies.has(url))
    .map(({ url, start, end, format: formatUrl }) => ({ start, end, replacement: formatUrl(copies.get(url)!) }))
  return applyEdits(markdown, edits)
}
