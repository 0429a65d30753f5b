import type { JSHandle, Page } from 'playwright-core'
import { Buffer } from 'node:buffer'
import { isGif, isHeif, isPng, isWebp } from '#formats/images'
import { drawStillFrame } from './draw-still-frame.ts'
import { encodePhoto } from './encode-photo.ts'

interface Still {
  dataUrl: string
  /** The MIME type of the image that it replaces. */
  originalType: string
}

/** The formats that can be animated. An image saved from the web often has the extension of another one. */
const FORMATS = [
  { type: 'image/gif', matches: isGif },
  { type: 'image/png', matches: isPng },
  { type: 'image/webp', matches: isWebp, canBeLossy: true },
  { type: 'image/avif', matches: isHeif, canBeLossy: true },
]
const HEADER_SIZE = 256
const SVG_TYPE = 'image/svg+xml'
const RE_EMBEDDED_BITMAP = /data:image\/(?:gif|png|webp|avif);base64,[\w+/=]+/g

async function convertBitmap(file: JSHandle<Blob>, header: Uint8Array): Promise<Still | undefined> {
  const format = FORMATS.find(({ matches }) => matches(header))
  if (!format) return undefined

  const typedFile = await file.evaluateHandle((blob, type) => new Blob([blob], { type }), format.type)
  const frame = await typedFile.evaluateHandle(drawStillFrame)
  let dataUrl = await frame.evaluate(canvas => canvas?.toDataURL('image/png'))
  await frame.dispose()

  if (!dataUrl && format.canBeLossy) dataUrl = await typedFile.evaluate(encodePhoto)
  return dataUrl ? { dataUrl, originalType: format.type } : undefined
}

/** An SVG may embed a bitmap. */
async function convertSvg(page: Page, file: JSHandle<Blob>): Promise<Still | undefined> {
  const original = await file.evaluate(blob => blob.text())
  let svg = original
  for (const url of new Set(original.match(RE_EMBEDDED_BITMAP))) {
    const still = await createStill(page, url)
    if (still) svg = svg.replaceAll(url, still.dataUrl)
  }

  if (svg === original) return undefined
  return { dataUrl: `data:${SVG_TYPE};base64,${Buffer.from(svg).toString('base64')}`, originalType: SVG_TYPE }
}

/** Returns undefined if the image prints well as it is. */
async function createStill(page: Page, url: string): Promise<Still | undefined> {
  try {
    const file = await page.evaluateHandle(async url => (await fetch(url)).blob(), url)
    const { type, header } = await file.evaluate(
      async (blob, size) => ({ type: blob.type, header: [...new Uint8Array(await blob.slice(0, size).arrayBuffer())] }),
      HEADER_SIZE,
    )
    return await (type.startsWith(SVG_TYPE) ? convertSvg(page, file) : convertBitmap(file, Uint8Array.from(header)))
  } catch {
    // The browser still prints what scripts can't read, such as another site's image on a custom slide.
    return undefined
  }
}

/** Runs in the page. */
function listImageUrls(isViewportOnly: boolean): string[] {
  function isInViewport(image: Element): boolean {
    const { top, right, bottom, left } = image.getBoundingClientRect()
    return image.checkVisibility() && bottom >= 0 && right >= 0 && top < innerHeight && left < innerWidth
  }

  return [...document.querySelectorAll<HTMLImageElement | SVGImageElement>('img, .svg-drawing image')]
    .filter(image => !isViewportOnly || isInViewport(image))
    .map(image => ('src' in image ? image.src : new URL(image.href.baseVal, document.baseURI).href))
}

/**
 * Replaces each animated image with a frame that has content, and each WebP or AVIF photo with a JPEG. It downloads
 * every image to find them, so a screenshot asks only for those in the viewport.
 */
export async function replaceImagesWithStills(page: Page, { isViewportOnly = false } = {}): Promise<void> {
  const urls = await page.evaluate(listImageUrls, isViewportOnly)

  for (const url of new Set(urls)) {
    const still = url && (await createStill(page, url))
    if (!still) continue

    await page.evaluate(
      async ({ url, dataUrl, originalType }) => {
        for (const image of [...document.images].filter(({ src }) => src === url)) {
          if (originalType === 'image/gif') image.dataset.gif = url
          image.loading = 'eager'
          image.src = dataUrl
          await image.decode()
        }
        for (const photo of document.querySelectorAll<HTMLImageElement>('.svg-drawing image')) {
          if (new URL(photo.getAttribute('href')!, document.baseURI).href !== url) continue
          photo.setAttribute('href', dataUrl)
          await photo.decode()
        }
      },
      { url, ...still },
    )
  }
}
