import type { ImportTarget } from '#formats/documents'
import type { ImageFile } from '../../remote-images/download-image.ts'
import type { RetryQueue } from '../../remote-images/retry-queue.ts'
import type { Page } from './load-page.ts'
import { Buffer } from 'node:buffer'
import { readFileSync, realpathSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import pLimit from 'p-limit'
import { parseFragment, serialize } from 'parse5'
import { rethrowUnlessSystemError, UserError } from '#base/errors'
import { isWithin } from '#base/paths'
import { isLocalPath, isRemoteUrl } from '#compiler/utils'
import { stripImageMetadata } from '#formats/images'
import { UNKNOWN_MARK } from '#formats/web-page'
import { MAX_IMAGE_BYTES } from '../../deck/image-lookup.ts'
import { fetchImage, readImageFile } from '../../remote-images/download-image.ts'
import { createRetryQueue } from '../../remote-images/retry-queue.ts'
import { findLocalFile, toPublicUrl } from './resolve-urls.ts'

/** An `<img>` has the index of its source in its `src`. */
interface ImageSource {
  /** Best first. */
  urls: string[]
  alt: string
}

const CONCURRENCY = 6
const MAX_ICON_SIZE = 32
const PLACEHOLDER = 'https://image.invalid/'
const LAZY_ATTRIBUTES = ['data-src', 'data-lazy-src', 'data-original']
const RE_SRCSET_CANDIDATE = /([^\s,]\S*)(?:(?<!,)\s+([\d.]+)[wx])?/g

function parseSrcset(srcset: string | null | undefined): string[] {
  return [...(srcset ?? '').matchAll(RE_SRCSET_CANDIDATE)]
    .sort((a, b) => Number(b[2] ?? 1) - Number(a[2] ?? 1))
    .map(([, url]) => url!.replace(/,$/, ''))
}

function listUrls(image: Element): string[] {
  const source = image.closest('picture')?.querySelector('source:not([media])')
  const lazy = [...parseSrcset(image.getAttribute('data-srcset')), ...LAZY_ATTRIBUTES.map(n => image.getAttribute(n))]
  const eager = [...parseSrcset(image.getAttribute('srcset')), image.getAttribute('src')]
  const urls = [...lazy, ...eager, ...parseSrcset(source?.getAttribute('srcset'))].filter(url =>
    url?.trim(),
  ) as string[]

  // Beside another URL, embedded data is a blurred or empty stand-in.
  const files = urls.filter(url => !url.startsWith('data:'))
  return files.length > 0 ? files : urls
}

function isIcon(image: Element): boolean {
  const viewBox = image.getAttribute('viewBox')?.split(/[\s,]+/) ?? []
  const sizes = [image.getAttribute('width') ?? viewBox[2], image.getAttribute('height') ?? viewBox[3]]
  const known = sizes.filter(size => size && !size.endsWith('%')).map(size => Number.parseFloat(size!))
  const isSmall = known.length > 0 && known.every(size => size <= MAX_ICON_SIZE)
  if (image.localName === 'img') return isSmall

  const isDecoration = image.matches('a *, button *, [aria-hidden="true"], [class*="icon"]')
  return !image.querySelector('text') && (isSmall || isDecoration)
}

function toDataUrl(svg: Element): string {
  svg.setAttribute('xmlns', 'http://www.w3.org/2000/svg')
  svg.setAttribute('xmlns:xlink', 'http://www.w3.org/1999/xlink')
  svg.removeAttribute('aria-label')
  // parse5 restores the letter case of SVG's names.
  const xml = serialize(parseFragment(svg.outerHTML)).replaceAll('&nbsp;', '&#160;').replaceAll('<br>', '<br/>')
  return `data:image/svg+xml;base64,${Buffer.from(xml).toString('base64')}`
}

/** Replaces images with placeholders. defuddle would drop similar ones, and make captions of their alt text. */
export function extractImages(document: Document): ImageSource[] {
  // Only the stand-in for a lazy image is of use. A browser that runs scripts shows no `<noscript>`.
  for (const noscript of document.body.querySelectorAll('noscript')) {
    const image = noscript.querySelector('img')
    const lazy = noscript.previousElementSibling
    if (image && lazy?.localName === 'img') lazy.replaceWith(image)
    noscript.remove()
  }

  const sources: ImageSource[] = []
  for (const element of document.body.querySelectorAll('img, svg:not(svg *)')) {
    const alt = element.getAttribute('alt') ?? element.getAttribute('aria-label') ?? ''
    const urls = isIcon(element) ? [] : element.localName === 'svg' ? [toDataUrl(element)] : listUrls(element)

    const image = document.createElement('img')
    image.setAttribute('src', `${PLACEHOLDER}${sources.push({ urls, alt }) - 1}.png`)
    // A small image, such as an emoji or a tick in a table, stands for its alt text.
    const isText = /^\p{RGI_Emoji}$/v.test(alt) || (isIcon(element) && element.matches('img:not(a *)'))
    const text = isText && !isLocalPath(alt.replace(UNKNOWN_MARK, '')) ? alt : ''
    const whole = element.closest('picture') ?? element
    whole.replaceWith(urls.length > 0 && !isText ? image : text)
  }
  return sources
}

function readBytes(bytes: Buffer): ImageFile {
  const image = readImageFile(bytes)
  if (!image) throw new UserError('it is not a PNG, JPEG, GIF, SVG, WebP or AVIF image')
  return image
}

function readLocalImage(urls: string[], page: string): ImageFile | undefined {
  const folder = realpathSync(dirname(page))
  const file = urls.map(url => findLocalFile(url, page)).find(path => path && isWithin(folder, path))
  if (!file) return undefined

  if (statSync(file).size > MAX_IMAGE_BYTES) throw new UserError(`it is larger than ${MAX_IMAGE_BYTES / 1e6} MB`)
  return readBytes(readFileSync(file))
}

/** `withRetries`: undefined if nothing may be requested. */
async function loadImage(urls: string[], page: Page, withRetries?: RetryQueue): Promise<ImageFile> {
  // `fetch` decodes a data URL without a request.
  if (urls[0]!.startsWith('data:')) {
    const data = await fetch(urls[0]!).then(
      response => response.arrayBuffer(),
      () => new ArrayBuffer(),
    )
    return readBytes(Buffer.from(data))
  }

  const local = page.file && readLocalImage(urls, page.file)
  if (local) return local

  const url = urls.map(url => toPublicUrl(url, page) ?? '').find(isRemoteUrl)
  if (!url) throw new UserError("it is missing, or outside the page's folder. Copy it there, and correct its path")
  if (!withRetries) throw new UserError('it is remote. Import the page again with --download-images')
  return fetchImage(url, withRetries)
}

/** Returns the name of the file, because the rest of its URL may be a local path. */
function nameImage({ urls: [url = ''], alt }: ImageSource): string {
  if (alt.includes(UNKNOWN_MARK)) return 'in a hidden range'
  return url.startsWith('data:') ? 'embedded in the page' : url.split(/[?#]/, 1)[0]!.split(/[\\/]/).at(-1)!.slice(0, 60)
}

/** Saves the article's images, and removes and lists those that can't be saved. */
export async function importImages(
  article: Element,
  sources: ImageSource[],
  page: Page,
  target: ImportTarget,
  mayDownload: boolean,
): Promise<void> {
  const withRetries = mayDownload ? createRetryQueue() : undefined
  const getSource = (image: Element) => sources[Number.parseInt(image.getAttribute('src')!.slice(PLACEHOLDER.length))]
  const groups = Map.groupBy(article.querySelectorAll('img[src]'), image => getSource(image)?.urls.join(' '))
  let done = 0

  async function saveImage(source: ImageSource): Promise<string | undefined> {
    try {
      const { bytes, type } = await loadImage(source.urls, page, withRetries)
      return target.saveImage(stripImageMetadata(bytes), type)
    } catch (error) {
      if (!(error instanceof UserError)) rethrowUnlessSystemError(error)
      const reason = error instanceof UserError ? error.message : "it can't be read. Check its permissions"
      target.reportOmission(`the image ${nameImage(source)}, because ${reason}`)
      return undefined
    }
  }

  await pLimit(CONCURRENCY).map(groups.values(), async images => {
    const source = getSource(images[0]!)
    const url = source && (await saveImage(source))
    for (const image of images) {
      image.setAttribute('alt', getSource(image)?.alt ?? '')
      if (url) image.setAttribute('src', url)
      else image.remove()
    }
    target.reportProgress(++done, groups.size)
  })
}
