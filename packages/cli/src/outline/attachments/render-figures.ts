import type { Page } from 'playwright-core'
import type { FoundImage } from '#compiler'
import type { CitedArticle } from '#compiler/outline'
import type { LoadedArticle } from '../../deck/cited-article.ts'
import type { ImageFiles } from '../../deck/image-lookup.ts'
import type { FigureImage } from './types.ts'
import { Buffer } from 'node:buffer'
import { normalize } from 'node:path'
import { listPrintedSteps, replacePhotoUrls } from '#client/pictures'
import { findNodes } from '#compiler/outline'
import { limitDrawings } from '#compiler/photos'
import { isMediaFile } from '#compiler/utils'
import { getMimeType } from '#formats/files'
import { isPng, stripMediaMetadata } from '#formats/images'
import { withPage } from '../../browser/shared-browser.ts'
import { createImageLookup } from '../../deck/image-lookup.ts'
import { replaceImagesWithStills } from '../../export/pdf/image-stills.ts'
import { renderDrawingSteps } from '../../reading-view/article-pictures.ts'
import { createStyleTag } from '../../reading-view/write-pictures.ts'
import { encodePageImages } from './encode-page-images.ts'
import { MAX_ATTACHMENTS, MAX_SIZE } from './limits.ts'

export interface RenderedFigure {
  /** As the prompt names it. */
  path: string
  image?: FigureImage
  /** Why it has no image, unless there are too many. */
  problem?: string
}

/** `imagePaths` also has the images of hidden slides. */
function listPublicImages({ blocks, imagePaths }: CitedArticle): string[] {
  const urls = blocks.flatMap(({ node }) => findNodes(node, 'image')).map(({ url }) => url)
  return [...new Set(urls)].filter(url => !isMediaFile(url)).flatMap(url => imagePaths.get(url) ?? [])
}

/** Decoding an animation needs a secure context, which about:blank isn't. No request leaves the browser. */
async function openSecurePage(page: Page): Promise<void> {
  await page.route('**/*', route => route.fulfill({ contentType: 'text/html', body: '' }))
  await page.goto('https://podium.invalid/')
}

function toDataUrl(path: string, content: Buffer): string {
  return `data:${getMimeType(path)};base64,${content.toString('base64')}`
}

/** Returns the image's file, or the steps of a drawing that together show all of its parts. */
async function listFrames({ url, drawing }: FoundImage, { files, drawings }: ImageFiles): Promise<Buffer[]> {
  const readImage = (path: string) => Buffer.from(files.get(normalize(path))!)
  if (!drawing) return [readImage(url)]

  const svg = replacePhotoUrls(drawings.get(drawing.name)!, photo => toDataUrl(photo, readImage(photo)))
  const styleTag = await createStyleTag(svg)
  // With alt text, each step is a standalone SVG.
  const steps = listPrintedSteps(renderDrawingSteps(svg, [], drawing.name))
  return steps.map(({ frame }) => Buffer.from(frame.wide.replace(/<\/svg>\s*$/, end => styleTag + end)))
}

async function renderFigure(page: Page, article: LoadedArticle, path: string): Promise<RenderedFigure> {
  const lookup = createImageLookup(article.path, 'slides.md', article.embedded)
  const found = limitDrawings(lookup.find, article.cited)(path)
  if ('problem' in found) return { path, problem: "can't be read" }

  const { url, width, height, hasLightInk } = found
  const frames = await listFrames(found, lookup)
  const tags = frames.map(frame => `<img hidden src="${toDataUrl(url, frame)}">`)
  await page.setContent(tags.join(''))
  await replaceImagesWithStills(page)

  const dataUrl = await page.evaluate(encodePageImages, {
    maxSize: MAX_SIZE,
    vectorSize: url.endsWith('.svg') ? { width, height } : undefined,
    background: hasLightInk ? '#222' : '#fff',
  })
  if (!dataUrl) return { path, problem: "can't be decoded" }

  const data = stripMediaMetadata(Buffer.from(dataUrl.split(',')[1]!, 'base64'))
  return { path, image: { data, extension: isPng(data) ? 'png' : 'jpg' } }
}

/** Rasterizes an article's public images, so that a model gets only the pixels that a reader sees. */
export async function renderFigures(article: LoadedArticle): Promise<RenderedFigure[]> {
  const paths = listPublicImages(article.cited)
  if (paths.length === 0) return []

  return withPage({ offline: true, reducedMotion: 'reduce' }, async page => {
    await openSecurePage(page)

    const figures: RenderedFigure[] = []
    for (const path of paths) {
      const isFull = figures.filter(({ image }) => image).length === MAX_ATTACHMENTS
      figures.push(isFull ? { path } : await renderFigure(page, article, path))
    }
    return figures
  })
}
